import { useEffect, useState } from 'react';
import { Link, useNavigate, useParams } from 'react-router';
import type { components } from '../../client/gen/api';
import { number } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { allows } from '../session/role';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { useEditor, useEditorState } from './editorContext';
import { CardsField, SwitchField, TextField } from './Fields';
import { Group } from './Group';
import { list, t } from './locales';
import { type CustomRole, idOf, type Key, keyOf, kindOf } from './model/config';
import { field } from './model/fields';
import { Gone, Page } from './Page';
import { nameFirst } from './reveal';
import { Section } from './Section';
import { Unsaved } from './Unsaved';
import { FaultLine, useField } from './useField';
import { useValueText } from './useValueText';
import './roles.css';

type Options = components['schemas']['RoleOptionsOK'];
type Permission = Options['permissions'][number];

const BASES = ['agent', 'supervisor', 'administrator'];
const COLUMNS = ['base', 'scope', 'permissions', 'mask_contacts', 'archived'] as const;

const label = (name: string) => (name === 'archived' ? t('archivedColumn') : field('role', name).label);

/** Loads the permissions and the ready-made roles. */
function useRoleOptions(): Options {
  const live = useLive();
  const [options, setOptions] = useState<Options>({ permissions: [], templates: [] });
  useEffect(() => {
    live.connection
      .call('role_options', {})
      .then(setOptions, (error: unknown) => live.toast(errorText(error), { bad: true }));
  }, [live]);
  return options;
}

/** The list of custom roles. */
export function RolesPage() {
  const editor = useEditor();
  const navigate = useNavigate();
  const words = useValueText();
  const { config, edits } = useEditorState();
  const fresh = [...edits.fresh.keys()].filter((key) => kindOf(key) === 'role');
  const keys = [...fresh, ...(config?.roles ?? []).map(({ id }) => keyOf('role', id))];
  const roles = config ? keys.map((key) => edits.of(config, key) as CustomRole) : [];
  const templates = useRoleOptions()
    .templates.map(({ id: _, ...role }) => ({ ...role, name: list('roleTemplates')[role.name] ?? role.name }))
    .filter(({ name }) => !roles.some((role) => role.name === name));
  const add = (role: Omit<CustomRole, 'id'>) => {
    const key = editor.begin('role', role);
    nameFirst(key);
    void navigate(`/settings/roles/${idOf(key)}`);
  };
  return (
    <Page
      crumbs={[[t('settings'), '/settings']]}
      title={t('roles')}
      full
      actions={
        <button type="button" className="btn sm" onClick={() => add({ name: '', base: 'agent', scope: 'queues' })}>
          <Icon name="plus" className="sm" />
          {t('newRole')}
        </button>
      }
    >
      {templates.length > 0 && (
        <p className="row role-templates">
          <span className="meta">{t('readyMadeRoles')}</span>
          {templates.map((role) => (
            <button key={role.name} type="button" className="btn sm" onClick={() => add(role)}>
              <Icon name="plus" className="sm" />
              {role.name}
            </button>
          ))}
        </p>
      )}
      {roles.length === 0 ? (
        <Empty icon="lock" title={t('noRolesYet')}>
          {t('whatIsRole')}
        </Empty>
      ) : (
        <div className="tblwrap" tabIndex={0} role="region" aria-label={t('roles')}>
          <table className="tbl blocks">
            <thead>
              <tr>
                {['name', ...COLUMNS].map((name) => (
                  <th key={name} scope="col">
                    {label(name)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {roles.map((role) => {
                const key = keyOf('role', role.id);
                return (
                  <tr key={key}>
                    <td>
                      <Link className="q-name" to={`/settings/roles/${role.id}`}>
                        <span className="cut" dir="auto">
                          {role.name || t('newRole')}
                        </span>
                      </Link>
                      <Unsaved of={key} />
                    </td>
                    {COLUMNS.map((name) => (
                      <td key={name} data-of={label(name)}>
                        {name === 'permissions' ? number(role.permissions?.length ?? 0) : words(key, name, role[name])}
                      </td>
                    ))}
                  </tr>
                );
              })}
            </tbody>
          </table>
        </div>
      )}
    </Page>
  );
}

/** The page of one custom role. */
export function RolePage() {
  const { config, edits } = useEditorState();
  const editor = useEditor();
  const navigate = useNavigate();
  const key = keyOf('role', useParams().id);
  const of = config && edits.of(config, key);
  if (config && !of) return <Gone what={t('aRole')} to="/settings/roles" icon="lock" />;
  const drop = () => (editor.forget(key), void navigate('/settings/roles'));
  return (
    <Page
      crumbs={[
        [t('settings'), '/settings'],
        [t('roles'), '/settings/roles'],
      ]}
      title={String(of?.name || t('newRole'))}
      of={key}
      actions={
        edits.fresh.has(key) && (
          <button type="button" className="btn sm ghost" onClick={drop}>
            {t('discardNew')}
          </button>
        )
      }
    >
      <Section id="basics" title={t('basics')}>
        <TextField of={key} name="name" />
        <CardsField of={key} name="base" />
      </Section>
      <Section id="scope" title={t('roleAccess')}>
        <CardsField of={key} name="scope" />
        <SwitchField of={key} name="mask_contacts" />
      </Section>
      <Section
        id="permissions"
        title={label('permissions')}
        means={t('everyRoleReads')}
        summary={t('permissionsChosen', { n: (of as CustomRole | undefined)?.permissions?.length ?? 0 })}
        open={edits.fresh.has(key)}
      >
        <PermissionsField of={key} />
      </Section>
      {!edits.fresh.has(key) && (
        <Group of={key} id="archive" title={field('role', 'archived').label} names={['archived']} />
      )}
    </Page>
  );
}

const fits = (role: CustomRole, p: Permission) =>
  BASES.indexOf(p.role) <= BASES.indexOf(role.base) &&
  !(p.unmasked && role.mask_contacts) &&
  !(p.queues && (role.scope === 'own' || role.scope === 'team'));

/** The permissions that fit the role. A chosen one that no longer fits stays, with a warning, until it is removed. */
function PermissionsField({ of: key }: { of: Key }) {
  const b = useField(key, 'permissions');
  const { permissions } = useRoleOptions();
  const role = b.of as CustomRole;
  const chosen = role.permissions ?? [];
  const offered = permissions.filter((p) => fits(role, p) && allows(p.name)).map((p) => p.name);
  // A role that is not made from a template has all permissions that fit it, until one of them is changed.
  const editor = useEditor();
  const { edits } = useEditorState();
  const initial = edits.fresh.get(key)?.name === '' && !edits.edit(key, 'permissions') ? offered.join() : '';
  useEffect(() => void (initial && editor.renew(key, { permissions: initial.split(',') })), [editor, key, initial]);
  const set = (changed: Permission, on: boolean) => {
    const wanted = ({ name, requires }: Permission) =>
      on
        ? chosen.includes(name) || name === changed.name || changed.requires?.includes(name)
        : chosen.includes(name) && name !== changed.name && !requires?.includes(changed.name);
    b.set(permissions.filter(wanted).map((p) => p.name));
  };
  return (
    <fieldset className="wide role-permissions" id={b.id} tabIndex={-1} aria-label={b.f.label}>
      <FaultLine b={b} />
      {permissions
        .filter((p) => chosen.includes(p.name) || offered.includes(p.name))
        .map((p) => (
          <label key={p.name}>
            <input type="checkbox" checked={chosen.includes(p.name)} onChange={(e) => set(p, e.target.checked)} />
            <span>
              {list('permissionSummaries')[p.name] ?? p.summary} <bdi className="meta">{p.name}</bdi>
              {!fits(role, p) && <span className="t-bad"> {t('permissionMisfit')}</span>}
            </span>
          </label>
        ))}
    </fieldset>
  );
}
