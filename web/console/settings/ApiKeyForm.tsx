import { useState } from 'react';
import type { components } from '../../client/gen/api';
import { blank } from '../../kit/blank';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { useEditorState } from './editorContext';
import { FormBar } from './FormBar';
import { count, list, t } from './locales';
import { field } from './model/fields';
import { Searchable } from './Searchable';

type Permission = components['schemas']['Permission'];
type Role = Permission['role'];

export interface CreatedKey {
  id: string;
  name: string;
  token: string;
}

/** Each role has the permissions of those before it. */
const ROLES: readonly Role[] = ['agent', 'supervisor', 'administrator'];
const LIFETIMES_DAYS = [7, 30, 90, 365];
const DAY_MS = 86_400_000;

export const roleName = (role: Role): string => field('agent', 'role').words(role, {} as never);

/** The form for a new API key. close gets the key that was created, or nothing if the form was cancelled. */
export function ApiKeyForm({ permissions, close }: { permissions: Permission[]; close: (key?: CreatedKey) => void }) {
  const { connection } = useLive();
  const { config } = useEditorState();
  const [name, setName] = useState('');
  const [role, setRole] = useState<Role>('agent');
  const [chosen, setChosen] = useState<string[] | undefined>();
  const [queues, setQueues] = useState<string[] | undefined>();
  const [days, setDays] = useState(0);
  const [error, setError] = useState('');
  const [busy, setBusy] = useState(false);
  const ofRole = permissions.filter((p) => ROLES.indexOf(p.role) <= ROLES.indexOf(role));
  const granted = chosen?.filter((one) => ofRole.some((p) => p.name === one));
  const create = async () => {
    if (blank(name)) return setError(t('keyNeedsName'));
    if (granted?.length === 0) return setError(t('keyNeedsPermission'));
    if (queues?.length === 0) return setError(t('keyNeedsQueue'));
    setBusy(true);
    try {
      const until = days > 0 ? Date.now() + days * DAY_MS : undefined;
      close({
        name,
        ...(await connection.call('create_api_key', { name, role, permissions: granted, queues, until })),
      });
    } catch (refusal) {
      setError(errorText(refusal));
      setBusy(false);
    }
  };
  return (
    <div role="group" className="apikey-form form-rows" aria-label={t('newApiKey')} onChange={() => setError('')}>
      <div className="frow">
        <div className="about">
          <label className="lbl" htmlFor="apikey-name">
            {t('keyName')}
          </label>
          <p id="apikey-name-hint" className="hint">
            {t('keyNameHint')}
          </p>
        </div>
        <input
          id="apikey-name"
          className="in"
          dir="auto"
          autoFocus
          autoComplete="off"
          maxLength={100}
          aria-describedby="apikey-name-hint"
          value={name}
          onChange={(e) => setName(e.target.value)}
          onKeyDown={(e) => e.key === 'Enter' && !busy && void create()}
        />
      </div>
      <label>
        <span className="lbl">{t('role')}</span>
        <select className="in" value={role} onChange={(e) => setRole(e.target.value as Role)}>
          {ROLES.map((one) => (
            <option key={one} value={one}>
              {roleName(one)}
            </option>
          ))}
        </select>
      </label>
      <Subset
        legend={t('keyPermissions')}
        all={t('allOfRole')}
        options={ofRole.map((p) => ({
          value: p.name,
          name: p.name,
          hint: list('permissionSummaries')[p.name] ?? p.summary,
        }))}
        chosen={chosen}
        choose={setChosen}
      />
      <Subset
        legend={t('keyQueues')}
        all={t('keyAllQueues')}
        options={config?.queues.map((q) => ({ value: q.id, name: q.name })) ?? []}
        chosen={queues}
        choose={setQueues}
      />
      <label>
        <span className="lbl">{t('keyExpires')}</span>
        <select className="in" value={days} onChange={(e) => setDays(Number(e.target.value))}>
          <option value={0}>{t('keyNever')}</option>
          {LIFETIMES_DAYS.map((n) => (
            <option key={n} value={n}>
              {count('keyAfterDays', n)}
            </option>
          ))}
        </select>
      </label>
      <FormBar>
        {error && (
          <p className="fault grow" role="alert">
            {error}
          </p>
        )}
        <button type="button" className="btn ghost" disabled={busy} onClick={() => close()}>
          {t('cancelKey')}
        </button>
        <button type="button" className="btn pri" disabled={busy} onClick={() => void create()}>
          {t('createKey')}
        </button>
      </FormBar>
    </div>
  );
}

/** A choice between all options, which is undefined, and some of them. */
function Subset({
  legend,
  all,
  options,
  chosen,
  choose,
}: {
  legend: string;
  all: string;
  options: { value: string; name: string; hint?: string }[];
  chosen: string[] | undefined;
  choose: (values: string[] | undefined) => void;
}) {
  return (
    <fieldset>
      <legend className="lbl">{legend}</legend>
      <label className="tick">
        <input type="checkbox" checked={!chosen} onChange={(e) => choose(e.target.checked ? undefined : [])} /> {all}
      </label>
      {chosen && (
        <Searchable list={options} label={legend}>
          {(shown) =>
            shown.map(({ value, name, hint }) => (
              <label key={value} className="tick">
                <input
                  type="checkbox"
                  checked={chosen.includes(value)}
                  onChange={(e) => choose(e.target.checked ? [...chosen, value] : chosen.filter((v) => v !== value))}
                />
                <span>
                  <bdi>{name}</bdi> {hint && <span className="meta">{hint}</span>}
                </span>
              </label>
            ))
          }
        </Searchable>
      )}
    </fieldset>
  );
}
