import { createContext, type ReactNode, useState } from 'react';
import { Icon } from '../ui/Icon';

/** The title of the folded group around a row, which does not repeat it as its label. */
export const FoldTitle = createContext('');

export interface SectionProps {
  id: string;
  title: string;
  means?: ReactNode;
  /** The present values in one line. A section that has them is folded to this line. */
  summary?: ReactNode;
  /** A section with a summary is unfolded at first. */
  open?: boolean;
  children: ReactNode;
}

/** A group of settings. The controls of a folded group are on the page too, so that `reveal` finds them. */
export function Section({ id, title, means, summary, open = false, children }: SectionProps) {
  const [openAtFirst] = useState(open);
  if (summary === undefined)
    return (
      <section id={id}>
        <h2>
          {title}
          {means && <span>{means}</span>}
        </h2>
        <div className="f2">{children}</div>
      </section>
    );
  return (
    <details id={id} className="fold" open={openAtFirst}>
      <summary>
        <h2>{title}</h2>
        <span className="values cut">{summary}</span>
        <Icon name="cdown" className="sm" />
      </summary>
      {means && <p className="hint">{means}</p>}
      <div className="f2">
        <FoldTitle value={title}>{children}</FoldTitle>
      </div>
    </details>
  );
}
