import { useState } from 'react';
import { Excerpt } from './Excerpt';
import { t } from './locales';
import { useMessages } from './useMessages';

interface Props {
  conv: string;
  seqs: readonly number[];
}

/** The messages that an e-mail has included. They are loaded when the reader opens them. */
export function QuotedMessages({ conv, seqs }: Props) {
  const [open, setOpen] = useState(false);
  return (
    <details onToggle={(e) => setOpen(e.currentTarget.open)}>
      <summary>{t('sideQuoted', { n: seqs.length })}</summary>
      {open && <Quotes conv={conv} seqs={seqs} />}
    </details>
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
