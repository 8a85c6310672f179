import { expect, test } from 'vitest';
import { choiceOf, fileName } from '../reports/report';
import type { Source } from './conversationTables';
import { exportName } from './exportName';
import { csvName, type Names } from './fileName';

const ZONE = 'Europe/Berlin';
const now = Date.parse('2027-01-06T13:05Z');
const week = { since: Date.parse('2026-12-27T23:00Z'), until: Date.parse('2027-01-03T23:00Z') };
const known = {
  centre: { queues: [{ id: 'q', name: 'Sales' }], agents: [{ id: 'a', name: 'Marta' }] },
  properties: { teams: [{ id: 't', name: 'North' }] },
} as unknown as Names;

test.each<[Source, string]>([
  [{ list: { ...week, queue: 'q', team: 't' } }, 'conversations Sales North 2026-12-28 2027-01-03.csv'],
  [{ list: { since: week.since, owner: 'a' } }, 'conversations Marta 2026-12-28 2027-01-06.csv'],
  [{ list: { queue: 'q' } }, 'conversations Sales 2027-01-06 1405.csv'],
  [{ list: { ...week, queue: 'unknown' } }, 'conversations 2026-12-28 2027-01-03.csv'],
  [{ search: 'anna@example.org' }, 'conversations 2027-01-06 1405.csv'],
  [
    { report: { metric: 'volume', ...week, by: 'queue', key: 'q' }, total: 1 },
    'conversations Sales 2026-12-28 2027-01-03.csv',
  ],
])('the export of %j is %s', (source, want) => {
  expect(exportName(source, known, now, ZONE)).toBe(want);
});

test('the file of a report names its filters', () => {
  const choice = choiceOf(new URLSearchParams('period=last_week&queue=q&where=reason:Delivery'), now, ZONE);
  expect(fileName('agents', choice, known)).toBe('agents Sales Delivery 2026-12-28 2027-01-03.csv');
});

test('a long name keeps its period, and fits into the audit log', () => {
  const name = csvName(Array(7).fill('😀'.repeat(120)), '2026-12-28 2027-01-03');
  expect([...name].length).toBeLessThanOrEqual(200);
  expect(name).toMatch(/😀 2026-12-28 2027-01-03\.csv$/u);
});
