import { type Choice, momentsOf, monthBegins, plus, type Report, type ReportRow } from './report';
import type { Unit } from './valueText';

export type Days = Pick<Choice, 'first' | 'last'>;
type Period = Pick<Choice, 'period' | 'first' | 'last'>;

const DAY = 86_400_000;

/** Returns the days with which a period is compared: as many days before it, or those of the month before. */
export function daysBefore({ period, first, last }: Period): Days {
  const span = (Date.parse(last) - Date.parse(first)) / DAY;
  const eve = plus(first, -1);
  if (period !== 'this_month' && period !== 'last_month') return { first: plus(eve, -span), last: eve };
  const begin = monthBegins(first, -1);
  return { first: begin, last: period === 'last_month' ? eve : [plus(begin, span), eve].toSorted()[0]! };
}

/**
 * Returns the time with which a period is compared. It is only as long as the part of the period that has passed.
 * A period that ends before it begins has none, and neither has one whose previous days would begin before 1970.
 */
export function previousOf(days: Period, now: number, zone: string): { since: number; until: number } | undefined {
  const earliest = 2 * Date.parse(days.first) - Date.parse(days.last) - 2 * DAY;
  if (days.last < days.first || earliest < 0) return undefined;
  const [period, before] = [momentsOf(days, zone), momentsOf(daysBefore(days), zone)];
  if (now >= period.until) return before;
  return { since: before.since, until: Math.min(before.until, before.since + Math.max(1, now - period.since)) };
}

/** The change of a share in percentage points, and of other figures as a share of the earlier value. */
export function changeOf(now: number | undefined, before: number | undefined, unit: Unit): number | undefined {
  if (now === undefined || before === undefined) return undefined;
  if (unit === 'share') return (Math.round(now * 1000) - Math.round(before * 1000)) / 10; // as shown
  const [to, from] = unit === 'duration' ? [Math.floor(now / 1000), Math.floor(before / 1000)] : [now, before]; // as shown
  return from === 0 ? undefined : Math.round((to / from - 1) * 100) / 100;
}

export interface ComparedRow extends ReportRow {
  /** The same group in the previous period. It is undefined if the report is not compared. */
  before?: ReportRow;
}

export interface Compared extends Report {
  rows: ComparedRow[];
}

const NOTHING: ReportRow = { from: 0, count: 0 };

/** Gives each row that of the previous period. A count that has fallen to zero gets a row too. */
export function compared(report: Report, previous: Report | undefined): Compared {
  if (!previous) return report;
  const earlier = new Map(previous.rows.map((row) => [row.key, row]));
  const present = new Set(report.rows.map((row) => row.key));
  const gone = report.definition.unit === 'count' ? previous.rows.filter((row) => !present.has(row.key)) : [];
  const rows = [...report.rows, ...gone.map((row) => ({ ...row, count: 0 }))];
  return {
    ...report,
    partial: report.partial || previous.partial,
    rows: rows.map((row) => ({ ...row, before: earlier.get(row.key) ?? NOTHING })),
  };
}
