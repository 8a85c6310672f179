import type { Named } from '@parley/client';
import type { components } from '../../../client/gen/api';
import { compareNames } from '../../format/names';

type Schemas = components['schemas'];

/**
 * The whole configuration as sent by the server. Fields that are absent or 0 have the default documented in
 * gateway/protocol/config.go.
 */
export type Config = Schemas['ConfigOK'];
export type Settings = Schemas['Settings'];
export type Pool = Schemas['Pool'];
export type Queue = Schemas['Queue'];
export type Inbox = Schemas['InboxConfig'];
export type Mail = Schemas['Mail'];
export type MailFinding = Schemas['MailFinding'];
export type MailPreview = Schemas['PreviewMailOK'];
export type Agent = Schemas['AgentConfig'];
export type Team = Schemas['TeamConfig'];
export type CustomRole = Schemas['RoleConfig'];
export type Member = Schemas['Member'];
export type Topic = Schemas['Topic'];
export type Label = Schemas['Label'];
export type Attribute = Schemas['Attribute'];
export type Role = Agent['role'];
export type Style = Inbox['style'];

/** Any object of the configuration, with its fields by name. */
export type Thing = Record<string, unknown>;

/**
 * The kinds of objects in the order in which they are saved: a queue needs its pool and required attributes,
 * inboxes and agents need their queues, and teams their agents.
 */
export const KINDS = ['settings', 'pool', 'label', 'attribute', 'queue', 'inbox', 'role', 'agent', 'team'] as const;
export type Kind = (typeof KINDS)[number];

/** Identifies one object of the configuration, such as `queue que_…`, or `settings` for those of the centre. */
export type Key = string;

export function keyOf(kind: Kind, id = ''): Key {
  return kind === 'settings' ? kind : `${kind} ${id}`;
}

export function kindOf(key: Key): Kind {
  return key.split(' ')[0] as Kind;
}

export function idOf(key: Key): string {
  return key.split(' ')[1] ?? '';
}

const LISTS = {
  pool: 'pools',
  label: 'labels',
  attribute: 'attributes',
  queue: 'queues',
  inbox: 'inboxes',
  agent: 'agents',
  team: 'teams',
  role: 'roles',
} as const;

/** Returns an object as stored on the server; undefined if it does not exist. */
export function thing(config: Config, key: Key): Thing | undefined {
  const kind = kindOf(key);
  if (kind === 'settings') return config.settings as Thing;
  return byId((config[LISTS[kind]] ?? []) as { id: string }[]).get(idOf(key)) as Thing | undefined;
}

/**
 * Reports whether an object is offered as a choice: it is not archived, and belongs neither to a load test nor to the
 * availability probe. The identifiers of those begin with the mark of engine/id/loadtest.go.
 */
export const canBeChosen = (o: { id: string; archived?: boolean }): boolean =>
  !o.archived && !o.id.includes('_ff6c6f6164');

/** Returns the inboxes that can be chosen, and the one that is chosen already. */
export const activeInboxes = (config: Config | null | undefined, chosen?: string): Inbox[] =>
  (config?.inboxes ?? []).filter((i) => canBeChosen(i) || i.id === chosen);

/** Returns the queues that can be chosen. */
export const activeIn = (config: Config | null): Queue[] => (config?.queues ?? []).filter(canBeChosen);

const indexes = new WeakMap<object, Map<string, unknown>>();

/** Returns the objects of a list of the configuration by id. The lists are never changed in place. */
export function byId<T extends { id: string }>(list: readonly T[]): ReadonlyMap<string, T> {
  if (!indexes.has(list)) indexes.set(list, new Map(list.map((o) => [o.id, o])));
  return indexes.get(list) as Map<string, T>;
}

/** Returns the configuration with one object added or replaced, as the server does it; lists stay sorted by name. */
export function withThing(config: Config, key: Key, value: Thing): Config {
  const kind = kindOf(key);
  if (kind === 'settings') return { ...config, settings: value as Settings };
  const all = (config[LISTS[kind]] ?? []) as { id: string; name: string }[];
  const id = idOf(key);
  const at = all.findIndex((o) => o.id === id);
  if (at >= 0 && all[at]!.name === value.name) return { ...config, [LISTS[kind]]: (all as Thing[]).with(at, value) };
  const list = all.filter((o) => o.id !== id);
  const next = [...list, value as { id: string; name: string }].sort(byName);
  return { ...config, [LISTS[kind]]: next };
}

const byName = (a: Named, b: Named) => compareNames(a.name, b.name) || (a.id < b.id ? -1 : 1);

/** Returns the configuration with its lists sorted by name. A list that is in order stays the same object. */
export function withSortedLists(config: Config): Config {
  const next = { ...config };
  for (const field of Object.values(LISTS)) {
    const list: readonly Named[] = config[field] ?? [];
    const sorted = list.toSorted(byName);
    if (sorted.some((o, i) => o !== list[i])) Object.assign(next, { [field]: sorted });
  }
  return next;
}

const PREFIX = {
  pool: 'pol',
  label: 'lbl',
  attribute: 'att',
  queue: 'que',
  inbox: 'inb',
  agent: 'agt',
  team: 'tem',
  role: 'rol',
} as const;

/** Returns an identifier for a new object; key is a UUIDv7. */
export function newId(kind: Exclude<Kind, 'settings'>, key: string): string {
  return `${PREFIX[kind]}_${key.replaceAll('-', '')}`;
}

/**
 * Reports whether two values of a field are the same to the server. Absent, 0, false, '' and an empty list are equal,
 * and the order of an agent's queues does not matter. That of an inbox's topics and of an overflow does. Hours
 * without a week and dates are those of a queue that is always open.
 */
export function same(a: unknown, b: unknown, field = ''): boolean {
  const ordered = (value: unknown) => (field === 'overflow' && Array.isArray(value) ? { ...value.map(plain) } : value);
  const text = (value: unknown) => JSON.stringify(plain(ordered(value))).replace(/^\{\}$/, 'null');
  return text(a) === text(b);
}

function plain(value: unknown): unknown {
  if (value === undefined || value === null || value === 0 || value === false || value === '') return null;
  if (Array.isArray(value))
    return value.length === 0
      ? null
      : typeof value[0] === 'object' && (!('name' in value[0]) || 'date' in value[0])
        ? value.map((v) => JSON.stringify(plain(v))).sort()
        : value.map(plain);
  if (typeof value === 'object')
    return Object.fromEntries(
      Object.entries(value)
        .filter(([, v]) => plain(v) !== null)
        .sort(([x], [y]) => (x < y ? -1 : 1)),
    );
  return value;
}
