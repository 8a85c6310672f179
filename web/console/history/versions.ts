import type { components } from '../../client/gen/api';
import { t } from '../settings/locales';
import { byId, type Config, type Key, kindOf, same, type Thing, thing } from '../settings/model/config';
import { fieldsOf } from '../settings/model/fields';

type Entry = components['schemas']['AuditEntry'];

/** An object as it was after one entry of its history. */
export interface Version<T = Thing> {
  at: number;
  /** The object without its secrets. */
  value: T;
  /** The secrets that were changed since then, by their names in the protocol. They cannot be restored. */
  secrets: readonly string[];
}

/**
 * Returns the version that the entry at an index can restore; the newest entry comes first. It returns undefined if the
 * entry has none, or if it is the present version.
 */
export function versionAt(entries: readonly Entry[], index: number): Version | undefined {
  const { at, version, object } = entries[index]!;
  const later = entries.slice(0, index);
  if (!version || !later.some((e) => e.object?.kind === object?.kind && e.changes?.length)) return undefined;
  const secrets = later.flatMap((e) => e.changes ?? []).flatMap((change) => (change.secret ? change.field : []));
  return { at, value: version as Thing, secrets: [...new Set(secrets)] };
}

/** Returns the ids of the objects that a value names. */
export const idsIn = (value: unknown): string[] => [
  ...new Set(JSON.stringify(value ?? null).match(/\b(que|inb|agt|rol|lbl|bot)_[0-9a-f]{32}\b/g)),
];

type Named = { id: string; name: string; archived?: boolean; deactivated?: boolean };

function goneText(object: Omit<Named, 'id'> | undefined): string {
  if (!object) return t('versionNamesDeleted');
  if (object.deactivated) return t('versionNamesDeactivated', { name: object.name });
  return object.archived ? t('versionNamesArchived', { name: object.name }) : '';
}

/** Says which of some objects and attributes is archived, deactivated or deleted; '' if all can be used. */
export function unusable(config: Config, ids: readonly string[], attributeKeys: readonly string[] = []): string {
  const { queues, inboxes, agents, roles = [], labels, bots = [], attributes } = config;
  const lists: readonly (readonly Named[])[] = [queues, inboxes, agents, roles, labels, bots];
  const objects = [
    ...ids.map((id) => lists.map((list) => byId(list).get(id)).find(Boolean)),
    ...attributes.filter((a) => attributeKeys.includes(a.key)),
  ];
  return objects.map(goneText).filter(Boolean).join(' ');
}

/** The settings that are lists of the keys of attributes. */
const OF_ATTRIBUTES = /^(required_attributes|(form|ticket)(_form|_required)?)$/;

/** One field that a version changes. */
export interface Restored {
  name: string;
  value: unknown;
  /** Why the value cannot be used any more; '' if it can. */
  fault: string;
}

/** Returns the fields in which a version differs from the saved object. Values are never adapted: they get a fault. */
export function restoredFields(config: Config, key: Key, version: Thing): Restored[] {
  const saved = thing(config, key) ?? {};
  return fieldsOf(kindOf(key))
    .filter(({ name }) => !same(version[name], saved[name], name))
    .map(({ name, type }) => {
      // A command that leaves the hours out would keep the present ones.
      const value = version[name] ?? (type === 'opening' ? {} : undefined);
      const added = (of: (value: unknown) => string[]) => of(value).filter((one) => !of(saved[name]).includes(one));
      const keys = OF_ATTRIBUTES.test(name) ? added((list) => (list as string[] | undefined) ?? []) : [];
      return { name, value, fault: type === 'text' ? '' : unusable(config, added(idsIn), keys) };
    });
}
