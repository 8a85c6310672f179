import type { ReactNode } from 'react';

/** One personal setting: its name, an explanation and its control. */
export function Setting({ name, means, children }: { name: ReactNode; means?: ReactNode; children: ReactNode }) {
  return (
    <div className="setting">
      <span className="grow">
        {name}
        {means && <span className="meta means">{means}</span>}
      </span>
      {children}
    </div>
  );
}
