import { expect, test } from 'vitest';
import { choiceOf, queryOf } from '../reports/report';
import { replayedTime } from './replayPeriod';

const zone = 'Europe/Berlin';
const now = Date.parse('2026-03-31T09:30+02:00');

test.each([
  ['week', '2026-03-25T00:00+01:00'],
  ['month', '2026-03-02T00:00+01:00'],
] as const)('the last %s begins in a replay as in a report', (period, begin) => {
  const report = queryOf(choiceOf(new URLSearchParams({ figure: 'volume', period }), now, zone), zone);
  expect(report.since).toBe(Date.parse(begin));
  expect(replayedTime(period, now, zone)).toEqual({ since: report.since, until: now });
});

test('the last 24 hours end now', () => {
  expect(replayedTime('day', now, zone)).toEqual({ since: now - 86_400_000, until: now });
});

test('chosen days include the last one', () => {
  expect(replayedTime({ first: '2026-01-05', last: '2026-01-09' }, now, zone)).toEqual({
    since: Date.parse('2026-01-05T00:00+01:00'),
    until: Date.parse('2026-01-10T00:00+01:00'),
  });
});
