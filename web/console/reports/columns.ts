import { clock } from '../format/clock';
import { wallTime } from '../format/snooze';
import { durationText, percent } from '../format/units';
import { number, tag } from '../i18n';
import { UNKNOWN } from '../ui/Placeholders';
import { list, t } from './locales';
import { type Choice, heightOf, isInterval, type Metric, ofBots, type Report, type ReportRow } from './report';
import type { Unit } from './valueText';

/** A column of a report's table and of its CSV file. */
export interface Column {
  id: string;
  heading: string;
  valueOf: (row: ReportRow) => number | undefined;
  format: (value: number) => string;
  /** Its values are milliseconds, which the file has as seconds. */
  duration?: boolean;
}

const SLA = { count: 'targetMet', missed: 'targetMissed' };
const RATINGS = { count: 'good', missed: 'notGood' };

/** The metrics with a target. Their tables also count the conversations that missed it, and name both columns so. */
export const TARGETS: Partial<Record<Metric, { count: string; missed: string }>> = {
  service_level: { count: 'inTime', missed: 'notInTime' },
  satisfaction: RATINGS,
  bot_satisfaction: RATINGS,
  sla_attainment: SLA,
  first_reply_target: SLA,
  next_reply_target: SLA,
  resolution_target: SLA,
};

const hours = (ms = 0) => Math.round(ms / 36_000) / 100;

export function columnsOf({ metric, by }: Pick<Choice, 'metric' | 'by'>, unit: Unit): Column[] {
  const names = list('columnNames');
  const column = (id: string, valueOf: Column['valueOf'], format: Column['format'] = number, name = id): Column => ({
    id,
    heading: names[name]!,
    valueOf,
    format,
  });
  const target = TARGETS[metric];
  const counted = column('count', (row) => row.count, number, target?.count);
  if (unit === 'count') return [counted];
  if (unit !== 'share') {
    const statistics = (['median', 'mean', 'p90', 'longest'] as const).map((id) =>
      unit === 'messages'
        ? column(
            id,
            (row) => row.messages?.[id],
            (n) => number(n, { maximumFractionDigits: 1 }),
          )
        : { ...column(id, (row) => (row.count ? (row[`${id}_ms`] ?? 0) : undefined), clock), duration: true },
    );
    return [...statistics, counted];
  }
  const share = column(
    'share',
    (row) => heightOf(row, unit),
    (n) => percent(n, 1),
  );
  if (metric === 'occupancy') {
    const format = (n: number) => number(n, { minimumFractionDigits: 1, maximumFractionDigits: 1 });
    return [
      share,
      column('busyHours', (row) => hours(row.count), format),
      column('workHours', (row) => hours(row.of), format),
    ];
  }
  const all = [
    share,
    counted,
    ...(target ? [column('missed', (row) => (row.of ?? 0) - row.count, number, target.missed)] : []),
    column('of', (row) => row.of ?? 0),
  ];
  if (metric !== 'service_level') return all;
  if (by === 'queue') all.push(column('goal', (row) => row.goal && row.goal / 100, percent));
  return [...all, { ...column('threshold', (row) => row.within_ms, durationText), duration: true }];
}

export function cellText(column: Column, row: ReportRow): string {
  const value = column.valueOf(row);
  return value === undefined ? UNKNOWN : column.format(value);
}

export const groupNames = ({ metric }: Pick<Choice, 'metric'>): Record<string, string> =>
  metric === 'rule_runs' || ofBots(metric)
    ? { ...list('groupNames'), agent: t(ofBots(metric) ? 'byBot' : 'byRule') }
    : list('groupNames');

const DAY = { day: 'numeric', month: 'short' } as const;
const TIME = { hour: '2-digit', minute: '2-digit' } as const;

/** For each interval the format of a row's name, and of its label on an axis. */
const FORMATS: Record<string, [name: Intl.DateTimeFormatOptions, label: Intl.DateTimeFormatOptions]> = {
  '15m': [
    { weekday: 'short', ...DAY, ...TIME },
    { weekday: 'short', ...TIME },
  ],
  hour: [
    { weekday: 'short', ...DAY, ...TIME },
    { weekday: 'short', ...TIME },
  ],
  day: [{ weekday: 'short', ...DAY, year: 'numeric' }, DAY],
  week: [{ ...DAY, year: 'numeric' }, DAY],
  month: [{ month: 'long', year: 'numeric' }, { month: 'short' }],
};

/** Returns a function that names a row: by its interval on the clocks of the centre, or by its group. */
export function namer(by: Choice['by'], zone: string, form: 'name' | 'label' = 'name'): (row: ReportRow) => string {
  if (isInterval(by)) {
    const format = new Intl.DateTimeFormat(tag(), { timeZone: zone, ...FORMATS[by]![form === 'name' ? 0 : 1] });
    return (row) => format.format(row.from);
  }
  const words: Partial<Record<string, Record<string, string>>> = {
    reason: list('reasonNames'),
    style: list('styleNames'),
    channel: list('channelsOfReport'),
    priority: list('prioritiesOfReport'),
  };
  return ({ key, name }) => {
    if (!key) return t('noGroup');
    if (by === 'hours') return `${key}:00`;
    return name || words[by]?.[key] || (by === 'policy' ? t('deletedPolicy') : by === 'topic' ? key : t('noGroup'));
  };
}

/**
 * Returns the lines of a report's CSV file. Times are those of the centre, and durations are in seconds. The last
 * column of intervals is 1 for one that is not over.
 */
export function csvLines({ definition: { unit, zone }, rows }: Report, choice: Choice): (string | number)[][] {
  const timed = isInterval(choice.by);
  const columns = columnsOf(choice, unit);
  const nameOf = timed ? (row: ReportRow) => wallTime(row.from, zone).replace('T', ' ') : namer(choice.by, zone);
  const cell = ({ valueOf, duration }: Column, row: ReportRow) => {
    const value = valueOf(row);
    return value === undefined ? '' : duration ? Math.floor(value / 1000) : Number(value.toFixed(4));
  };
  return [
    [
      groupNames(choice)[choice.by]!,
      ...columns.map((c) => c.heading + (c.duration ? ' (s)' : '')),
      ...(timed ? [t('notOver')] : []),
    ],
    ...rows.map((row) => [
      nameOf(row),
      ...columns.map((c) => cell(c, row)),
      ...(timed ? [row.incomplete ? 1 : 0] : []),
    ]),
  ];
}
