import { expect, test } from 'vitest';
import { changeOf, compared, daysBefore, previousOf } from './comparison';
import type { Report } from './report';

const at = Date.parse;
const days = (first: string, last: string) => ({ period: 'days' as const, first, last });

test('a period is compared with as many days before it, and one that is not over with the same part of them', () => {
  expect(previousOf(days('2026-03-30', '2026-04-05'), at('2026-05-01T00:00Z'), 'Europe/Berlin')).toEqual({
    since: at('2026-03-22T23:00Z'),
    until: at('2026-03-29T22:00Z'),
  });
  expect(previousOf(days('2026-05-05', '2026-05-05'), at('2026-05-05T09:30Z'), 'UTC')).toEqual({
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

test('a previous period that the server would refuse is left out', () => {
  const now = at('2027-01-01');
  expect(previousOf(days('2017-01-01', '2026-12-31'), now, 'UTC')?.until).toBe(at('2017-01-01'));
  expect(previousOf(days('1990-01-01', '2026-12-31'), now, 'UTC')).toBeUndefined();
  expect(previousOf(days('2026-12-31', '2026-12-01'), now, 'UTC')).toBeUndefined();
});

test('shares change by points, other figures by a share, and nothing is compared with nothing', () => {
  expect([changeOf(0.8, 0.75, 'share'), changeOf(30, 40, 'count'), changeOf(3, 0, 'count')]).toEqual([
    5,
    -0.25,
    undefined,
  ]);
  expect(changeOf(0.0354, 0.0376, 'share')).toBe(-0.3); // 3.5 % and 3.8 %
  expect(changeOf(0.5, undefined, 'share')).toBeUndefined();
});

test('a count that has fallen to zero keeps its row, and a duration of nothing does not', () => {
  const rows = (unit: string) => {
    const report = (counts: Record<string, number>) =>
      ({
        definition: { unit },
        rows: Object.entries(counts).map(([key, count]) => ({ from: 0, key, count })),
      }) as Report;
    const both = compared(report({ grown: 5, new: 2 }), report({ gone: 4, grown: 1 }));
    return both.rows.map(({ key, count, before }) => `${key} ${before!.count} to ${count}`);
  };
  expect(rows('count')).toEqual(['grown 1 to 5', 'new 0 to 2', 'gone 4 to 0']);
  expect(rows('duration')).toEqual(['grown 1 to 5', 'new 0 to 2']);
});
