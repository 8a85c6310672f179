import type { Key } from '../i18n';
import type { Group, GroupName } from './groups';

/** Parts of the agent's work that have an address; `new`: offered, or waiting in a queue (F4). */
export type Bucket = 'new' | 'reply' | 'active' | 'invited' | 'done';

export const BUCKETS: readonly { id: Bucket; name: Key; short: Key; groups?: readonly GroupName[] }[] = [
  { id: 'new', name: 'bucketNew', short: 'bucketNewShort' },
  { id: 'reply', name: 'needsReply', short: 'bucketReplyShort', groups: ['reply'] },
  { id: 'active', name: 'withCustomer', short: 'bucketActiveShort', groups: ['customer', 'parked'] },
  { id: 'invited', name: 'invitations', short: 'invitations', groups: ['invited'] },
  { id: 'done', name: 'doneToday', short: 'doneToday', groups: ['done'] },
];

export function bucketOf(word: string | null | undefined): Bucket | undefined {
  return BUCKETS.find((b) => b.id === word)?.id;
}

/** The groups that match a filter; queue is an id. */
export function filtered(groups: Group[], bucket: Bucket | undefined, queue: string | undefined): Group[] {
  const only = bucket && BUCKETS.find((b) => b.id === bucket)?.groups;
  return groups
    .filter((g) => bucket === undefined || only?.includes(g.name))
    .map((g) => (queue === undefined ? g : { ...g, rows: g.rows.filter((r) => r.queue.id === queue) }))
    .filter((g) => g.rows.length > 0);
}

/** The address of the list with this filter. */
export function listPath(bucket: Bucket | undefined, queue: string | undefined): string {
  return `/work${bucket ? `/${bucket}` : ''}${queue ? `?queue=${queue}` : ''}`;
}

/** The address of a conversation that keeps the filter of the list. */
export function convPath(number: number, bucket: Bucket | undefined, queue: string | undefined, id?: string): string {
  const search = new URLSearchParams();
  if (id) search.set('id', id);
  if (bucket) search.set('in', bucket);
  if (queue) search.set('queue', queue);
  const text = search.toString();
  return `/c/${number}${text ? `?${text}` : ''}`;
}

/** The search for a text; with a hit: that conversation beside the results, at the message found. */
export function searchPath(query: string, hit?: { number: number; conv: string; seq?: number }): string {
  const search = new URLSearchParams(hit && { id: hit.conv, in: 'search' });
  if (hit?.seq) search.set('seq', String(hit.seq));
  if (query) search.set('q', query);
  const text = search.toString();
  return `${hit ? `/c/${hit.number}` : '/search'}${text ? `?${text}` : ''}`;
}

/** What an address says about the list of all conversations (filterQuery.ts). */
export const OF_LIST = [
  'view',
  'of',
  'text',
  'label',
  'score',
  'comment',
  'status',
  'kind',
  'inbox',
  'channel',
  'priority',
  'sla',
  'queue',
  'owner',
  'team',
  'style',
  'attribute',
  'value',
  'unset',
  'period',
  'first',
  'last',
  'by',
  'columns',
] as const;

/** The list of all conversations with the filters of an address; with a row: that conversation beside the list. */
export function allPath(at: URLSearchParams, row?: { number: number; conv: string }): string {
  const search = new URLSearchParams(row && { id: row.conv, in: 'all' });
  for (const name of OF_LIST) if (at.has(name)) search.set(name, at.get(name)!);
  const text = search.toString();
  return `${row ? `/c/${row.number}` : '/all'}${text ? `?${text}` : ''}`;
}

/** The page of the list that an address shows beside a conversation; undefined for the agent's own work. */
export function besidePath(at: URLSearchParams): string | undefined {
  switch (at.get('in')) {
    case 'all':
      return allPath(at);
    case 'search':
      return searchPath(at.get('q') ?? '');
    case 'report':
      return `/reports?${at.get('from') ?? ''}`;
    default:
      return undefined;
  }
}
