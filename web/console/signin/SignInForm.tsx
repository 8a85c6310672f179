import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { IntegrationForm, TextField, Tick } from '../integrations/IntegrationForm';
import { t as integrationText } from '../integrations/locales';
import { useDraft } from '../integrations/useDraft';
import { address } from '../root';
import { useLive } from '../session/context';
import { beginSso } from '../session/sso';
import { useAgents } from '../session/useAgents';
import { Copy } from '../ui/Copy';
import { FindAgent } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { type Key, t } from './locales';
import { Mappings, roleName, ROLES } from './Mappings';
import { Problem } from './RequestForm';
import { useRequest } from './useRequest';

type Stored = components['schemas']['SignInSettingsOK'];

const HOUR = 3_600_000;

const fieldsOf = (stored: Stored | undefined) => ({
  issuer: '',
  client_id: '',
  client_secret: '',
  scopes: '',
  domain: '',
  groups_claim: '',
  emergency_administrator: '',
  enabled: false,
  required: false,
  create_accounts: false,
  link_by_user_name: false,
  max_session_ms: 0,
  ...stored?.settings,
  mappings: stored?.settings.mappings ?? [],
  second_factor_roles: stored?.settings.second_factor_roles ?? [],
});

/** The sign-in settings. `groups` are those of the last test. */
export function SignInForm({ stored, groups, saved }: { stored: Stored; groups: string[]; saved: () => void }) {
  const { connection } = useLive();
  const draft = useDraft(stored, fieldsOf, () => connection.call('sign_in_settings', {}));
  const { fields, set } = draft;
  const roles = fields.second_factor_roles;
  const put = (all: typeof fields) =>
    connection.call('put_sign_in', { ...all, client_secret: all.client_secret || undefined }).then(saved);
  const text = (name: 'issuer' | 'client_id' | 'scopes' | 'domain' | 'groups_claim', label: Key, hint?: Key) => (
    <TextField name={name} dir="ltr" label={t(label)} hint={hint && t(hint)} value={fields[name]} change={set(name)} />
  );
  return (
    <IntegrationForm
      isNew={false}
      draft={{ ...draft, history: 'sign_in', restore: (settings) => draft.restore({ settings }) }}
      put={put}
    >
      <h2>{t('secondFactor')}</h2>
      <fieldset>
        <legend className="lbl">{t('secondFactorRoles')}</legend>
        {ROLES.map((role) => (
          <Tick
            key={role}
            checked={roles.includes(role)}
            change={(on) =>
              set('second_factor_roles')(ROLES.filter((one) => (one === role ? on : roles.includes(one))))
            }
          >
            {roleName(role)}
          </Tick>
        ))}
      </fieldset>
      <h2>{t('sso')}</h2>
      <p className="hint">
        {t('signInPageHint')}{' '}
        <a href={`${address()}/help/guides/sign-in`} target="_blank" rel="noopener">
          {integrationText('integrationGuide')}
        </a>
      </p>
      <Address label={t('ssoRedirect')} url={stored.redirect_uri} />
      {text('issuer', 'ssoIssuer')}
      {text('client_id', 'ssoClientId')}
      <TextField
        name="client_secret"
        type="password"
        autoComplete="new-password"
        label={t('ssoClientSecret')}
        hint={stored.has_client_secret ? t('ssoSecretKept') : undefined}
        value={fields.client_secret}
        change={set('client_secret')}
      />
      {text('scopes', 'ssoScopes')}
      {text('domain', 'ssoDomain')}
      <TextField
        name="max_session_ms"
        type="number"
        step="any"
        min={1}
        max={720}
        label={t('ssoMaxSession')}
        hint={t('ssoMaxSessionHint')}
        value={String(fields.max_session_ms / HOUR || '')}
        change={(hours) => draft.change({ max_session_ms: Math.round(Number(hours) * HOUR) })}
      />
      <TestButton key={fields.issuer} disabled={draft.changes > 0 || !fields.issuer} />
      <div>
        <Tick checked={fields.enabled} change={(enabled) => draft.change({ enabled, required: false })}>
          {t('ssoEnabled')}
        </Tick>
        <Tick checked={fields.create_accounts} change={set('create_accounts')}>
          {t('ssoCreates')}
        </Tick>
        <Tick checked={fields.link_by_user_name} change={set('link_by_user_name')}>
          {t('ssoLinksByName')}
        </Tick>
        <Tick checked={fields.required} change={(required) => draft.change({ enabled: true, required })}>
          {t('ssoRequired')}
        </Tick>
      </div>
      {(fields.required || fields.emergency_administrator) && (
        <AgentField
          label={t('emergencyAdministrator')}
          agent={fields.emergency_administrator}
          change={set('emergency_administrator')}
        />
      )}
      <h2>{t('providerGroups')}</h2>
      <Address label={t('scimUrl')} url={stored.scim_url} />
      {text('groups_claim', 'groupsClaim', 'groupsClaimHint')}
      <p className="hint">{t('mappingsHint')}</p>
      <Mappings mappings={fields.mappings} groups={[...groups, ...stored.groups]} change={set('mappings')} />
    </IntegrationForm>
  );
}

function TestButton({ disabled }: { disabled: boolean }) {
  const request = useRequest();
  const begin = () => request.run(() => beginSso('test', '/settings/sign-in'));
  return (
    <div>
      <button type="button" className="btn sm" disabled={disabled} onClick={begin}>
        {t('testSignIn')}
      </button>
      <p className="hint">{t('testSignInHint')}</p>
      <Problem text={request.problem} />
    </div>
  );
}

function Address({ label, url }: { label: string; url: string }) {
  return (
    <div>
      <span className="lbl">{label}</span>
      <div className="row">
        <code dir="ltr">{url}</code>
        <Copy text={url} what={label} />
      </div>
    </div>
  );
}

/** Chooses one agent; '' is none. */
export function AgentField({ label, agent, change }: { label: string; agent: string; change: (id: string) => void }) {
  const [finding, setFinding] = useState(false);
  const name = useAgents(agent ? { ids: [agent] } : null).agents.find(({ id }) => id === agent)?.name;
  return (
    <div role="group" aria-label={label}>
      <span className="lbl">{label}</span>
      <div className="row">
        <button type="button" className="btn sm" onClick={() => setFinding(true)}>
          <bdi>{name ?? t('findAgent')}</bdi>
        </button>
        {agent && (
          <button
            type="button"
            className="ib"
            aria-label={t('removeFile', { name: name ?? '' })}
            onClick={() => change('')}
          >
            <Icon name="x" className="sm" />
          </button>
        )}
      </div>
      {finding && <FindAgent among={{}} choose={({ id }) => change(id)} close={() => setFinding(false)} />}
    </div>
  );
}
