import { type AnswerOf, type BodyOf, type CommandName, Refusal } from '@parley/client';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { useLocation, useNavigate } from 'react-router';
import { useLoaded } from '../integrations/useLoaded';
import { ask } from '../session/rest';
import type { Session } from '../session/session';
import { beginSso } from '../session/sso';
import { t } from './locales';
import { Input, Problem, RequestForm } from './RequestForm';
import { CodeForm, RecoveryCodes, type Setup } from './SecondFactor';
import { nextSetupStep } from './setupStep';
import { useRequest } from './useRequest';

interface Props {
  session: Session;
  enter: (session: Session, to: null) => void;
  leave: (why: string) => void;
}

/** Kept in the history entry, because a phone may reload the page while the authenticator app is in front. */
interface Enrolment {
  setup?: Setup;
  codes?: string[];
}

/**
 * Replaces the console after an invitation, until the agent can sign in again without a link. It uses REST, so that
 * the agent is not online yet.
 */
export function AccountSetup({ session: { invitation, ...session }, enter, leave }: Props) {
  const navigate = useNavigate();
  const { setup, codes } = (useLocation().state ?? {}) as Enrolment;
  const remember = (state: Enrolment) => navigate('/', { replace: true, state });
  const call = <C extends CommandName>(command: C, body: BodyOf<C>): Promise<AnswerOf<C>> =>
    ask(command, body, { Authorization: `Bearer ${session.token}` }).catch((error: unknown) => {
      if (error instanceof Refusal && error.code === 'not_signed_in') leave(t('setupExpired'));
      throw error;
    });
  const load = async () => {
    const [account, methods] = await Promise.all([call('account', {}), ask('sign_in_methods', {})]);
    const next = nextSetupStep(account, methods.sso_required);
    if (next === 'secondFactor' && !setup) await remember({ setup: await call('begin_second_factor', {}) });
    return next;
  };
  const { value: step, error, reload } = useLoaded(load, null);
  const request = useRequest();
  const finish = () => enter(session, null);
  const onComplete = useEffectEvent(finish);
  useEffect(() => {
    if (step === 'done' && !codes) onComplete();
  }, [step, codes]);

  const linkAccount = () => beginSso('link', '/');
  const signOut = button(t('signOut'), () => request.run(() => call('sign_out', {}).then(() => leave(''))));
  const title = <h1>{t('setUpAccount')}</h1>;
  const box = (children: ReactNode) => (
    <div className="box">
      {title}
      {children}
    </div>
  );

  const content = () => {
    if (error)
      return box(
        <>
          <Problem text={error} />
          {button(t('tryAgain'), reload)}
        </>,
      );
    if (step && codes) return box(<RecoveryCodes codes={codes} done={finish} />);
    if (step === 'sso')
      return (
        <RequestForm
          request={request}
          send={linkAccount}
          action={t('linkAccount')}
          footer={button(t('linkLater'), finish)}
        >
          {title}
          <p>{t('accountNotLinked')}</p>
        </RequestForm>
      );
    if (step === 'password' || step === 'passwordOrSso')
      return (
        <PasswordForm login={invitation!.login} send={(body) => call('set_password', body).then(reload)}>
          {step === 'passwordOrSso' && button(t('useSso'), () => request.run(linkAccount))}
          {signOut}
          <Problem text={request.problem} />
        </PasswordForm>
      );
    if (step === 'secondFactor' && setup) {
      const confirm = async (code: string, present: string | undefined) =>
        remember({ codes: (await call('set_second_factor', { setup: setup.setup, code, present })).recovery_codes });
      return (
        <CodeForm setup={setup} send={confirm} footer={signOut}>
          <h1>{t('secondFactor')}</h1>
          <Problem text={request.problem} />
        </CodeForm>
      );
    }
    return box(<p role="status">{t('signingIn')}</p>);
  };
  return <main className="login">{content()}</main>;
}

function button(label: string, press: () => void) {
  return (
    <button type="button" className="btn" onClick={press}>
      {label}
    </button>
  );
}

interface PasswordProps {
  login: string;
  send: (body: BodyOf<'set_password'>) => Promise<unknown>;
  /** Shown below the button. */
  children: ReactNode;
}

function PasswordForm({ login, send, children }: PasswordProps) {
  const [password, setPassword] = useState('');
  const [visible, setVisible] = useState(false);
  const request = useRequest();
  return (
    <RequestForm
      request={request}
      send={() => send({ password, present: request.present })}
      action={t('signInContinue')}
      footer={children}
    >
      <h1>{t('setUpAccount')}</h1>
      <p>{t('choosePassword')}</p>
      <Input label={t('loginName')} autoComplete="username" dir="auto" readOnly autoFocus={false} value={login} />
      <Input
        label={t('resetNewPassword')}
        type={visible ? 'text' : 'password'}
        autoComplete="new-password"
        minLength={12}
        value={password}
        change={setPassword}
      />
      <label className="row">
        <input type="checkbox" checked={visible} onChange={(e) => setVisible(e.target.checked)} />
        {t('revealPassword')}
      </label>
    </RequestForm>
  );
}
