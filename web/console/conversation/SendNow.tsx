import { useMemo, useRef, useState } from 'react';
import { t } from '../i18n';
import { useLive } from '../session/context';
import { allows } from '../session/role';
import { useSubscription } from '../session/useSubscription';
import { type MailState, mailState, type Scope, sendNow, unsentQuery } from './mailState';

/** Returns what is wrong with e-mail; null until it is loaded. */
export function useMailState({ inbox, queues }: Scope): MailState | null {
  const allowed = allows('queue.manage');
  const list = useSubscription('list', allowed ? unsentQuery(inbox) : null, { fields: ['rows', 'more'] }).value;
  const boxes = useSubscription('mailboxes', allowed ? {} : null).value;
  const last = useRef<MailState>(null);
  last.current = useMemo(
    () => (list && boxes ? mailState(list, boxes, { inbox, queues }, last.current) : null),
    [list, boxes, inbox, queues],
  );
  return last.current;
}

/**
 * The button that sends the e-mails of a conversation, or of all in a scope. about names the conversation for screen
 * readers.
 */
export function SendNow({ what, about }: { what: { conv: string } | Scope; about?: string }) {
  const live = useLive();
  const [busy, setBusy] = useState(false);
  const send = async () => {
    setBusy(true);
    await sendNow(live, what);
    setBusy(false);
  };
  if (!allows('conversation.reply')) return null;
  return (
    <button type="button" className="btn sm" disabled={busy} onClick={() => void send()}>
      {t('conv' in what ? 'sendNow' : 'sendAllNow')}
      {about && <span className="vh">: {about}</span>}
    </button>
  );
}
