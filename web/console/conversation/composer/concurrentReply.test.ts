import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { concurrentReply } from './concurrentReply';

const line = (seq: number, at: number, id: string, more = {}): Event => ({
  ev: 'message',
  conv: 'c',
  seq,
  at,
  body: { from: { kind: id === 'ctc' ? 'customer' : 'agent', id, name: id }, text: 'x', ...more },
});
const events = [
  line(1, 10, 'jonas'),
  line(2, 20, 'me'),
  line(3, 30, 'jonas'),
  line(4, 40, 'ctc'),
  line(5, 50, 'jonas', { note: true }),
];

test.each([
  ['one since then', 25, 3],
  ['none since then', 35, undefined],
  ['nothing is being written', 0, undefined],
])('%s', (_, since, want) => expect(concurrentReply(events, 'me', since)?.seq).toBe(want));

test.each([
  ['a reminder', {}, undefined],
  ['a rule', { rule: { id: 'r', name: 'Welcome' } }, undefined],
  ['a program', { program: { id: 'k', name: 'Shop' } }, 1],
])('the message of %s', (_, who, want) => {
  const message = line(1, 10, '', { from: { kind: 'system', name: 'Nordlicht', ...who } });
  expect(concurrentReply([message], 'me', 5)?.seq).toBe(want);
});
