import type { AnswerOf } from '@parley/client';
import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import { list } from './locales';
import { WARNING_KINDS, warningsByQueue, warningsOf } from './staffingWarnings';

await loadNamespace('planning');

type Forecast = AnswerOf<'staffing'>;

const halfHours = (n: number, arrivals: number, agents: number) =>
  Array.from({ length: n }, () => ({
    from: 0,
    arrivals,
    arrivals_low: 0,
    arrivals_high: 0,
    agents,
    scheduled: agents,
  }));
const backtest = { weeks: 3, interval_error: 0.19, day_error: 0.07, in_range: 0.8 };
const sound: Forecast = {
  zone: 'UTC',
  service_level: 0.8,
  within_ms: 20_000,
  history_days: 28,
  history_since: 0,
  history_until: 0,
  handle_ms: 240_000,
  concurrency: 4,
  past_concurrency: 2.5,
  backtest,
  intervals: [...halfHours(130, 30, 2), ...halfHours(206, 0, 0)],
};

test.each<[string, Partial<Forecast>, string[]]>([
  ['a sound plan', {}, []],
  ['calls that are planned as four chats at once', { past_concurrency: 1 }, ['up to 4 chats at once']],
  ['calls that are planned as such', { past_concurrency: 1, concurrency: 1 }, []],
  ['a quiet queue', { past_concurrency: 1, intervals: halfHours(336, 1, 1) }, []],
  ['staffed nights', { intervals: [...halfHours(130, 30, 2), ...halfHours(206, 0, 1)] }, ['103 open hours']],
  ['a quiet last week', { recent_factor: 0.83 }, ['usual volume by -17%']],
  ['an erratic history', { backtest: { ...backtest, day_error: 0.93 } }, ['off by 93%']],
])('the warnings of %s', (_, part, want) => {
  const texts = warningsOf({ ...sound, ...part }, 0).map(({ text }) => text);
  expect(texts).toEqual(want.map((text) => expect.stringContaining(text)));
});

test('a total warns of its queues, and of those that it leaves out', () => {
  const forecasts = new Map([
    ['sound', sound],
    ['short', { ...sound, backtest: undefined }],
  ]);
  const warnings = warningsByQueue(['sound', 'short', 'new'], forecasts, 0);
  expect([...warnings.values()].map((all) => all.map(({ kind }) => kind))).toEqual([[], ['short'], ['missing']]);
  expect(Object.keys(list('staffingWarningKinds'))).toEqual(WARNING_KINDS);
});
