import type { Status } from '@parley/client';
import type { Attribute } from '../settings/model/config';
import type { ListQuery } from './listing';
import { momentsOf, periodOf } from './report';

/** Entries of the status filter that stand for other fields of a query. */
const MORE_STATUSES: Readonly<Record<string, (today: number) => ListQuery>> = {
  /** Everything that has not ended, or has. */
  active: () => ({ ended: false }),
  ended: () => ({ ended: true }),
  /** What the figures of the wall count. */
  answered: () => ({ figure: 'answered' }),
  late: () => ({ figure: 'late' }),
  abandoned: () => ({ figure: 'abandoned' }),
  rated: (today) => ({ rated_since: today }),
  /** For supervisors. */
  deleted: () => ({ deleted: true }),
};

export interface Moment {
  now: number;
  /** When the day began, on this device. */
  today: number;
  /** Of the centre. */
  zone: string;
}

/** The query that an address stands for. attributes are those of the centre. */
export function queryOf(search: URLSearchParams, attributes: readonly Attribute[], { now, today, zone }: Moment): ListQuery {
  const query: ListQuery = {};
  for (const name of ['queue', 'owner', 'kind', 'style', 'text'] as const) if (search.has(name)) Object.assign(query, { [name]: search.get(name) });
  const status = search.get('status');
  if (status !== null) Object.assign(query, MORE_STATUSES[status]?.(today) ?? { status: status as Status });
  if (search.has('label')) query.labels = [search.get('label')!];
  if (search.has('period')) Object.assign(query, momentsOf(periodOf(search, now, zone), zone));
  const attribute = attributes.find((a) => a.key === search.get('attribute'));
  const value = search.get('value');
  if (attribute && value) query.attributes = { [attribute.key]: attribute.type === 'number' ? Number(value) || 0 : attribute.type === 'checkbox' ? value === 'true' : value };
  const of = search.get('of');
  if (of === 'mine' || of === 'unassigned') query[of] = true;
  const by = search.get('by');
  if (by) Object.assign(query, { column: by.replace('-', ''), descending: by.startsWith('-') });
  return query;
}
