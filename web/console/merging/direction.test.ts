import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import { defaultDirection } from './direction';

const NOW = 1_000;
const owner = { id: 'marta', name: 'Marta', role: 'agent' };
const ticket = { kind: 'ticket', mail: true };

test.each([
  ['that of a colleague', { ...ticket, owner: { id: 'jonas' } }, { customer_online: true }],
  ['a chat whose customer is there', { customer_online: true }, { ...ticket, owner }],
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
