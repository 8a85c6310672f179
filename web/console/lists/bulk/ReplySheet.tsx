import { type FormEvent, useRef, useState } from 'react';
import { t as main } from '../../i18n';
import { useLive, useLiveState } from '../../session/context';
import { local } from '../../session/storage';
import { Sheet } from '../../ui/Sheet';
import type { ListRow } from '../listTypes';
import { count, t } from '../locales';
import { replyOrder, type ReplyResult, replyToAll } from './reply';
import '../../supervise/supervise.css';

/**
 * Sends one message to the selected conversations. The browser keeps the last text, because only the same text is
 * recognised as a repetition.
 */
export function ReplySheet({
  rows,
  close,
  done,
}: {
  rows: readonly ListRow[];
  close: () => void;
  done: (result: ReplyResult) => void;
}) {
  const live = useLive();
  const limit = useLiveState((s) => s.limits.text);
  const stored = `parley.bulkReply.${live.session.agent.id}`;
  const [text, setText] = useState(() => local().get(stored) ?? '');
  const [progress, setProgress] = useState<number | null>(null);
  const sending = useRef<AbortController>(null);
  const convs = replyOrder(rows);
  const title = count('replySome', convs.length);
  const send = async (e: FormEvent) => {
    e.preventDefault();
    sending.current = new AbortController();
    setProgress(0);
    done(await replyToAll((cmd, body) => live.command(cmd, body), convs, text, sending.current.signal, setProgress));
  };
  const cancel = () => (sending.current ? sending.current.abort() : close());
  return (
    <Sheet label={title} close={cancel} className="shutq" keeps>
      <h2>{title}</h2>
      <form onSubmit={(e) => void send(e)}>
        <textarea
          className="in"
          rows={5}
          dir="auto"
          data-first
          aria-label={t('replyText')}
          maxLength={limit}
          readOnly={progress !== null}
          value={text}
          onChange={(e) => {
            setText(e.target.value);
            local().set(stored, e.target.value);
          }}
        />
        <p>{t('replySomeMeans')}</p>
        <p>{t('replySomeOnce')}</p>
        {convs.length < rows.length && <p>{t('someEndedAlready', { n: rows.length - convs.length })}</p>}
        <div className="row" style={{ gap: 8 }}>
          <button type="submit" className="btn pri" disabled={progress !== null || text.trim() === ''}>
            {main('send')}
          </button>
          <button type="button" className="btn" onClick={cancel}>
            {t('cancel')}
          </button>
          <span role="status" className="meta num">
            {progress !== null && t('doneOf', { n: progress, of: convs.length })}
          </span>
        </div>
      </form>
    </Sheet>
  );
}
