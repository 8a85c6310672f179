import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { moment } from '../format/clock';
import { useLoaded } from '../integrations/useLoaded';
import { Setting } from '../me/Setting';
import { useLive } from '../session/context';
import { beginSso } from '../session/sso';
import { t } from './locales';
import { Problem, RequestForm } from './RequestForm';
import { CodeForm, RecoveryCodes, type Setup } from './SecondFactor';
import { useRequest } from './useRequest';

/** The agent's own single sign-on, second factor and sessions. They are loaded again when `revision` changes. */
export function Security({ revision }: { revision: number }) {
  const { connection } = useLive();
  const { value: account, error, reload } = useLoaded(() => connection.call('account', {}), revision);
  const request = useRequest();
  return (
    <section className="card signin-security" aria-labelledby="security">
      <h2 id="security">{t('signInAndSessions')}</h2>
      <Problem text={request.problem || error} />
      {account?.sso && (
        <Setting name={t('sso')} means={t(account.linked ? 'accountLinked' : 'accountNotLinked')}>
          {!account.linked && (
            <button type="button" className="btn sm" onClick={() => request.run(() => beginSso('link', '/me'))}>
              {t('linkAccount')}
            </button>
          )}
        </Setting>
      )}
      {account?.password && <OwnFactor account={account} changed={reload} />}
      {account?.sessions.map(({ id, since, address, current }) => (
        <Setting
          key={id}
          name={t('sessionSince', { time: since ? moment(since) : '–' })}
          means={address && <bdi>{address}</bdi>}
        >
          {current ? (
            <span className="chip">{t('thisSession')}</span>
          ) : (
            <button
              type="button"
              className="btn sm"
              onClick={() => request.run(() => connection.call('end_session', { id }).then(reload))}
            >
              {t('endSession')}
            </button>
          )}
        </Setting>
      ))}
    </section>
  );
}

function OwnFactor({ account, changed }: { account: components['schemas']['AccountOK']; changed: () => void }) {
  const { second_factor: on, second_factor_required: required, recovery_codes: left } = account;
  const { connection } = useLive();
  const [step, setStep] = useState<{ setup?: Setup; codes?: string[]; removing?: true }>();
  const request = useRequest();
  const close = () => (setStep(undefined), changed());
  const begin = async () => setStep({ setup: await connection.call('begin_second_factor', {}) });
  const confirm = async (code: string, present: string | undefined) =>
    setStep({
      codes: (await connection.call('set_second_factor', { setup: step!.setup!.setup, code, present })).recovery_codes,
    });
  const state = account.second_factor_until ? t('factorOutdated') : t('recoveryCodesLeft', { n: left });
  const means = on ? state : t('secondFactorMeans');
  return (
    <>
      <Setting name={t('secondFactor')} means={means}>
        {!step && (
          <div className="row">
            <button type="button" className="btn sm" onClick={() => request.run(begin)}>
              {t(on ? 'replaceFactor' : 'setUpFactor')}
            </button>
            {on && !required && (
              <button type="button" className="btn sm" onClick={() => setStep({ removing: true })}>
                {t('remove')}
              </button>
            )}
          </div>
        )}
      </Setting>
      {!step && <Problem text={request.problem} />}
      {step?.setup && <CodeForm setup={step.setup} send={confirm} cancel={close} />}
      {step?.codes && <RecoveryCodes codes={step.codes} done={close} />}
      {step?.removing && (
        <RequestForm
          request={request}
          action={t('removeFactor')}
          send={() => connection.call('remove_second_factor', { present: request.present }).then(close)}
          footer={
            <button type="button" className="btn" autoFocus onClick={close}>
              {t('signInBack')}
            </button>
          }
        />
      )}
    </>
  );
}
