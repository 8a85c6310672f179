import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { announcement } from './announcement';

const event = (seq: number, at: number, ev: string, body = {}) => ({ seq, at, ev, body }) as Event;
const message = (seq: number, at: number, more = {}) =>
  event(seq, at, 'message', { from: { kind: 'customer' }, text: 'Hello', ...more });
const files = [{ name: 'label.pdf' }];

test.each([
  ['a message that was there at first', [message(1, 10)], undefined],
  ['a file', [message(2, 20, { text: '', files })], { seq: 2, text: 'Anna: label.pdf' }],
  ['a text with a file', [message(2, 20, { files })], { seq: 2, text: 'Anna: Hello, label.pdf' }],
  ['a repeated line', [message(2, 20), message(3, 30)], { seq: 3, text: 'Anna: Hello' }],
  ['a message on which a rule acts', [message(2, 20), event(3, 20, 'labelled')], { seq: 2, text: 'Anna: Hello' }],
  ['a deleted message', [message(2, 20), event(3, 30, 'message_deleted', { seq: 2 })], undefined],
  ['the reply of an agent', [message(2, 20), message(3, 30, { from: { kind: 'agent' } })], undefined],
])('the announcement of %s', (_, events, want) => expect(announcement(events, 1, 'Anna')).toEqual(want));
