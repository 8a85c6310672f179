import { expect, test } from 'vitest';
import { ends, knownZone, spanOf, stateAt, WORKDAYS } from './hours';

const night = ['22:00-06:00'];

test.each([
  ['open', { week: WORKDAYS }, '2026-12-21T10:00', { open: true, until: '2026-12-21T17:00' }],
  ['closing time', { week: WORKDAYS }, '2026-12-21T17:00', { open: false, until: '2026-12-22T09:00' }],
  ['over the weekend', { week: WORKDAYS }, '2026-12-18T18:00', { open: false, until: '2026-12-21T09:00' }],
  [
    'a holiday',
    { week: WORKDAYS, holidays: [{ date: '2026-12-24', hours: ['09:00-12:00'] }, { date: '2026-12-25' }] },
    '2026-12-24T12:30',
    { open: false, until: '2026-12-28T09:00' },
  ],
  ['after midnight', { week: { mon: night } }, '2026-12-22T05:00', { open: true, until: '2026-12-22T06:00' }],
  [
    'times that meet',
    { week: { mon: ['09:00-12:00', '12:00-15:00'] } },
    '2026-12-21T10:00',
    { open: true, until: '2026-12-21T15:00' },
  ],
  ['always', {}, '2026-12-21T10:00', { open: true }],
  [
    'always but on a day',
    { holidays: [{ date: '2027-06-01' }] },
    '2026-12-21T10:00',
    { open: true, until: '2027-06-01T00:00' },
  ],
  ['never', { week: {} }, '2026-12-21T10:00', { open: false }],
  ['a time without an end', { week: { mon: ['09:00-'] } }, '2026-12-21T10:00', { open: false }],
])('%s', (_, hours, now, want) => {
  expect(stateAt(hours, now)).toEqual(want);
});

test('a field for a time shows the end of the day as 00:00', () => {
  expect(ends('18:00-24:00')).toEqual(['18:00', '00:00']);
  expect(spanOf('00:00', '00:00')).toBe('00:00-24:00');
});

test('zones', () => {
  expect([knownZone('Europe/Berlin'), knownZone('Mars/Base')]).toEqual([true, false]);
});
