import { expect, test } from 'vitest';
import type { Became, ListQuery } from './listTypes';
import { matchesQuery } from './matchesQuery';

const row = {
  conv: 'c',
  number: 4711,
  name: 'Zoë',
  status: 'open',
  queue: { id: 'q', name: 'Sales' },
  owner: { id: 'me', name: 'Marta' },
  last: { text: 'Where is my tent?' },
} as Became;

test.each<[ListQuery, Partial<Became>]>([
  [{ mine: true }, { owner: { id: 'other', name: 'Jonas' } }],
  [{ labels: ['vip'] }, { labels: ['late'] }],
  [{ text: 'zoe tent' }, { last: { text: 'Thank you' } as Became['last'] }],
  [{ text: '#4711' }, { number: 12 }],
  [{}, { deleted_at: 1 }],
  [{ deleted: true }, {}],
  [{ merged: true }, {}],
  [{ sla: 'breached' }, { merged_into: 'target' }],
  [{ attributes: { city: 'Berlin', paid: true } }, { attributes: { city: 'Berlin', paid: false } }],
  [{ priority: 'normal' }, { priority: 'high' }],
  [{ priority: 'high' }, {}],
  [{ attributes: { reason: ['Late'] } }, { attributes: { reason: 'late' } }],
  [{ attributes: { paid: [''] } }, { attributes: { paid: false } }],
  [{ commented: true }, { score: 'bad' }],
  [{ sla: 'overdue' }, { resolve_due: 101 }],
  [{ score: 'bad' }, { score: 'good' }],
  [{ status: 'open' }, { status: 'snoozed' }],
  [{ unassigned: true }, {}],
  [{ unassigned: true }, { owner: undefined, status: 'bot' }],
])('a conversation that left the list %j', (query, change) => {
  expect(matchesQuery(query, { ...row, ...change }, 'me', 100)).toBe(false);
});

test.each<[ListQuery, Partial<Became>]>([
  [{ mine: true }, {}],
  [{ mine: true }, { owner: { id: 'other', name: 'Jonas' }, participants: [{ id: 'me', name: 'Marta' }] }],
  [
    { mine: true, ended: true },
    { owner: undefined, ended_at: 1 },
  ],
  [{ labels: ['vip'] }, { labels: ['late', 'vip'] }],
  [{ priority: 'normal', sla: 'breached' }, {}],
  [{ sla: 'overdue' }, { reply_due: 100, resolve_due: 200 }],
  [{ text: ' Zoe  TENT ' }, {}],
  [{ deleted: true }, { deleted_at: 1 }],
  [{ attributes: { reason: ['Late', ''], paid: ['false'] } }, { attributes: { paid: false } }],
  [{ attributes: { city: 'berlin', paid: true } }, { attributes: { city: 'Berlin', paid: true } }],
  [{ since: 1, until: 2, style: 'messaging', contact: 'ctc_1', column: 'idle' }, {}],
])('a conversation that is only further down in the list %j', (query, change) => {
  expect(matchesQuery(query, { ...row, ...change }, 'me', 100)).toBe(true);
});
