import { expect, test } from 'vitest';
import { copyName, copyOf, withHoursOf } from './copies';

test('a copy has the settings and a free name, but neither the id nor the archive', () => {
  const queue = { id: 'q', name: 'Sales', pool: 'p', offer_ms: 45_000, archived: true };
  expect(copyOf('queue', queue, [queue, { name: 'sales (copy)' }])).toEqual({
    name: 'Sales (copy) 2',
    pool: 'p',
    offer_ms: 45_000,
  });
  expect([...copyName('😀'.repeat(100), [], 100)].length).toBeLessThanOrEqual(100);
});

test('copied hours replace the week, and copied holidays are added', () => {
  const [eve, day, local] = [{ date: '2026-12-24' }, { date: '2026-12-25' }, { date: '2026-11-11' }];
  const source = { zone: 'Europe/Berlin', week: { mon: ['09:00-17:00'] }, holidays: [eve, day] };
  const target = {
    zone: 'Europe/Warsaw',
    week: { sat: ['10:00-14:00'] },
    holidays: [local, { ...eve, hours: ['09:00-12:00'] }],
  };
  expect(withHoursOf(source, target, { week: true, holidays: false })).toEqual({
    ...source,
    holidays: target.holidays,
  });
  expect(withHoursOf(source, target, { week: false, holidays: true })).toEqual({
    ...target,
    holidays: [local, eve, day],
  });
  expect(withHoursOf({ holidays: [eve] }, { week: target.week }, { week: true, holidays: false })).toEqual({});
});
