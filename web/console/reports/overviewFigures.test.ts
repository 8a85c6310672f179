import { expect, test } from 'vitest';
import { changeOf, COLUMNS, daysBefore, groupsOf, heatDays, heatOf, previousOf } from './overviewFigures';

const at = Date.parse;

test('a period is compared with as many days before it, and one that is not over with the same part of them', () => {
  const week = { period: 'days' as const, first: '2026-03-30', last: '2026-04-05' };
  expect(previousOf(week, at('2026-05-01T00:00Z'), 'Europe/Berlin')).toEqual({
    since: at('2026-03-22T23:00Z'),
    until: at('2026-03-29T22:00Z'),
  });
  expect(
    previousOf({ period: 'today', first: '2026-05-05', last: '2026-05-05' }, at('2026-05-05T09:30Z'), 'UTC'),
  ).toEqual({
    since: at('2026-05-04T00:00Z'),
    until: at('2026-05-04T09:30Z'),
  });
});

test.each([
  ['last_month', '2026-02-01', '2026-02-28', '2026-01-01', '2026-01-31'],
  ['last_month', '2026-03-01', '2026-03-31', '2026-02-01', '2026-02-28'],
  ['this_month', '2026-01-01', '2026-01-10', '2025-12-01', '2025-12-10'],
  ['this_month', '2026-03-01', '2026-03-30', '2026-02-01', '2026-02-28'],
] as const)('%s from %s to %s is compared with the month before', (period, first, last, ...want) =>
  expect(Object.values(daysBefore({ period, first, last }))).toEqual(want),
);

test('shares change by points, other figures by a share, and nothing is compared with nothing', () => {
  expect([changeOf(0.8, 0.75, 'share'), changeOf(30, 40, 'count'), changeOf(3, 0, 'count')]).toEqual([
    5,
    -0.25,
    undefined,
  ]);
  expect(changeOf(0.0354, 0.0376, 'share')).toBe(-0.3); // 3.5 % and 3.8 %
  expect(changeOf(0.5, undefined, 'share')).toBeUndefined();
});

test('the heat map has the mean of each hour of the week, by the clocks of the centre', () => {
  const mondays = [
    { from: at('2026-01-04T23:00Z'), count: 1, of: 2 },
    { from: at('2026-01-11T23:00Z'), count: 5, of: 6 },
  ];
  expect(heatOf(mondays, 'count', 'Europe/Berlin')[0]!.slice(0, 2)).toEqual([3, undefined]);
  expect(heatOf(mondays, 'share', 'UTC')[6]![23]).toBe(0.75);
  expect(heatDays({ first: '2026-01-01', last: '2026-12-31' }).first).toBe('2026-11-27');
});

test('an agent who has only been accepting has a row, and what belongs to no agent has none', () => {
  const handling = [{ from: 0, key: 'a', name: 'Ada', count: 2, median_ms: 9 }];
  const occupancy = [{ from: 0, key: 'b', name: 'Bo', count: 0, of: 5 }];
  expect(groupsOf(COLUMNS.agent, [handling, [], [{ from: 0, count: 1 }], handling, [], occupancy])).toEqual([
    { key: 'a', name: 'Ada', values: [2, undefined, undefined, 9, undefined, undefined] },
    { key: 'b', name: 'Bo', values: [0, undefined, undefined, undefined, undefined, 0] },
  ]);
});
