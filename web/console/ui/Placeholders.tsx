import type { CSSProperties, ReactNode } from 'react';
import { Icon, type IconName } from './Icon';

export function Skeleton({ rows, height }: { rows: number; height: number }) {
  return (
    <div className="skel" aria-hidden="true">
      {Array.from({ length: rows }, (_, i) => (
        <div key={i} style={{ height } as CSSProperties}>
          <i />
          <b>
            <i />
            <i />
          </b>
        </div>
      ))}
    </div>
  );
}

/** Shown in place of a figure that the server has not sent yet. */
export const UNKNOWN = '–';

/** An empty state: one line that says what it means, one that says what comes next, and at most one button. */
export function Empty({ icon, title, children }: { icon: IconName; title: string; children?: ReactNode }) {
  return (
    <div className="empty">
      <Icon name={icon} className="xl" />
      <b>{title}</b>
      <div className="meta">{children}</div>
    </div>
  );
}
