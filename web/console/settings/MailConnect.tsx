import { useEffect, useRef, useState } from 'react';
import { Link, useLocation, useNavigate } from 'react-router';
import { address } from '../root';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useEditor } from './editorContext';
import { type Key as Text, t } from './locales';
import type { Mail } from './model/config';
import { Page } from './Page';
import { Section } from './Section';

const PROVIDERS = { microsoft: 'Microsoft', google: 'Google' };
type Provider = keyof typeof PROVIDERS;

/** What was entered, except for the secret. */
interface Entered {
  provider: Provider;
  address: string;
  user: string;
  tenant: string;
  client: string;
}

/** A sign-in that has begun. The tab keeps it while the provider's page is open. */
interface Pending {
  inbox: string;
  flow: string;
  state: string | null;
  entered: Entered;
}
const PENDING = 'parley.mailSignIn';

/** How a sign-in has ended; the state of the navigation back to the inbox. */
interface Outcome {
  entered: Entered;
  failure?: string;
  reason?: string;
}

const redirectUri = () => `${address()}/settings/mail-connected`;
const detailsOf = (error: unknown) => (error as { details?: { field?: string; reason?: string } }).details;

/** The values with which an account was connected, as far as it still shows them. */
function enteredFor(provider: Provider, account?: Mail): Entered {
  const { oauth, user = '', from = '' } = account?.smtp ?? {};
  const same = oauth?.scope?.includes(provider === 'google' ? 'google' : 'outlook') ? oauth : undefined;
  const tenant = /([^/]+)\/oauth2\/v2\.0\/token$/.exec(same?.token_url ?? '')?.[1] ?? '';
  return { provider, address: from, user: same && user !== from ? user : '', tenant, client: same?.client ?? '' };
}

/** Sets the accounts of an inbox by a sign-in at Microsoft or Google. */
export function MailConnect({ inbox, account }: { inbox: string; account?: Mail }) {
  const outcome = (useLocation().state as { mailSignIn?: Outcome } | null)?.mailSignIn;
  const [shown, setShown] = useState(outcome);
  const [entered, setEntered] = useState(outcome?.failure ? outcome.entered : undefined);
  const choose = (provider: Provider) => {
    setShown(undefined);
    setEntered(entered?.provider === provider ? undefined : enteredFor(provider, account));
  };
  return (
    <Section id="connect" title={t('mailConnect')} means={t('mailConnectMeans')}>
      <div role="group" aria-label={t('mailConnect')} className="wide mailform">
        <div className="row wide" style={{ flexWrap: 'wrap' }}>
          {(Object.keys(PROVIDERS) as Provider[]).map((provider) => (
            <button
              key={provider}
              type="button"
              className="btn"
              aria-expanded={entered?.provider === provider}
              onClick={() => choose(provider)}
            >
              {t('mailConnectWith', { provider: PROVIDERS[provider] })}
            </button>
          ))}
        </div>
        {shown && (
          <p className={`wide ${shown.failure ? 'fault' : 'hint'}`} role={shown.failure ? 'alert' : 'status'}>
            {shown.failure ?? t('mailConnected')}
            {shown.reason && (
              <small dir="ltr" translate="no">
                <br />
                {shown.reason}
              </small>
            )}
          </p>
        )}
        {entered && (
          <Client
            key={entered.provider}
            inbox={inbox}
            initial={entered}
            known={enteredFor(entered.provider, account).client}
          />
        )}
      </div>
    </Section>
  );
}

/** Asks for the registered client and the mailbox. known is the client whose secret is stored. */
function Client({ inbox, initial, known }: { inbox: string; initial: Entered; known: string }) {
  const live = useLive();
  const [values, setValues] = useState({ ...initial, client_secret: '' });
  const [fault, setFault] = useState({ field: '', text: '' });
  const [busy, setBusy] = useState(false);
  const provider = PROVIDERS[initial.provider];
  const go = async () => {
    setBusy(true);
    try {
      const { client_secret, ...entered } = values;
      const body = { ...entered, client_secret, inbox, redirect_uri: redirectUri() };
      const { url, flow } = await live.connection.call('authorize_mail', body);
      const pending: Pending = { inbox, flow, state: new URL(url).searchParams.get('state'), entered };
      sessionStorage.setItem(PENDING, JSON.stringify(pending));
      location.assign(url);
    } catch (error) {
      const field = detailsOf(error)?.field ?? '';
      const input = document.getElementById(`oauth-${field}`);
      input?.focus();
      setFault(input ? { field, text: t('mailFieldWrong') } : { field: '', text: errorText(error) });
    } finally {
      setBusy(false);
    }
  };
  const field = (name: Exclude<keyof typeof values, 'provider'>, label: Text, more: object = {}, wide = false) => (
    <div className={wide ? 'wide' : ''}>
      <label className="lbl" htmlFor={`oauth-${name}`}>
        {t(label)}
      </label>
      <input
        id={`oauth-${name}`}
        className={`in ${fault.field === name ? 'bad' : ''}`}
        aria-invalid={fault.field === name || undefined}
        aria-describedby={fault.field === name ? 'oauth-fault' : undefined}
        dir="ltr"
        spellCheck={false}
        autoComplete="off"
        value={values[name]}
        onChange={(e) => (setValues({ ...values, [name]: e.target.value.trim() }), setFault({ field: '', text: '' }))}
        onKeyDown={(e) => e.key === 'Enter' && (e.preventDefault(), busy || void go())}
        {...more}
      />
      {fault.field === name && (
        <p className="fault" id="oauth-fault">
          {fault.text}
        </p>
      )}
    </div>
  );
  return (
    <>
      <p className="hint wide">
        {t('mailRegister', { provider })}{' '}
        <a href={`${address()}/help/guides/email#microsoft-365-and-google`} target="_blank" rel="noopener">
          {t('mailRegisterHow')}
        </a>
      </p>
      <div className="wide">
        <label className="lbl" htmlFor="oauth-redirect">
          {t('mailRedirect')}
        </label>
        <input
          id="oauth-redirect"
          className="in"
          dir="ltr"
          readOnly
          value={redirectUri()}
          onFocus={(e) => e.target.select()}
        />
      </div>
      {field('address', 'mailMailbox', { type: 'email', placeholder: 'help@shop.example' })}
      {initial.provider === 'microsoft' && field('tenant', 'mailTenant')}
      {field('client', 'mailClient')}
      {field('client_secret', 'mailClientSecret', {
        type: 'password',
        autoComplete: 'new-password',
        placeholder: known && known === values.client ? t('mailKept') : undefined,
      })}
      {field('user', initial.provider === 'microsoft' ? 'mailSharedUser' : 'mailAliasUser', { type: 'email' }, true)}
      <div className="wide">
        <button type="button" className="btn pri" disabled={busy} onClick={() => void go()}>
          {t('mailContinue', { provider })}
        </button>
        {fault.text && !fault.field && (
          <p className="fault" role="alert">
            {fault.text}
          </p>
        )}
      </div>
    </>
  );
}

/** The sign-in that this tab has begun, if the provider's answer belongs to it. */
function pendingFor(answer: URLSearchParams): Pending | undefined {
  try {
    const pending = JSON.parse(sessionStorage.getItem(PENDING) ?? 'null') as Pending | null;
    return pending?.state && pending.state === answer.get('state') ? pending : undefined;
  } catch {
    return undefined;
  }
}

/** The page to which a provider sends the browser back. It completes the sign-in and returns to the inbox. */
export function MailConnected() {
  const live = useLive();
  const editor = useEditor();
  const navigate = useNavigate();
  const { search } = useLocation();
  const [pending] = useState(() => pendingFor(new URLSearchParams(search)));
  const begun = useRef(false);
  useEffect(() => {
    if (!pending || begun.current) return;
    begun.current = true; // a code can be used once
    sessionStorage.removeItem(PENDING);
    const answer = new URLSearchParams(search);
    const complete = async (): Promise<Omit<Outcome, 'entered'>> => {
      const code = answer.get('code');
      const failure = t('mailNotConnected');
      if (!code) return { failure, reason: answer.get('error_description') ?? answer.get('error') ?? undefined };
      try {
        await live.connection.call('connect_mail', { flow: pending.flow, state: answer.get('state') ?? '', code });
        await editor.load();
        return {};
      } catch (error) {
        const { field, reason } = detailsOf(error) ?? {};
        if (reason) return { failure, reason };
        return { failure: field === 'flow' ? t('mailSignInOver') : errorText(error) };
      }
    };
    void complete().then((result) => {
      const mailSignIn: Outcome = { ...result, entered: pending.entered };
      void navigate(`/settings/inboxes/${pending.inbox}/mail`, { replace: true, state: { mailSignIn } });
    });
  }, [live, editor, navigate, pending, search]);
  return (
    <Page crumbs={[[t('settings'), '/settings']]} title={t('mailConnect')}>
      <p className="hint" role="status">
        {pending ? t('mailConnecting') : t('mailSignInOver')}{' '}
        {!pending && <Link to="/settings/inboxes">{t('inboxes')}</Link>}
      </p>
    </Page>
  );
}
