import { Refusal } from '@parley/client';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { oct } from '../kit/icons';
import { conversationText } from './conversationTexts';
import { emailFault } from './format';
import { Avatar, Icon } from './icon';
import type { Session } from './session';
import { t, errorText } from './i18n';
import { useEscape } from './useEscape';

const SIGNED_EMAIL = 'signed_email';

/** Gives or corrects the e-mail address, also that of the conversations that exist. Errors: Refusal. */
export async function giveEmail({ connection, customer, drafts, current }: Session, email: string): Promise<void> {
  await connection.call('give_email', { email }).catch((error) => {
    // The address that the site has signed cannot be replaced by a typed one.
    const signed = customer.signedIn && refusalOf(error).code === 'forbidden';
    throw signed ? new Refusal({ code: SIGNED_EMAIL, message: '' }) : error;
  });
  drafts.set('email', '');
  customer.acceptAddress(current ?? '', email);
}

/** Two automatic messages: what the e-mail address is for, and the field for it. The answer is no message. */
export function Ask({ session }: { session: Session }) {
  const email = session.customer.givenAddress(session.current);
  const from = session.inbox?.centre || session.inbox?.name || t('we');
  return (
    <>
      <div class="wm">
        <span class="nm">
          <bdi>{from}</bdi>
        </span>
        <span />
        <div class="b">{conversationText('askEmail')}</div>
      </div>
      <div class="wm c">
        <Avatar id="" name={from} size={28} />
        {email ? (
          <div class="b">{conversationText('emailKept', { email })}</div>
        ) : (
          <EmailForm
            session={session}
            class="b ask"
            button={t('giveEmail')}
            give={(typed) => giveEmail(session, typed)}
          />
        )}
      </div>
      {email && !session.ticket && (
        <div class="wm c">
          <span />
          <ChangeEmail session={session} />
        </div>
      )}
    </>
  );
}

/** A button that opens the field in which the customer corrects the e-mail address. */
export function ChangeEmail({ session }: { session: Session }) {
  const [open, setOpen] = useState<boolean>();
  const box = useRef<HTMLDivElement>(null);
  // The field and the button replace each other, and the focus would be lost with them.
  useEffect(() => {
    if (open !== undefined) box.current!.querySelector<HTMLElement>('input, button')!.focus();
  }, [open]);
  function close(): void {
    session.drafts.set('email', '');
    setOpen(false);
  }
  useEscape(open === true, close);
  const give = (email: string) => giveEmail(session, email).then(close);
  return (
    <div ref={box} class="change">
      {open ? (
        <EmailForm session={session} class="ask" button={t('giveEmail')} give={give}>
          <button type="button" class="btn" onClick={close}>
            {conversationText('cancel')}
          </button>
        </EmailForm>
      ) : (
        <button type="button" class="link" onClick={() => setOpen(true)}>
          {conversationText('changeEmail')}
        </button>
      )}
    </div>
  );
}

/** Returns the code of a refused command, and its text in the current language. */
export function refusalOf(error: unknown): { code: string; words: string } {
  const { code = '', message } = error as { code?: string; message?: string };
  return { code, words: code === SIGNED_EMAIL ? conversationText('emailOfAccount') : errorText(code, message) };
}

const faultOf = (email: string) => (email ? emailFault(email) : t('emailMissing'));

interface Props {
  session: Session;
  class: string;
  button: string;
  /** Sends the address; it is empty if none was asked for. Errors: Refusal. */
  give: (email: string) => Promise<void>;
  /** Whether to ask for the address, and not only for a confirmation. */
  asks?: boolean;
  /** What stands beside the button. */
  children?: ComponentChildren;
}

/** The field for the e-mail address, with a button that uses it. What is typed is kept in one draft for all of them. */
export function EmailForm({ session, class: name, button, give, asks = true, children }: Props) {
  const [typed, setTyped] = useState(session.drafts.get('email') || session.customer.identity.email);
  const [fault, setFault] = useState('');
  const [busy, setBusy] = useState(false);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const field = (event.currentTarget as HTMLFormElement).querySelector('input');
    const email = asks ? typed.trim() : '';
    const found = asks ? faultOf(email) : '';
    setFault(found);
    if (found) return field?.focus();
    setBusy(true);
    try {
      await give(email);
    } catch (error) {
      setFault(refusalOf(error).words);
    }
    setBusy(false);
  }

  return (
    <form class={name} noValidate onSubmit={(e) => void submit(e)}>
      {asks && (
        <input
          class="in"
          type="email"
          dir="ltr"
          inputMode="email"
          autocomplete="email"
          maxLength={254}
          aria-label={t('email')}
          placeholder={t('email')}
          value={typed}
          {...(fault && { 'aria-invalid': true, 'aria-describedby': 'email-fault' })}
          onInput={(e) => {
            setTyped(e.currentTarget.value);
            if (fault) setFault(faultOf(e.currentTarget.value.trim()));
            session.drafts.set('email', e.currentTarget.value);
          }}
        />
      )}
      <button class="btn pri" type="submit" disabled={busy}>
        {button}
      </button>
      {children}
      {fault && (
        <p class="err" id="email-fault" role="alert">
          <Icon of={oct} small />
          {fault}
        </p>
      )}
    </form>
  );
}
