import type { AnswerOf } from '@parley/client';
import { compareNames } from '../format/names';
import { wallTime } from '../format/snooze';
import { sum } from './staffingFigures';

export type Day = AnswerOf<'intraday'>;
export type HalfHour = Day['intervals'][number];
/** The chats of a half hour that count for the service level, and those of them that met it. */
export type Waits = Pick<HalfHour, 'waits' | 'in_time'>;
export type Change = Day['changes'][number];

export const HALF_HOUR_MS = 1_800_000;

export const timeText = (at: number, zone: string): string => wallTime(at, zone).slice(11);

export const spanText = ({ from }: HalfHour, zone: string): string =>
  `${timeText(from, zone)}–${timeText(from + HALF_HOUR_MS, zone)}`;

export const contains = ({ from }: HalfHour, at: number): boolean => from <= at && at < from + HALF_HOUR_MS;

/** The chats of a half hour that missed the service level. */
export const missed = (i: Waits): number => i.waits - i.in_time;

/** Returns the service level as a share, or undefined without chats. */
export function levelOf(intervals: readonly Waits[]): number | undefined {
  const waits = sum(intervals, 'waits');
  return waits > 0 ? sum(intervals, 'in_time') / waits : undefined;
}

/** Returns the mean handle time, or 0 without chats. */
export const handleOf = (intervals: readonly HalfHour[]): number =>
  intervals.reduce((ms, i) => ms + i.handled * i.handle_ms, 0) / (sum(intervals, 'handled') || 1);

/**
 * Returns the half hour in which the most chats missed the service level, if any did. The lowest service level would
 * often be that of a single chat at night. A half hour below the goal is worse than one that met it.
 */
export function worstOf<T extends Waits>(of: { intervals: readonly T[]; goal?: number }): T | undefined {
  const { intervals, goal = 100 } = of;
  const below = intervals.filter((i) => 100 * i.in_time < goal * i.waits);
  return (below.length > 0 ? below : intervals)
    .filter((i) => missed(i) > 0)
    .toSorted((a, b) => missed(b) - missed(a) || a.waits - b.waits)[0];
}

/** Returns the queues of a report of the service level that missed their goal, those with the most missed chats first. */
export function belowGoal(rows: AnswerOf<'report'>['rows']): (Waits & { id: string; name: string; goal: number })[] {
  return rows
    .map(({ key = '', name = '', goal = 0, count, of = 0 }) => ({ id: key, name, goal, waits: of, in_time: count }))
    .filter((queue) => 100 * queue.in_time < queue.goal * queue.waits)
    .sort((a, b) => missed(b) - missed(a) || compareNames(a.name, b.name));
}

/** Returns the whole hours from the first to the last one in which something happened or was expected. */
export function activePart({ intervals, changes }: Pick<Day, 'intervals' | 'changes'>): HalfHour[] {
  const active = (i: HalfHour) =>
    i.arrivals + i.waits + i.handled + i.agents > 0 ||
    (i.expected?.mean ?? 0) >= 0.5 ||
    changes.some(({ at }) => contains(i, at));
  const first = intervals.findIndex(active);
  const last = intervals.findLastIndex(active);
  return first < 0 ? [] : intervals.slice(first - (first % 2), last - (last % 2) + 2);
}

/** Returns the indexes of the half hours that have a forecast, in runs without a gap. */
export function forecastRuns(intervals: readonly Pick<HalfHour, 'expected'>[]): number[][] {
  const runs: number[][] = [];
  for (const [n, { expected }] of intervals.entries()) {
    if (!expected) continue;
    if (!intervals[n - 1]?.expected) runs.push([]);
    runs.at(-1)!.push(n);
  }
  return runs;
}
