import { Refusal } from '@parley/client';
import { type FormEvent, useEffect, useRef, useState } from 'react';
import { Link, Navigate, useLocation, useNavigate, useSearchParams } from 'react-router';
import { t } from '../i18n';
import { useLoaded } from '../integrations/useLoaded';
import { errorText } from '../session/errorText';
import { ask } from '../session/rest';
import { home, isLinkOf, linkOf, redeem, type Session, signIn } from '../session/session';
import { beginSso } from '../session/sso';
import type { Challenge, Setup } from '../signin/SecondFactor';
import { Icon } from '../ui/Icon';
import { lazyPage } from '../ui/lazyComponent';

const SecondStep = lazyPage(
  'signin',
  () => import('../signin/SecondFactor'),
  (m) => m.SecondStep,
);

/** The links redeemed in this page. A link works only once, so a second attempt would fail. */
const used = new Map<string, Promise<Session>>();

function once(link: string): Promise<Session> {
  const running = used.get(link) ?? redeem(link);
  used.set(link, running);
  return running;
}

interface Props {
  notice: string;
  session: Session | null;
  enter: (session: Session, to: string | null) => void;
}

/** Signs in with a password, single sign-on, or a one-time link whose secret is in the fragment of the address. */
export function Login({ notice, session, enter }: Props) {
  const { hash } = useLocation();
  const navigate = useNavigate();
  const [search] = useSearchParams();
  const to = inside(search.get('to'));
  const [link] = useState(() => linkOf(hash));
  // Somebody who has closed the tab during the setup opens the invitation again, which is used up by then.
  const [unfinished] = useState(() =>
    link !== null && session?.invitation && isLinkOf(session, link) ? session : null,
  );
  const [problem, setProblem] = useState('');
  const [busy, setBusy] = useState(link !== null);

  useEffect(() => {
    document.title = t('signInTitle');
    if (link === null) return;
    // Removes the secret from the address and the history before anything else can read it.
    void navigate('/login', { replace: true });
    once(link).then(
      (s) => enter(s, to),
      (error: unknown) => {
        if (unfinished) return enter(unfinished, to);
        setBusy(false);
        setProblem(errorText(error));
      },
    );
  }, [link, enter, navigate, to, unfinished]);

  if (session && link === null) return <Navigate to={to ?? home(session.agent.role)} replace />;
  return (
    <main className="login">
      {busy && link !== null ? (
        <div className="box" role="status">
          <Title />
          <p className="meta">{t('signingInByLink')}</p>
        </div>
      ) : (
        <Form
          notice={notice}
          to={to}
          problem={problem}
          setProblem={setProblem}
          busy={busy}
          setBusy={setBusy}
          enter={(s) => enter(s, to)}
        />
      )}
    </main>
  );
}

/** Returns the address if it is within this console, or else null, so that a link cannot redirect to another site. */
function inside(to: string | null): string | null {
  return to !== null && to.startsWith('/') && !to.startsWith('//') && !to.startsWith('/\\') ? to : null;
}

function Title() {
  return (
    <h1>
      <Icon name="logo" />
      {t('signInToParley')}
    </h1>
  );
}

interface FormProps {
  to: string | null;
  notice: string;
  problem: string;
  setProblem: (words: string) => void;
  busy: boolean;
  setBusy: (busy: boolean) => void;
  enter: (session: Session) => void;
}

function Form({ to, notice, problem, setProblem, busy, setBusy, enter }: FormProps) {
  const [login, setLogin] = useState('');
  const [password, setPassword] = useState('');
  const first = useRef<HTMLInputElement>(null);
  const second = useRef<HTMLInputElement>(null);
  const { value: methods, reload } = useLoaded(() => ask('sign_in_methods', {}), null);
  const [emergency, setEmergency] = useState(false);
  const [challenge, setChallenge] = useState<Challenge>();

  const submit = async (e: FormEvent) => {
    e.preventDefault();
    if (login.trim() === '') return void (setProblem(t('enterName')), first.current?.focus());
    if (password === '') return void (setProblem(t('enterPassword')), second.current?.focus());
    setBusy(true);
    setProblem('');
    try {
      enter(await signIn(login.trim(), password));
    } catch (error) {
      setBusy(false);
      if (error instanceof Refusal && (error.code === 'code_needed' || error.code === 'second_factor_needed'))
        return setChallenge({
          login: login.trim(),
          password,
          setup: error.code === 'code_needed' ? undefined : (error.details as Setup),
        });
      setProblem(errorText(error));
      if (error instanceof Refusal && error.code === 'wrong_password') second.current?.select();
      if (error instanceof Refusal && error.code === 'sso_required') reload();
    }
  };

  if (challenge) return <SecondStep challenge={challenge} enter={enter} cancel={() => setChallenge(undefined)} />;
  return (
    <form onSubmit={(e) => void submit(e)} noValidate>
      <Title />
      {notice !== '' && problem === '' && (
        <div className="bar info" role="status">
          <Icon name="lock" />
          {notice}
        </div>
      )}
      {problem !== '' && (
        <div className="bar bad" role="alert">
          <Icon name="oct" />
          {problem}
        </div>
      )}
      {methods?.sso && (
        <button
          className="btn pri"
          type="button"
          onClick={() => void beginSso('signIn', to).catch((error: unknown) => setProblem(errorText(error)))}
        >
          {t('useSso')}
        </button>
      )}
      {methods?.sso_required && !emergency ? (
        <button className="btn" type="button" onClick={() => setEmergency(true)}>
          {t('emergencySignIn')}
        </button>
      ) : (
        <>
          <div>
            <label className="lbl" htmlFor="login">
              {t('loginName')}
            </label>
            <input
              id="login"
              ref={first}
              className="in"
              autoComplete="username"
              autoCapitalize="none"
              spellCheck={false}
              autoFocus
              value={login}
              onChange={(e) => setLogin(e.target.value)}
            />
          </div>
          <div>
            <label className="lbl" htmlFor="password">
              {t('password')}
            </label>
            <input
              id="password"
              ref={second}
              className="in"
              type="password"
              autoComplete="current-password"
              value={password}
              onChange={(e) => setPassword(e.target.value)}
            />
          </div>
          <button className={methods?.sso ? 'btn' : 'btn pri'} type="submit" disabled={busy}>
            {busy ? t('signingIn') : t('signIn')}
          </button>
          {methods?.password_reset && <Link to="/login/reset">{t('forgotPassword')}</Link>}
        </>
      )}
      <p className="meta">{t('linkNeedsNeither')}</p>
    </form>
  );
}
