import { useEffect, useRef, useState } from 'preact/hooks';
import { clock } from '../kit/conversationIcons';
import { check, oct } from '../kit/icons';
import { EmailForm, giveEmail, refusalOf } from './ask';
import { conversationText } from './conversationTexts';
import { useEffectEvent } from './hooks';
import { t } from './i18n';
import { Icon } from './icon';
import type { Session } from './session';

/**
 * Requests the conversation by e-mail when it is shown (F37), and says what becomes of it. Without a known address it
 * asks for one. A mistyped address can be corrected, and the conversation is then sent again.
 */
export function Mailing({ session, close }: { session: Session; close: () => void }) {
  const [asked, setAsked] = useState({ after: 0, asks: false, fault: '' });
  const email = session.customer.recipient(session.current);
  const report = session.thread?.events
    .filter((e) => e.ev === 'mail' && e.body.kind === 'transcript' && e.seq > asked.after)
    .at(-1);
  const state = asked.fault ? 'failed' : report?.ev === 'mail' ? report.body.state : 'asked';
  const refused = report?.ev === 'mail' && ['mail_refused', 'mail_returned'].includes(report.body.why ?? '');
  const reason = refused && email ? conversationText('emailRefused', { email }) : asked.fault;

  async function send(): Promise<void> {
    setAsked({ after: session.conv?.seq ?? 0, asks: false, fault: '' });
    try {
      // The result is the conversation's event `mail`.
      if (session.conv) await session.connection.call('transcript', { conv: session.conv.conv });
    } catch (error) {
      const { code, words } = refusalOf(error);
      setAsked((now) => ({ ...now, asks: code === 'address_missing', fault: words }));
    }
  }
  const onOpen = useEffectEvent(() => void send());
  useEffect(() => onOpen(), []);
  const question = useRef<HTMLDivElement>(null);
  useEffect(() => question.current?.querySelector('input')?.focus(), [asked.asks]);

  if (asked.asks) {
    const give = (typed: string) => giveEmail(session, typed).then(send);
    return (
      <div ref={question} class="strip ask">
        <EmailForm session={session} class="ask" button={t('mailIt')} give={give}>
          <button type="button" class="btn" onClick={close}>
            {t('close')}
          </button>
        </EmailForm>
      </div>
    );
  }
  return (
    <div class={`strip mailing ${state === 'failed' ? '' : state === 'sent' ? 'ok' : 'info'}`}>
      <Icon of={state === 'failed' ? oct : state === 'sent' ? check : clock} />
      <span role="status">
        {state === 'failed'
          ? `${conversationText('mailFailed')} ${reason}`
          : t(state === 'sent' ? 'mailSent' : state === 'asked' ? 'mailAsked' : 'mailGoing')}{' '}
        {state !== 'failed' && <bdi>{email}</bdi>}
      </span>
      {state === 'failed' && (
        <button type="button" onClick={() => void send()}>
          {t('tryAgain')}
        </button>
      )}
      {(state === 'sent' || (state === 'failed' && !asked.fault)) && (
        <button type="button" onClick={() => setAsked({ ...asked, asks: true })}>
          {conversationText('changeEmail')}
        </button>
      )}
      <button type="button" onClick={close}>
        {t('close')}
      </button>
    </div>
  );
}
