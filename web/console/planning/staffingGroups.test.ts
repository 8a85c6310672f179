import { expect, test } from 'vitest';
import type { Forecast } from './forecastCache';
import { groupPlans, queuesToAskTogether, totalWithGroups } from './staffingGroups';

const forecast = (agents: number, more: Partial<Forecast> = {}) =>
  ({ handle_ms: 1, intervals: [{ from: 0, arrivals: 10, agents, scheduled: agents }], ...more }) as Forecast;
const together = (queues: string[], agents: number) => ({
  queues,
  intervals: [{ from: 0, agents, scheduled: agents }],
});

const group = ['new', 'tickets', 'b', 'a'];
const forecasts = new Map([
  ['a', forecast(2, { group })],
  ['b', forecast(3, { group })],
  ['tickets', forecast(0, { group, handle_ms: 0 })],
  ['alone', forecast(1)],
  ['only one with chats', forecast(1, { group: ['only one with chats', 'unused'] })],
]);

test('each group with chats in several queues is asked for once', () => {
  expect(queuesToAskTogether(forecasts)).toEqual(['b']);
});

test('the agents of a group replace those of its queues, and no queue counts twice', () => {
  const answers = [together(['a', 'new'], 9), together(['b', 'a'], 4), together(['a', 'alone'], 9)];
  const total = totalWithGroups(forecasts, groupPlans(forecasts, answers));
  expect(total.intervals).toEqual([{ from: 0, arrivals: 50, agents: 6, scheduled: 6 }]);
});
