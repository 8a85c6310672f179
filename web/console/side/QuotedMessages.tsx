import type { MessageLink } from '@parley/client';
import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { pathOf } from '../merging/actions';
import { useSource } from '../merging/useSource';
import { Excerpt } from './Excerpt';
import { t } from './locales';
import { useMessages } from './useMessages';

interface Props {
  conv: string;
  seqs: readonly number[];
}

/** The messages that an e-mail has included. They are loaded when the reader opens them. */
export function QuotedMessages({ conv, seqs, merged }: Props & { merged: readonly MessageLink[] }) {
  const [open, setOpen] = useState(false);
  const n = seqs.length + merged.length;
  if (n === 0) return null;
  const sources = [...new Set(merged.map((link) => link.conv))];
  const seqsIn = (source: string) => merged.filter((link) => link.conv === source).map(({ seq }) => seq);
  return (
    <details onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{t('sideQuoted', { n })}</summary>
      {open &&
        sources.map((source) => (
          <QuotesFrom key={source} conv={source} seqs={seqsIn(source)} title={(number) => `#${number}`} />
        ))}
      {open && <Quotes conv={conv} seqs={seqs} />}
    </details>
  );
}

/** The e-mail that a third party answers, if it was sent from another conversation. */
export function Question({ conv, seq }: MessageLink) {
  return <QuotesFrom conv={conv} seqs={[seq]} title={(number) => t('sideQuestion', { number })} />;
}

/** Messages of another conversation. They are read with the reader's own rights, and as they are masked there. */
function QuotesFrom({ conv, seqs, title }: Props & { title: (number: number) => ReactNode }) {
  const { row, unavailable, problem } = useSource(conv);
  if (unavailable) return <div className="meta">{t('sideUnavailable')}</div>;
  if (!row) return <div className="meta">{problem || t('notLoadedYet')}</div>;
  return (
    <div>
      <Link className="side-origin" to={pathOf(row)}>
        {title(row.number)}
      </Link>
      <Quotes conv={conv} seqs={seqs} />
    </div>
  );
}

function Quotes({ conv, seqs }: Props) {
  const { list, complete, problem } = useMessages(conv, seqs);
  if (!complete) return <div className="meta">{problem || t('notLoadedYet')}</div>;
  return seqs.map((seq) => {
    const message = list.find((one) => one.seq === seq);
    return (
      <div key={seq} className="side-quote">
        {message ? <Excerpt message={message} /> : <i className="meta">{t('messageDeleted')}</i>}
      </div>
    );
  });
}
