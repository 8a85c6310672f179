import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import type { Me } from '../session/me';
import { groups, heldByOther } from './groups';

const MIN = 60_000;
const me = { done: [{ conv: 'c1', at: 10 * MIN }] } as Me;
const done = (row: Partial<Row>) =>
  groups([{ conv: 'c1', queue: { id: 'q', name: 'Sales' }, ...row } as Row], 'me', me, 0).some(
    (g) => g.name === 'done',
  );

test.each<[string, Partial<Row>, boolean]>([
  ['resolved while the agent had it', { status: 'resolved', ended_at: 10 * MIN }, true],
  ['deleted', { status: 'closed', ended_at: 10 * MIN, deleted_at: 11 * MIN }, false],
  ['closed later', { status: 'closed', ended_at: 10 * MIN }, true],
  ['given back, and ended by the customer in the queue', { status: 'closed', ended_at: 12 * MIN }, false],
  [
    'given back, and resolved by a colleague',
    { status: 'open', owner: { id: 'other', name: 'Jonas' }, resolve_at: 13 * MIN },
    false,
  ],
  [
    'resolved a moment ago, which can be undone',
    { status: 'open', owner: { id: 'me', name: 'Marta' }, resolve_at: 13 * MIN },
    true,
  ],
])('done today: %s', (_, row, want) => expect(done(row)).toBe(want));

test('a conversation whose snooze has ended needs the agent', () => {
  const row = { conv: 'c2', status: 'open', owner: { id: 'me', name: 'Marta' } } as Row;
  const names = [row, { ...row, snooze_ended_at: MIN }].map((r) => groups([r], 'me', me)[0]?.name);
  expect(names).toEqual(['customer', 'reply']);
});

test('chats need a reply before tickets, and of each the longest wait', () => {
  const rows = (['ticket', 'live', 'ticket', 'live'] as const).map(
    (kind, i) => ({ conv: `c${i}`, kind, status: 'open', owner: { id: 'me' }, unanswered_since: i * MIN }) as Row,
  );
  expect(groups(rows.toReversed(), 'me', me)[0]?.rows.map((r) => r.conv)).toEqual(['c1', 'c3', 'c0', 'c2']);
});

test('only its agent and supervisors reopen a conversation', () => {
  const row = { status: 'resolved', owner: { id: 'marta', name: 'Marta' } } as Row;
  expect(heldByOther(row, { id: 'jonas', role: 'agent' })).toBe(true);
  expect(heldByOther(row, { id: 'marta', role: 'agent' })).toBe(false);
  expect(heldByOther(row, { id: 'ines', role: 'supervisor' })).toBe(false);
});
