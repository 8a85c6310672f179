import type { Status } from '@parley/client';
import { losesDigits } from '../../kit/number';
import { momentsOf, periodOf, todayOf } from '../reports/report';
import type { Attribute } from '../settings/model/config';
import type { ListQuery } from './listTypes';

/** Entries of the status filter that stand for other fields of a query. */
const MORE_STATUSES: Readonly<Record<string, (at: Moment) => ListQuery>> = {
  /** Everything that has not ended, or has. */
  active: () => ({ ended: false }),
  ended: () => ({ ended: true }),
  /** What the counters of a queue count. */
  answered: () => ({ figure: 'answered' }),
  late: () => ({ figure: 'late' }),
  abandoned: () => ({ figure: 'abandoned' }),
  merged: () => ({ merged: true }),
  rated: ({ now, zone }) => ({ rated_since: todayOf(now, zone) }),
  /** For supervisors. */
  deleted: () => ({ deleted: true }),
};

export interface Moment {
  now: number;
  /** Of the centre. */
  zone: string;
}

/** The query that an address stands for. attributes are those of the centre. */
export function queryOf(search: URLSearchParams, attributes: readonly Attribute[], { now, zone }: Moment): ListQuery {
  const query: ListQuery = {};
  for (const name of [
    'inbox',
    'queue',
    'owner',
    'team',
    'kind',
    'channel',
    'priority',
    'sla',
    'style',
    'text',
  ] as const)
    if (search.has(name)) Object.assign(query, { [name]: search.get(name) });
  const status = search.get('status');
  if (status !== null) Object.assign(query, MORE_STATUSES[status]?.({ now, zone }) ?? { status: status as Status });
  if (search.has('label')) query.labels = [search.get('label')!];
  if (search.has('period')) Object.assign(query, momentsOf(periodOf(search, now, zone), zone));
  const attribute = attributes.find((a) => a.key === search.get('attribute'));
  const value = search.get('value');
  if (attribute && value) query.attributes = { [attribute.key]: attributeValue(attribute, value) };
  else if (attribute && search.has('unset')) query.attributes = { [attribute.key]: [''] };
  const score = search.get('score');
  if (score === 'any') query.rated = true;
  else if (score) query.score = score as ListQuery['score'];
  if (search.has('comment')) query.commented = true;
  const of = search.get('of');
  if (of === 'mine' || of === 'unassigned') query[of] = true;
  const by = search.get('by');
  if (by === 'due') query.sort = by;
  else if (by) Object.assign(query, { column: by.replace('-', ''), descending: by.startsWith('-') });
  return query;
}

/**
 * Converts a typed value to the type of its attribute. A value that a number attribute cannot have stays a text, so
 * that it finds nothing. A rounded number would find other conversations.
 */
function attributeValue({ type }: Attribute, text: string): string | string[] | number | boolean {
  if (type === 'choice') return [text]; // a list matches exactly, as reports do
  if (type === 'checkbox') return text === 'true';
  const isNumber = type === 'number' && !Number.isNaN(Number(text)) && !losesDigits(text);
  return isNumber ? Number(text) : text;
}
