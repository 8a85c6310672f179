import { type ReactNode, useState } from 'react';
import type { components } from '../../client/gen/api';
import { ask } from '../session/rest';
import type { Session } from '../session/session';
import { t } from './locales';
import { Input, RequestForm } from './RequestForm';
import { useRequest } from './useRequest';

export type Setup = components['schemas']['SecondFactorSetup'];

interface CodeProps {
  /** The secret to show, if the app is being set up. */
  setup: Setup | undefined;
  send: (code: string, present: string | undefined) => Promise<unknown>;
  cancel?: () => void;
  /** Replaces the button that cancels. */
  footer?: ReactNode;
  children?: ReactNode;
}

/** Asks for a code of the authenticator app. */
export function CodeForm({ setup, send, cancel, footer, children }: CodeProps) {
  const [code, setCode] = useState('');
  const request = useRequest();
  return (
    <RequestForm
      request={request}
      send={() => send(code, request.present)}
      action={t('signInContinue')}
      footer={
        footer ?? (
          <button type="button" className="btn" onClick={cancel}>
            {t('signInBack')}
          </button>
        )
      }
    >
      {children}
      <p>{t(setup ? 'scanQr' : 'enterCode')}</p>
      {setup && (
        <>
          <img className="signin-qr" src={setup.qr} alt={t('qrCode')} />
          <code dir="ltr" translate="no">
            {setup.secret.replace(/.{4}/g, '$& ')}
          </code>
        </>
      )}
      <Input label={t('appCode')} dir="ltr" autoComplete="one-time-code" value={code} change={setCode} />
    </RequestForm>
  );
}

export function RecoveryCodes({ codes, done }: { codes: string[]; done: () => void }) {
  return (
    <div className="signin-stack">
      <p role="status">{t('keepRecoveryCodes')}</p>
      <pre dir="ltr" translate="no">
        {codes.join('\n')}
      </pre>
      <button type="button" className="btn pri" onClick={done}>
        {t('recoveryCodesKept')}
      </button>
    </div>
  );
}

/** A sign-in whose password was right, and that needs a code. */
export interface Challenge {
  login: string;
  password: string;
  setup: Setup | undefined;
}

/** The second step of signing in with a password. */
export function SecondStep({
  challenge: { setup, ...credentials },
  enter,
  cancel,
}: {
  challenge: Challenge;
  enter: (session: Session) => void;
  cancel: () => void;
}) {
  const [enrolled, setEnrolled] = useState<{ session: Session; codes: string[] }>();
  const send = async (code: string) => {
    const { recovery_codes: codes, ...session } = await ask('login', { ...credentials, code, setup: setup?.setup });
    if (codes) setEnrolled({ session, codes });
    else enter(session);
  };
  const title = <h1>{t('secondFactor')}</h1>;
  return enrolled ? (
    <div className="box">
      {title}
      <RecoveryCodes codes={enrolled.codes} done={() => enter(enrolled.session)} />
    </div>
  ) : (
    <CodeForm setup={setup} send={send} cancel={cancel}>
      {title}
    </CodeForm>
  );
}
