import { useState } from 'react';
import { useLocation } from 'react-router';
import type { components } from '../../client/gen/api';
import { useLoaded } from '../integrations/useLoaded';
import { useLive } from '../session/context';
import { t as settingsText } from '../settings/locales';
import { Page } from '../settings/Page';
import { t } from './locales';
import { Problem } from './RequestForm';
import { AgentField, SignInForm } from './SignInForm';
import { useRequest } from './useRequest';

type Test = components['schemas']['TestSSOOK'];

/** How agents sign in: the settings, the result of a test sign-in, and help for an agent who is locked out. */
export function SignInPage() {
  const { connection } = useLive();
  const { value: stored, error, reload } = useLoaded(() => connection.call('sign_in_settings', {}), null);
  const test = (useLocation().state as { sso?: Test } | null)?.sso;
  const [agent, setAgent] = useState('');
  return (
    <Page
      crumbs={[[settingsText('settings'), '/settings']]}
      title={settingsText('signInPage')}
      loading={!stored && !error}
    >
      <div className="integration signin-settings">
        <Problem text={error} />
        {test && <TestResult test={test} />}
        {stored && <SignInForm stored={stored} groups={test?.groups ?? []} saved={reload} />}
        <section className="integration-part">
          <AgentField label={t('recoverAccount')} agent={agent} change={setAgent} />
          {agent && <Recovery key={agent} agent={agent} />}
        </section>
      </div>
    </Page>
  );
}

function TestResult({ test: { claims, mapped_groups, login = '', refused, new: isNew } }: { test: Test }) {
  return (
    <section className="integration-secrets" aria-label={t('testResult')}>
      <b>{t('testResult')}</b>
      <p role="status" dir="auto">
        {refused ? t('testRefused', { reason: refused }) : t(isNew ? 'testCreates' : 'testSignsIn', { login })}
      </p>
      <p dir="auto">{t('testGroups', { groups: mapped_groups.join(', ') || '–' })}</p>
      <pre dir="ltr" translate="no">
        {JSON.stringify(claims, null, 2)}
      </pre>
    </section>
  );
}

function Recovery({ agent }: { agent: string }) {
  const { connection } = useLive();
  const { value: account, error, reload } = useLoaded(() => connection.call('account', { agent }), agent);
  const request = useRequest();
  const send = (command: 'unlink_sso' | 'remove_second_factor') => () =>
    request.run(() => connection.call(command, { agent }).then(reload));
  return (
    <div className="row">
      <button
        type="button"
        className="btn sm"
        disabled={!account?.second_factor}
        onClick={send('remove_second_factor')}
      >
        {t('removeFactor')}
      </button>
      <button type="button" className="btn sm" disabled={!account?.linked} onClick={send('unlink_sso')}>
        {t('unlinkAccount')}
      </button>
      <Problem text={request.problem || error} />
    </div>
  );
}
