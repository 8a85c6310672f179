import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import { defaultDirection, type Direction, inheritedDue, reopensTarget } from './direction';

const NOW = 1_000;
const owner = { id: 'marta', name: 'Marta', role: 'agent' };
const ticket = { kind: 'ticket', mail: true, last: { text: 'Hello' } };

test.each([
  ['that of a colleague', { ...ticket, owner: { id: 'jonas' } }, { customer_online: true }],
  ['a ticket, even if the customer is in the chat', ticket, { customer_online: true, owner }],
  ['a messenger, even if the customer is in the chat', { messaging: {} }, { customer_online: true }],
  ['an open chat, if the ticket is resolved', { customer_online: true }, { ...ticket, status: 'resolved' }],
  ['an open chat, if the ticket is internal', { customer_online: true }, { ...ticket, last: undefined }],
  ['an open chat, if e-mails fail', { customer_online: true }, { ...ticket, email_failed: true }],
  ['the ticket with people in copy', { ...ticket, copies: ['per@example.org'] }, { ...ticket, owner }],
  ['a ticket, if the customer has left the chat', ticket, { owner }],
  ['a ticket, even if the chat has an address', ticket, { owner, mail: true }],
  ['a ticket, if the chat is resolved', ticket, { customer_online: true, status: 'resolved' }],
  ['a ticket, if the reply window has closed', ticket, { messaging: { window_until: NOW - 1 } }],
  ['the newer of two open chats', { customer_online: true }, { customer_online: true, owner }],
  ['the one with an agent', { ...ticket, owner }, ticket],
  ['the older one', { ...ticket, started_at: 0 }, ticket],
])('keeps %s', (_, kept, merged) => {
  const chat = { kind: 'live', status: 'open', customer_online: false };
  const target = { ...chat, started_at: 2, ...kept } as Row;
  const source = { ...chat, started_at: 1, ...merged } as Row;
  expect(defaultDirection(source, target, owner, NOW)).toEqual({ source, target });
  expect(defaultDirection(target, source, owner, NOW)).toEqual({ source, target });
});

test.each([
  [{ status: 'open' }, 'resolved', true],
  [{ status: 'resolved' }, 'resolved', false],
  [{ status: 'open', unanswered_since: 1 }, 'on_hold', true],
  [{ status: 'open' }, 'pending', false],
  [{ status: 'open', unanswered_since: 1 }, 'open', false],
])('the source %j reopens a target that is %s: %s', (source, status, want) => {
  expect(reopensTarget({ source, target: { status } } as Direction)).toBe(want);
});

test.each([
  [1, 2, 1],
  [1, undefined, 1],
  [2, 2, undefined],
  [undefined, 2, undefined],
])('of the deadlines %s and %s, the target takes over %s', (ofSource, ofTarget, want) => {
  const direction = { source: { resolve_due: ofSource }, target: { resolve_due: ofTarget } } as Direction;
  expect(inheritedDue(direction, 'resolve_due')).toBe(want);
});
