import { useEffect, useRef, useState } from 'preact/hooks';
import { EmailForm, refusalOf } from './ask';
import { answerWords } from './availability';
import { conversationText } from './conversationTexts';
import { leaveMessage } from './leave';
import type { Session } from './session';
import { t } from './i18n';
import { waitStatus } from './wait';

/**
 * Asks a waiting customer who wants to leave a message (F35). It says before that the place in the queue is lost, and
 * asks only for an e-mail address that is not known. No button gets the focus, because a key that is pressed at that
 * moment was meant for the text field.
 */
export function Instead({ session, stay }: { session: Session; stay: () => void }) {
  const [lacks, setLacks] = useState(!session.customer.identity.email && !session.customer.signedIn);
  const answer = answerWords(session.inbox?.mail, session.remembered, session.customer.recipient(session.current));
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => (box.current?.querySelector('input') ?? box.current)?.focus(), []);
  const [shown] = useState(() => new AbortController());
  useEffect(() => () => shown.abort(), [shown]);
  const give = async (email: string) => {
    try {
      await leaveMessage(session, email, shown.signal);
    } catch (error) {
      if (refusalOf(error).code === 'email_required') setLacks(true);
      throw error;
    }
  };
  return (
    <div ref={box} tabIndex={-1}>
      <p class="lose">
        {session.place?.shown ? conversationText('losesPlace') : ''} {waitStatus(session).more !== answer && answer}
      </p>
      <EmailForm session={session} class="ask" button={t('leaveMessage')} give={give} asks={lacks}>
        <button type="button" class="btn" onClick={stay}>
          {t('keepWaiting')}
        </button>
      </EmailForm>
    </div>
  );
}

/**
 * Has the customer of a ticket wait for an agent again, who then answers here. It says so if nobody serves the queue
 * any more.
 */
export function Chat({ session }: { session: Session }) {
  const [fault, setFault] = useState('');
  const chat = () =>
    void session.connection.call('live', { conv: session.conv!.conv }).catch((error) => {
      const { code, words } = refusalOf(error);
      setFault(code.startsWith('queue_') ? t('nobodyAvailable') : words);
    });
  return (
    <>
      {fault && (
        <p class="err" role="alert">
          {fault}
        </p>
      )}
      <button type="button" class="btn" onClick={chat}>
        {t('chatInstead')}
      </button>
    </>
  );
}
