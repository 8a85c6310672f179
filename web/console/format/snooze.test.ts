import { expect, test } from 'vitest';
import { mornings, wallTime } from './snooze';

const shown = (at: string, zone: string) =>
  Object.values(mornings(Date.parse(at), zone)).map((ms) => new Date(ms).toISOString().slice(0, 16));

test('the days of a snooze are those of the centre', () => {
  expect(shown('2026-12-17T10:00Z', 'Europe/Berlin')).toEqual(['2026-12-18T08:00', '2026-12-21T08:00']);
  expect(shown('2026-10-31T16:00Z', 'America/Los_Angeles')).toEqual(['2026-11-01T17:00', '2026-11-02T17:00']); // the clocks are set back
  expect(shown('2026-12-17T16:00Z', 'Asia/Tokyo')).toEqual(['2026-12-19T00:00', '2026-12-21T00:00']);
  expect(shown('2026-12-20T10:00Z', 'UTC')).toEqual(['2026-12-21T09:00', '2026-12-21T09:00']);
  expect(shown('2026-12-21T10:00Z', 'UTC')).toEqual(['2026-12-22T09:00', '2026-12-28T09:00']);
});

test('a field for a time begins now, on the clocks of the centre', () => {
  expect(wallTime(Date.parse('2026-12-20T23:05Z'), 'Europe/Berlin')).toBe('2026-12-21T00:05');
});
