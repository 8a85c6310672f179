import { expect, test } from 'vitest';
import { daysOf, lasted, spansOf } from './states';

const ana = {
  id: 'a',
  name: 'Ana',
  states: [
    { from: 10, state: 'accepting' as const },
    { from: 40, state: 'break' as const, reason: 'Lunch' },
    { from: 60, state: 'break' as const, reason: 'Coffee' },
    { from: 70, state: 'accepting' as const },
  ],
};

test('a state that began before a day, or goes on after it, counts with its part of the day', () => {
  const spans = spansOf(ana, 20, 80);
  expect(spans.map((s) => [s.from, s.until])).toEqual([
    [20, 40],
    [40, 60],
    [60, 70],
    [70, 80],
  ]);
  expect(lasted(spans, 'accepting')).toEqual({ ms: 30, reasons: [] });
  expect(lasted(spans, 'break')).toEqual({
    ms: 30,
    reasons: [
      ['Lunch', 20],
      ['Coffee', 10],
    ],
  });
  expect(spansOf(ana, 0, 5)).toEqual([]);
});

test('a day is as long as the clocks of the centre make it', () => {
  const days = daysOf('2026-10-24', '2026-10-25', 'Europe/Berlin');
  expect(days.map(({ day, from, until }) => [day, (until - from) / 3_600_000])).toEqual([
    ['2026-10-25', 25],
    ['2026-10-24', 24],
  ]);
});
