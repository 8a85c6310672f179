import { expect, test } from 'vitest';
import type { Forecast } from './forecastCache';
import { withShrinkage } from './shrinkage';
import { datesOf, peaksOf, totalOf } from './staffingTotal';

const HALF_HOUR = 1_800_000;
/** 23:00 in Berlin. */
const FROM = Date.parse('2027-01-06T22:00Z');

const forecast = (handle_ms: number, scheduled: number[], more: Partial<Forecast> = {}) =>
  ({
    zone: 'Europe/Berlin',
    handle_ms,
    intervals: scheduled.map((n, i) => ({ from: FROM + i * HALF_HOUR, arrivals: n, agents: 1, scheduled: n })),
    ...more,
  }) as Forecast;

test('the peak of a total is that of its busiest half hour, and not the sum of the peaks', () => {
  const total = totalOf([forecast(1, [5, 1, 2]), forecast(1, [1, 4, 0.5])]);
  expect([...peaksOf(total, datesOf(total))]).toEqual([
    ['2027-01-06', 6],
    ['2027-01-07', 3],
  ]);
});

test('fractions that add up to a whole agent need no further one', () => {
  const total = totalOf([0.1, 2.7, 0.2].map((n) => forecast(1, [n])));
  expect([...peaksOf(total, datesOf(total)).values()]).toEqual([3]);
});

test('the handle time is weighted by chats, and queues without tickets add none', () => {
  const tickets = [{ from: FROM, tickets: 6, hours: 1, scheduled_hours: 2 }];
  const total = totalOf([forecast(100, [3]), forecast(500, [1], { tickets }), forecast(0, [0], { tickets })]);
  expect(total.handle_ms).toBe(200);
  expect(total.tickets).toEqual([{ from: FROM, tickets: 12, hours: 2, scheduled_hours: 4 }]);
  expect(totalOf([forecast(100, [3])]).tickets).toBeUndefined();
});

test('the shrinkage adds to the agents and to the hours for tickets', () => {
  const tickets = [{ from: FROM, tickets: 42, hours: 7, scheduled_hours: 7 }];
  const plan = withShrinkage(forecast(1, [1], { tickets }), 0.3);
  expect([plan.intervals[0]!.scheduled, plan.tickets![0]!.scheduled_hours]).toEqual([1.43, 10]);
});
