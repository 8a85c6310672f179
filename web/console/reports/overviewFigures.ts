import { wallTime } from '../format/snooze';
import { type Choice, heightOf, type Metric, momentsOf, monthBegins, plus, type ReportRow } from './report';
import type { Unit } from './valueText';

export interface MainFigure {
  metric: Metric;
  unit: Unit;
  /** 1: more is better; -1: less is better; 0: neither. */
  better: -1 | 0 | 1;
}

export const MAIN: readonly MainFigure[] = [
  { metric: 'volume', unit: 'count', better: 0 },
  { metric: 'service_level', unit: 'share', better: 1 },
  { metric: 'sla_attainment', unit: 'share', better: 1 },
  { metric: 'waiting', unit: 'duration', better: -1 },
  { metric: 'abandoned', unit: 'share', better: -1 },
  { metric: 'first_response', unit: 'duration', better: -1 },
  { metric: 'handling', unit: 'duration', better: 0 },
  { metric: 'satisfaction', unit: 'share', better: 1 },
  { metric: 'occupancy', unit: 'share', better: 0 },
];

const main = (...metrics: Metric[]) => MAIN.filter((f) => metrics.includes(f.metric));

/** The main figures of agents and teams. The others are about customers who have no agent yet. */
export const OF_AGENTS = main('sla_attainment', 'first_response', 'handling', 'satisfaction', 'occupancy');

const OF_QUEUES = main('volume', 'service_level', 'sla_attainment', 'waiting', 'abandoned', 'handling', 'satisfaction');

/** The columns of the tables. The first one of agents counts the times that `handling` has measured. */
export const COLUMNS = {
  inbox: OF_QUEUES,
  queue: OF_QUEUES,
  agent: [{ metric: 'handling', unit: 'count', better: 0 }, ...OF_AGENTS],
} satisfies Record<string, MainFigure[]>;

/** The figures that the heat map can show. */
export const HEAT = main('volume', 'abandoned', 'occupancy');

type Days = Pick<Choice, 'first' | 'last'>;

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

/** Returns the time with which a period is compared. It is only as long as the part of the period that has passed. */
export function previousOf(days: Period, now: number, zone: string): { since: number; until: number } {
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

/** A report has at most 1,000 hours, so the heat map of a longer period shows its end. */
const HEAT_DAYS = 35;

export const heatDays = ({ first, last }: Days): Days => ({
  first: [first, plus(last, 1 - HEAT_DAYS)].toSorted()[1]!,
  last,
});

/**
 * Adds up the rows of hours by day of the week, from Monday on, and hour of the day. A count is the mean of these hours.
 * A cell without anything to count is undefined.
 */
export function heatOf(rows: readonly ReportRow[], unit: Unit, zone: string): (number | undefined)[][] {
  const cells = Array.from({ length: 7 }, () => Array.from({ length: 24 }, () => ({ from: 0, count: 0, of: 0 })));
  for (const row of rows) {
    const wall = new Date(`${wallTime(row.from, zone)}Z`);
    const cell = cells[(wall.getUTCDay() + 6) % 7]![wall.getUTCHours()]!;
    cell.count += row.count;
    cell.of += unit === 'count' ? 1 : (row.of ?? 0);
  }
  return cells.map((day) => day.map((cell) => heightOf(cell, 'share')));
}

export interface Group {
  key: string;
  name: string;
  values: (number | undefined)[];
}

/** Joins the rows of one report for each column. The group with the highest first value comes first. */
export function groupsOf(columns: readonly MainFigure[], reports: readonly (readonly ReportRow[])[]): Group[] {
  const groups = new Map<string, Group>();
  columns.forEach(({ unit }, i) => {
    for (const row of reports[i]!) {
      if (!row.key) continue;
      const values = columns.map((c) => (c.unit === 'count' ? 0 : undefined));
      if (!groups.has(row.key)) groups.set(row.key, { key: row.key, name: row.name ?? '', values });
      groups.get(row.key)!.values[i] = heightOf(row, unit);
    }
  });
  return [...groups.values()].toSorted((a, b) => b.values[0]! - a.values[0]! || a.name.localeCompare(b.name));
}
