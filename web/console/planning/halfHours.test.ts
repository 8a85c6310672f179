import { expect, test } from 'vitest';
import {
  activePart,
  belowGoal,
  type Change,
  forecastRuns,
  HALF_HOUR_MS,
  type HalfHour,
  handleOf,
  worstOf,
} from './halfHours';

const EMPTY = { arrivals: 0, agents: 0, handled: 0, handle_ms: 0, waits: 0, in_time: 0 };
const day = (...all: Partial<HalfHour>[]): HalfHour[] =>
  all.map((i, n) => ({ ...EMPTY, from: n * HALF_HOUR_MS, ...i }));

test('the worst half hour has the most missed chats among those below the goal', () => {
  const intervals = day({ waits: 1 }, { waits: 20, in_time: 10 }, { waits: 200, in_time: 180 });
  expect(worstOf({ intervals, goal: 80 })).toBe(intervals[1]);
  expect(worstOf({ intervals })).toBe(intervals[2]);
  expect(worstOf({ intervals: day({}, { waits: 5, in_time: 5 }), goal: 80 })).toBeUndefined();
});

test('the handle time of a day is weighted by chats', () => {
  expect(handleOf(day({ handled: 3, handle_ms: 100 }, { handled: 1, handle_ms: 500 }, {}))).toBe(200);
  expect(handleOf(day({}))).toBe(0);
});

test('the chart has the whole hours with chats, agents or changes', () => {
  const intervals = day({}, {}, {}, { arrivals: 1 }, {}, {}, {}, {});
  expect(activePart({ intervals, changes: [] })).toEqual(intervals.slice(2, 4));
  expect(activePart({ intervals, changes: [{ at: 4 * HALF_HOUR_MS } as Change] })).toEqual(intervals.slice(2, 6));
  expect(activePart({ intervals: day({}, {}), changes: [] })).toEqual([]);
});

test('a queue is measured by its own goal, and that with the most missed chats comes first', () => {
  const row = (name: string, count: number, of: number, goal: number) => ({ from: 0, name, count, of, goal });
  const rows = [row('few', 0, 2, 80), row('met', 80, 100, 80), row('strict', 85, 100, 90), row('empty', 0, 0, 80)];
  expect(belowGoal(rows).map(({ name }) => name)).toEqual(['strict', 'few']);
});

test('the forecast is not drawn across times without a history', () => {
  const known = { expected: { mean: 0, low: 0, high: 0 } };
  expect(forecastRuns([known, {}, {}, known, known, {}])).toEqual([[0], [3, 4]]);
});
