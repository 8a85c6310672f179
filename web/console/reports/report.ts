import type { AnswerOf } from '@parley/client';
import { csvName, type Names, scopeNames } from '../files/fileName';
import { isDay } from '../format/day';
import { wallTime } from '../format/snooze';

/** One row of the answer to `report`. */
export type ReportRow = Report['rows'][number];

export type Statistic = 'median' | 'mean' | 'p90' | 'longest';

export type Report = AnswerOf<'report'>;

/** A conversation behind a figure. */
export type Counted = NonNullable<Report['conversations']>[number];

export const METRICS = [
  'overview',
  'volume',
  'waiting',
  'service_level',
  'abandoned',
  'first_response',
  'ticket_first_reply',
  'handling',
  'resolution',
  'messages',
  'reopened',
  'repeat_contacts',
  'merged',
  'transfers',
  'overflow_out',
  'overflow_in',
  'satisfaction',
  'rating_response',
  'deflected',
  'bot_resolved',
  'bot_handovers',
  'bot_satisfaction',
  'tool_calls',
  'tool_failures',
  'tool_rejections',
  'tool_cancellations',
  'program_replies',
  'occupancy',
  'sla_attainment',
  'first_reply_target',
  'next_reply_target',
  'resolution_target',
  'rule_runs',
  'states',
] as const;
export const PERIODS = [
  'today',
  'yesterday',
  'week',
  'last_week',
  'month',
  'this_month',
  'last_month',
  'year',
  'days',
] as const;
const INTERVALS = ['15m', '30m', 'hour', 'day', 'week', 'month'] as const;
/** `hours` is the hour of the day. */
export const GROUPS = [
  'hours',
  'inbox',
  'queue',
  'agent',
  'channel',
  'priority',
  'policy',
  'topic',
  'label',
  'style',
  'attribute',
] as const;

export const isInterval = (by: string): boolean => (INTERVALS as readonly string[]).includes(by);

/** Thresholds of the service level that can be chosen, in seconds. */
export const LIMITS = [10, 20, 30, 60, 120, 180, 300, 600] as const;

/** Abandoned chats can be left out if they waited less than so many seconds. */
const SHORT = [5, 10, 30, 60] as const;
export const ALL_ABANDONED = 10 * 365 * 86_400;

/** The figures that can be counted in business hours. */
export const TIMED: readonly Metric[] = [
  'waiting',
  'service_level',
  'first_response',
  'ticket_first_reply',
  'handling',
  'resolution',
];

/** What a figure can leave out of the abandoned chats. */
export const shortOf = (metric: Metric): readonly number[] =>
  metric === 'service_level' ? [...SHORT, ALL_ABANDONED] : metric === 'abandoned' ? SHORT : [];

export type Metric = (typeof METRICS)[number];
export type Period = (typeof PERIODS)[number];
export type Shown = (typeof INTERVALS)[number] | (typeof GROUPS)[number] | 'reason' | 'team' | 'tool';

/** What the address of the page says. */
export interface Choice {
  metric: Metric;
  period: Period;
  by: Shown;
  /** The key of the attribute by which the report is grouped; empty with another grouping. */
  attribute: string;
  /** The filter by an attribute, as `whereOf` reads it. */
  where: string;
  inbox: string;
  queue: string;
  team: string;
  agent: string;
  /** The threshold of the service level in seconds; 0: that of each queue. */
  within: number;
  /** Chats that were abandoned within so many seconds do not count. */
  short: number;
  /** Only the time within business hours counts. */
  business: boolean;
  /** First and last day of the period, as 2026-12-24. */
  first: string;
  last: string;
}

const DAY = 86_400_000;

/** The date that the clocks of a zone show, as 2026-12-24. */
export const dateOf = (at: number, zone: string): string => wallTime(at, zone).slice(0, 10);

/** The date n days later. */
export const plus = (day: string, n: number) =>
  new Date(Date.parse(`${day}T00:00Z`) + n * DAY).toISOString().slice(0, 10);

/** The first day of a day's week. */
export const mondayOf = (day: string): string => plus(day, 1 - (new Date(day).getUTCDay() || 7));

/** The first day of the month that is n months after that of a day. */
export const monthBegins = (day: string, n = 0): string =>
  new Date(Date.UTC(Number(day.slice(0, 4)), Number(day.slice(5, 7)) - 1 + n, 1)).toISOString().slice(0, 10);

/** The moment at which a day begins in a time zone. The clocks may skip its midnight. */
export function begins(day: string, zone: string): number {
  const midnight = Date.parse(`${day}T00:00Z`);
  let at = midnight;
  for (let i = 0; i < 3; i++) at += midnight - Date.parse(`${wallTime(at, zone)}Z`);
  return wallTime(at, zone) < day ? at + 3_600_000 : at;
}

/** The moment at which the current day has begun in a time zone. */
export const todayOf = (now: number, zone: string): number => begins(dateOf(now, zone), zone);

/** First and last day of a period, by the clocks of the centre. */
function daysOf(period: Period, today: string): [first: string, last: string] {
  switch (period) {
    case 'today':
      return [today, today];
    case 'yesterday':
      return [plus(today, -1), plus(today, -1)];
    case 'last_week':
      return [plus(mondayOf(today), -7), plus(mondayOf(today), -1)];
    case 'this_month':
      return [monthBegins(today), today];
    case 'last_month':
      return [monthBegins(today, -1), plus(monthBegins(today), -1)];
    case 'month':
      return [plus(today, -29), today];
    case 'year':
      return [monthBegins(today, -11), today];
    default:
      return [plus(today, -6), today];
  }
}

const one = <T extends string>(of: readonly T[], wanted: string | null, or: T): T => of.find((o) => o === wanted) ?? or;

/** The period in an address, by the clocks of the centre. */
export function periodOf(
  search: URLSearchParams,
  now: number,
  zone: string,
): Pick<Choice, 'period' | 'first' | 'last'> {
  const period = one(PERIODS, search.get('period'), 'week');
  const [first, last] = daysOf(period, dateOf(now, zone));
  const chosen = (name: string, or: string) =>
    period === 'days' && isDay(search.get(name) ?? '') ? search.get(name)! : or;
  return { period, first: chosen('first', first), last: chosen('last', last) };
}

/** The moments between which a period lies; `until` is exclusive. */
export const momentsOf = ({ first, last }: Pick<Choice, 'first' | 'last'>, zone: string) => ({
  since: begins(first, zone),
  until: begins(plus(last, 1), zone),
});

/** `since` and `until` for the days `first` and `last` of an address, each of which may be missing. */
export function daysAsked(search: URLSearchParams, zone: string): { since?: number; until?: number } {
  const [first, last] = [search.get('first') ?? '', search.get('last') ?? ''];
  return {
    ...(isDay(first) && { since: begins(first, zone) }),
    ...(isDay(last) && { until: begins(plus(last, 1), zone) }),
  };
}

const WITHOUT_AGENT = GROUPS.filter((by) => by !== 'agent');

/**
 * A conversation begins without an agent, a question that an article has solved has only a queue, a repeat contact is
 * counted for a customer, occupancy is a figure of agents, and only bots and their tools have reasons.
 */
const OTHER_GROUPS: Partial<Record<Metric, Shown[]>> = {
  overview: [],
  volume: WITHOUT_AGENT,
  repeat_contacts: ['hours', 'inbox', 'queue'],
  overflow_out: WITHOUT_AGENT,
  overflow_in: WITHOUT_AGENT,
  deflected: ['hours', 'queue'],
  bot_resolved: ['reason', ...GROUPS],
  bot_handovers: ['reason', ...GROUPS],
  tool_calls: ['tool', 'reason', ...GROUPS],
  tool_failures: ['tool', ...GROUPS],
  tool_rejections: ['tool', 'reason', ...GROUPS],
  tool_cancellations: ['tool', 'reason', ...GROUPS],
  occupancy: ['hours', 'queue', 'agent'],
};

/** What a figure can be shown by. */
export function shownOf(metric: Metric): Shown[] {
  const groups = OTHER_GROUPS[metric] ?? GROUPS;
  return [
    ...INTERVALS,
    ...groups.flatMap((by): Shown[] => (by === 'agent' && filtersByAgent(metric) ? ['team', by] : [by])),
  ];
}

export const ofTools = (metric: Metric): boolean => metric.startsWith('tool_');

export const ofBots = (metric: Metric): boolean => metric.startsWith('bot_') || ofTools(metric);

/** The figures of rules and bots have these in the place of the agent, so no agent has any. */
export const filtersByAgent = (metric: Metric): boolean =>
  metric !== 'rule_runs' && !ofBots(metric) && (OTHER_GROUPS[metric] ?? GROUPS).includes('agent');

/** Solved questions and the time of agents belong to no inbox. */
export const filtersByInbox = (metric: Metric): boolean => !['deflected', 'occupancy', 'states'].includes(metric);

export const filtersByAttribute = (metric: Metric): boolean => filtersByInbox(metric) && metric !== 'repeat_contacts';

export const filtersByTeam = (metric: Metric): boolean => metric === 'overview' || filtersByAgent(metric);

/** Returns the figure of an address. One that has only a grouping shows the volume. */
export const metricOf = (search: URLSearchParams): Metric =>
  one(METRICS, search.get('figure'), search.has('by') ? 'volume' : 'overview');

export function choiceOf(search: URLSearchParams, now: number, zone: string): Choice {
  const metric = metricOf(search);
  const days = periodOf(search, now, zone);
  const { period } = days;
  const long = period === 'year' || Date.parse(days.last) - Date.parse(days.first) > 366 * DAY;
  const usual = period === 'today' || period === 'yesterday' ? 'hour' : long ? 'month' : 'day';
  const attribute = search.get('attribute') ?? '';
  const groupings = shownOf(metric).filter((by) => by !== 'attribute' || attribute);
  const by = one(groupings, search.get('by'), ofTools(metric) ? 'tool' : usual);
  const within = (metric === 'service_level' && LIMITS.find((s) => String(s) === search.get('within'))) || 0;
  const short = shortOf(metric).find((s) => String(s) === search.get('short')) ?? 0;
  const business = TIMED.includes(metric) && search.get('hours') === 'business';
  return {
    metric,
    ...days,
    by,
    attribute: by === 'attribute' ? attribute : '',
    where: filtersByAttribute(metric) ? (search.get('where') ?? '') : '',
    within,
    short,
    business,
    inbox: filtersByInbox(metric) ? (search.get('inbox') ?? '') : '',
    queue: search.get('queue') ?? '',
    team: filtersByTeam(metric) ? (search.get('team') ?? '') : '',
    agent: filtersByAgent(metric) ? (search.get('agent') ?? '') : '',
  };
}

/**
 * Reads the filter by an attribute: `reason:Delivery`, or `reason:` for conversations without a value. With only
 * `reason`, no value has been chosen yet, and all conversations count.
 */
export function whereOf({ where }: Pick<Choice, 'where'>): { key: string; value?: string } {
  const colon = where.indexOf(':');
  return colon < 0 ? { key: where } : { key: where.slice(0, colon), value: where.slice(colon + 1) };
}

/** The time and the filters that all requests for a choice have. */
export function scopeOf(choice: Choice, zone: string): Omit<Query, 'metric'> {
  const { inbox, queue, team } = choice;
  const { key, value } = whereOf(choice);
  return {
    ...momentsOf(choice, zone),
    ...(inbox && { inbox }),
    ...(queue && { queue }),
    ...(team && { team }),
    ...(value !== undefined && { attributes: { [key]: [value] } }),
  };
}

export function queryOf(choice: Choice, zone: string): Query {
  const { metric, by, attribute, agent, within, short, business } = choice;
  const shown = metric === 'states' ? {} : isInterval(by) ? { interval: by } : { by: by === 'hours' ? 'hour' : by };
  const options = {
    ...(within > 0 && { within_ms: within * 1000 }),
    ...(short > 0 && { short_ms: short * 1000 }),
    ...(business && { business_hours: true }),
  };
  return {
    metric,
    ...shown,
    ...(attribute && { attribute }),
    ...scopeOf(choice, zone),
    ...(agent && { agent }),
    ...options,
  };
}

/** The address of one metric with the same period and filters. */
export function addressOf(choice: Choice, figure: Metric, more: Record<string, string> = {}): string {
  const { period, first, last, inbox, queue, team, agent, where } = choice;
  const days = period === 'days' && { first, last };
  const all = Object.entries({ figure, period, ...days, inbox, queue, team, agent, where, ...more });
  return `/reports?${new URLSearchParams(all.filter(([, value]) => value))}`;
}

/** The name of a CSV file, with the filters and the period of its report. */
export function fileName(subject: string, choice: Choice, known: Names): string {
  const { attribute, business, first, last } = choice;
  const filters = [...scopeNames(known, choice), whereOf(choice).value, business ? 'business hours' : ''];
  return csvName([subject, attribute, ...filters], `${first} ${last}`);
}

/** The body of the command `report`. */
export interface Query {
  metric: Metric;
  since: number;
  until: number;
  interval?: string;
  by?: string;
  attribute?: string;
  attributes?: Record<string, string[]>;
  inbox?: string;
  queue?: string;
  team?: string;
  agent?: string;
  within_ms?: number;
  short_ms?: number;
  business_hours?: boolean;
}

/** The query for the same figure of the whole time, in one row. Medians cannot be added up, and a conversation can be in several groups. */
export function wholeOf({ by: _, interval: __, attribute: ___, ...rest }: Query): Query {
  return rest;
}

/** The rows of a table by time, as their numbers: the newest first, and none from before anything happened. */
export function newestFirst(rows: readonly ReportRow[]): number[] {
  const first = rows.findIndex((row) => row.count > 0 || (row.of ?? 0) > 0 || row.incomplete);
  return rows
    .map((_, i) => i)
    .slice(Math.max(0, first))
    .toReversed();
}

/** The body that names the conversations behind a row; next is the row after it. */
export function behind(query: Query, row: ReportRow, next: ReportRow | undefined): object {
  const { interval, ...rest } = query;
  if (!interval && !query.by) return { ...rest, conversations: 50 };
  const of = interval ? { since: row.from, until: next?.from ?? query.until } : { key: row.key ?? '' };
  return { ...rest, ...of, conversations: 50 };
}

/** The list of conversations that is open below a row. */
export interface Opened {
  /** As `rowId` returns it; empty: none is open. */
  row: string;
  /** It has the conversations that missed the target, instead of those that met it. */
  missed: boolean;
  pages: number;
}

export function openedOf(search: URLSearchParams): Opened {
  return {
    row: search.get('open') ?? '',
    missed: search.has('missed'),
    pages: Math.max(1, Math.floor(Number(search.get('pages'))) || 1),
  };
}

/** The parameters of the address without an open list. */
export const CLOSED = { open: '', missed: '', pages: '' } as const;

/** Names a row in the address. Unlike its position, the name stays the same when other rows appear. */
export const rowId = (query: Query, row: ReportRow): string =>
  query.interval ? String(row.from) : query.by ? `of.${row.key ?? ''}` : 'total';

/** The number that a row is drawn by: a count, a share of 1, or a median in ms or messages. Undefined if there is nothing to compare. */
export function heightOf(
  { count, of, median_ms: median = 0, messages }: ReportRow,
  unit: Report['definition']['unit'],
): number | undefined {
  if (unit === 'count') return count;
  if (unit === 'duration') return count ? median : undefined;
  if (unit === 'messages') return messages?.median;
  return of ? count / of : undefined;
}
