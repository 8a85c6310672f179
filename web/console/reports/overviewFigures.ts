import { wallTime } from '../format/snooze';
import type { Days } from './comparison';
import type { Answer } from './load';
import {
  addressOf,
  type Choice,
  filtersByAttribute,
  filtersByInbox,
  heightOf,
  type Metric,
  plus,
  type ReportRow,
  whereOf,
} from './report';
import type { Sort } from './sorting';
import type { Unit } from './valueText';

export interface MainFigure {
  metric: Metric;
  unit: Unit;
  /** 1: more is better; -1: less is better; 0: neither. */
  better: -1 | 0 | 1;
}

const MAIN: readonly MainFigure[] = [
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
const OF_AGENTS = main('sla_attainment', 'first_response', 'handling', 'satisfaction', 'occupancy');

const OF_QUEUES = main('volume', 'service_level', 'sla_attainment', 'waiting', 'abandoned', 'handling', 'satisfaction');

/** The columns of the tables. The first one of agents counts the times that `handling` has measured. */
export const COLUMNS = {
  inbox: OF_QUEUES,
  queue: OF_QUEUES,
  agent: [{ metric: 'handling', unit: 'count', better: 0 }, ...OF_AGENTS],
} satisfies Record<string, MainFigure[]>;

/** The figures that the heat map can show. */
export const HEAT = main('volume', 'abandoned', 'occupancy');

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

/** The number of rows on a page of the overview's tables. */
export const OVERVIEW_PAGE = 15;

export type GroupedBy = keyof typeof COLUMNS;

/** Leaves out the metrics that cannot be filtered by the chosen inbox or attribute. */
const filterable = (figures: readonly MainFigure[], choice: Choice) =>
  figures.filter(
    (f) =>
      (!choice.inbox || filtersByInbox(f.metric)) &&
      (whereOf(choice).value === undefined || filtersByAttribute(f.metric)),
  );

export const mainFigures = (choice: Choice): MainFigure[] => filterable(choice.team ? OF_AGENTS : MAIN, choice);

export function tableColumns(by: GroupedBy, choice: Choice): MainFigure[] {
  const ofAgents = COLUMNS.agent.filter((c) => by !== 'inbox' || filtersByInbox(c.metric));
  return filterable(choice.team ? ofAgents : COLUMNS[by], choice);
}

/** Both counts of conversations are sorted as volume. */
export const columnId = (c: MainFigure): string => (c.unit === 'count' ? 'volume' : c.metric);

/** Returns the metrics that a request names for some columns, each once. */
export const metricsOf = (columns: readonly MainFigure[]): Metric[] => [...new Set(columns.map((c) => c.metric))];

/** Returns the order of a table for a request. Without `sort`, the server sorts by the count of the first metric. */
export const orderOf = ({ column, descending }: Sort) => ({
  ...(column !== 'volume' && { sort: column }),
  ascending: !descending,
});

export interface Group {
  /** It is empty for what belongs to no group. */
  key: string;
  name: string;
  values: (number | undefined)[];
}

/** Returns the groups of an answer in its order, with a value for each column. */
export function groupsOf(columns: readonly MainFigure[], { reports, groups = [] }: Answer): Group[] {
  const rows = new Map(
    reports.map((r) => [r.definition.metric, new Map(r.rows.map((row) => [row.key ?? '', row]))] as const),
  );
  return groups.map(({ key = '', name = '' }) => ({
    key,
    name,
    values: columns.map((c) => heightOf(rows.get(c.metric)?.get(key) ?? { from: 0, count: 0 }, c.unit)),
  }));
}

/** The address of the report behind a cell. That of satisfaction lists the ratings that are not good. */
export const cellAddress = (choice: Choice, metric: Metric, by: GroupedBy, key: string): string =>
  addressOf(choice, metric, { [by]: key, ...(metric === 'satisfaction' && { by, open: `of.${key}`, missed: '1' }) });
