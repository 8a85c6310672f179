import { wallTime } from '../format/snooze';
import { percent } from '../format/units';
import { number, tag } from '../i18n';
import type { Attribute } from '../settings/model/config';
import { UNKNOWN } from '../ui/Placeholders';
import { valueName } from './attributes';
import { changeOf, type Compared, type ComparedRow } from './comparison';
import { changeText, signed } from './comparisonText';
import { list, t } from './locales';
import { type Choice, heightOf, isInterval, type Metric, ofBots, ofTools, type ReportRow } from './report';
import { elapsed, longestOf, type Unit } from './valueText';

/** A column of a report's table and of its CSV file. */
export interface Column {
  id: string;
  heading: string;
  valueOf: (row: ComparedRow) => number | undefined;
  /** It is not used for durations, whose format is that of the table. */
  format: (value: number) => string;
  /** Its values are milliseconds, which the file has as seconds. */
  duration?: boolean;
  /** It is about the previous period. */
  compares?: boolean;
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

const column = (id: string, valueOf: Column['valueOf'], format: Column['format'] = number, name = id): Column => ({
  id,
  heading: list('columnNames')[name]!,
  valueOf,
  format,
});

/** Returns the columns of a report. If its rows are compared, the previous value and the change follow the first. */
export function columnsOf(choice: Pick<Choice, 'metric' | 'by'>, unit: Unit, rows: readonly ComparedRow[]): Column[] {
  const [main, ...others] = presentColumns(choice, unit);
  return [main!, ...(rows[0]?.before ? comparingColumns(main!, unit) : []), ...others];
}

function comparingColumns(main: Column, unit: Unit): Column[] {
  const before = (row: ComparedRow) => row.before && main.valueOf(row.before);
  const change = (row: ComparedRow) => changeOf(main.valueOf(row), before(row), unit);
  const inPercent = (row: ComparedRow) => {
    const share = change(row);
    return share && Math.round(share * 100);
  };
  return [
    { ...column('previous', before, main.format, `previous_${main.id}`), duration: main.duration },
    ...(unit === 'count' ? [column('difference', (row) => row.count - (before(row) ?? 0), signed)] : []),
    unit === 'share'
      ? column('change', change, signed, 'changePoints')
      : column('change', inPercent, (n) => changeText(n / 100, unit), 'changePercent'),
  ].map((c) => ({ ...c, compares: true }));
}

function presentColumns({ metric, by }: Pick<Choice, 'metric' | 'by'>, unit: Unit): Column[] {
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
        : { ...column(id, (row) => (row.count ? (row[`${id}_ms`] ?? 0) : undefined)), duration: true },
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
  if (metric === 'rating_response')
    return [
      { ...share, heading: list('columnNames')['responseRate']! },
      column('count', (row) => row.count, number, 'answered'),
      column('of', (row) => row.of ?? 0, number, 'asked'),
    ];
  if (metric === 'tool_failures')
    return [
      share,
      column('count', (row) => row.count, number, 'failedCalls'),
      column('of', (row) => row.of ?? 0, number, 'calls'),
    ];
  const all = [
    share,
    counted,
    ...(target ? [column('missed', (row) => (row.of ?? 0) - row.count, number, target.missed)] : []),
    column('of', (row) => row.of ?? 0),
  ];
  if (metric !== 'service_level') return all;
  if (by === 'queue') all.push(column('goal', (row) => row.goal && row.goal / 100, percent));
  return [...all, { ...column('threshold', (row) => row.within_ms), duration: true }];
}

/** Returns the longest duration of a table. */
export const longestIn = (columns: readonly Column[], rows: readonly ComparedRow[]): number =>
  longestOf(columns.flatMap(({ duration, valueOf }) => (duration ? rows.map(valueOf) : [])));

/** `longest` is what `longestIn` returns for the table. */
export function cellText({ valueOf, format, duration }: Column, row: ComparedRow, longest: number): string {
  const value = valueOf(row);
  return value === undefined ? UNKNOWN : duration ? elapsed(value, longest) : format(value);
}

export const groupNames = ({ metric }: Pick<Choice, 'metric'>): Record<string, string> =>
  metric === 'rule_runs' || ofBots(metric)
    ? { ...list('groupNames'), agent: t(ofBots(metric) ? 'byBot' : 'byRule') }
    : list('groupNames');

/** The heading of the column that names the rows. */
export const groupHeading = (choice: Choice, attribute: Attribute | undefined): string =>
  attribute?.name ?? groupNames(choice)[choice.by]!;

const DAY = { day: 'numeric', month: 'short' } as const;
const TIME = { hour: '2-digit', minute: '2-digit' } as const;

/** The format of a row's name, and of its label on an axis. */
type Formats = [name: Intl.DateTimeFormatOptions, label: Intl.DateTimeFormatOptions];

const WITHIN_DAY: Formats = [
  { weekday: 'short', ...DAY, ...TIME },
  { weekday: 'short', ...TIME },
];

const FORMATS: Record<string, Formats> = {
  '15m': WITHIN_DAY,
  '30m': WITHIN_DAY,
  hour: WITHIN_DAY,
  day: [{ weekday: 'short', ...DAY, year: 'numeric' }, DAY],
  week: [{ ...DAY, year: 'numeric' }, DAY],
  month: [
    { month: 'long', year: 'numeric' },
    { month: 'short', year: 'numeric' },
  ],
};

/** Returns a function that names a row: by its interval on the clocks of the centre, or by its group. */
export function namer(
  { metric, by }: Pick<Choice, 'metric' | 'by'>,
  zone: string,
  attribute: Attribute | undefined,
  form: 'name' | 'label' = 'name',
): (row: ReportRow) => string {
  if (by === 'attribute') return ({ key = '' }) => valueName(attribute, key);
  if (by === 'tool') return ({ key }) => key || t('noSuchTool');
  if (isInterval(by)) {
    const format = new Intl.DateTimeFormat(tag(), { timeZone: zone, ...FORMATS[by]![form === 'name' ? 0 : 1] });
    return (row) => format.format(row.from);
  }
  const words: Partial<Record<string, Record<string, string>>> = {
    reason: ofTools(metric) ? { ...list('toolReasonNames'), other: t('otherToolReason') } : list('reasonNames'),
    style: list('styleNames'),
    channel: list('channelsOfReport'),
    priority: list('prioritiesOfReport'),
  };
  return ({ key, name }) => {
    if (!key) return t(by === 'agent' ? 'withoutAgent' : 'noGroup');
    if (by === 'hours') return `${key}:00`;
    return name || words[by]?.[key] || (by === 'policy' ? t('deletedPolicy') : by === 'topic' ? key : t('noGroup'));
  };
}

/** Returns the cell of a CSV file for a value. Durations are in seconds. */
export const csvValue = (value: number | undefined, duration?: boolean): number | '' =>
  value === undefined ? '' : duration ? Math.floor(value / 1000) : Number(value.toFixed(4));

/**
 * Returns the lines of a report's CSV file. Times are those of the centre. The last column of intervals is 1 for one
 * that is not over. The comparison comes last, so that the other columns are where they are in a report by time.
 */
export function csvLines(
  { definition: { unit, zone }, rows }: Compared,
  choice: Choice,
  attribute?: Attribute,
): (string | number)[][] {
  const timed = isInterval(choice.by);
  const columns = columnsOf(choice, unit, rows).toSorted((a, b) => Number(a.compares ?? 0) - Number(b.compares ?? 0));
  const nameOf = timed
    ? (row: ReportRow) => wallTime(row.from, zone).replace('T', ' ')
    : namer(choice, zone, attribute);
  return [
    [
      groupHeading(choice, attribute),
      ...columns.map((c) => c.heading + (c.duration ? ' (s)' : '')),
      ...(timed ? [t('notOver')] : []),
    ],
    ...rows.map((row) => [
      nameOf(row),
      ...columns.map((c) => csvValue(c.valueOf(row), c.duration)),
      ...(timed ? [row.incomplete ? 1 : 0] : []),
    ]),
  ];
}
