import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { type Look, timeline } from './timelineItems';

const look: Look = { self: 'agt_1', name: 'Marta', row: undefined, divider: Infinity, outbox: [], notes: [] };
const bot = { kind: 'bot', id: 'bot_1', name: 'Ada' };
const marta = { kind: 'agent', id: 'agt_1', name: 'Marta' };

const message = (seq: number, body: object) => ({ ev: 'message', conv: 'c', seq, at: seq, body }) as Event;
const step = (seq: number, call: number, state: string, more = {}) =>
  message(seq, { from: bot, note: true, text: 'English', tool: { call, name: 'refund', state }, ...more });
const shown = (events: Event[]) => timeline(events, look).filter(({ kind }) => kind !== 'day');

const change = [
  step(1, 1, 'proposed', { quoted: '{"order":"7"}' }),
  message(2, { from: bot, text: 'Please confirm' }),
  step(3, 1, 'awaiting_approval'),
  step(4, 1, 'running', { from: marta }),
  step(5, 1, 'done', { quoted: 'Refunded' }),
];

test('the notes of a call are one item at the latest of them', () => {
  expect(shown([...change, step(6, 6, 'rejected', { quoted: '{' })])).toMatchObject([
    { kind: 'line', seq: 2 },
    {
      kind: 'tool',
      step: { state: 'done' },
      arguments: { seq: 1, text: '{"order":"7"}' },
      result: { seq: 5, text: 'Refunded' },
      reviewer: { name: 'Marta', approved: true },
    },
    { kind: 'tool', step: { state: 'rejected' }, arguments: { text: '{' } },
  ]);
});

test('a result is not taken for the arguments if their page is not loaded', () => {
  const [call] = shown(change.slice(4));
  expect(call).toMatchObject({ key: shown(change)[1]!.key, result: { text: 'Refunded' } });
  expect(call).not.toHaveProperty('arguments');
});

test('a linked ticket does not hide that the result is unknown', () => {
  expect(shown([step(1, 1, 'running'), step(2, 1, 'unknown'), step(3, 1, 'followed_up')])).toMatchObject([
    { step: { state: 'unknown' }, followedUp: true },
  ]);
});

test('an agent does not read deleted arguments', () => {
  expect(shown([step(1, 1, 'running', { quoted: '{}', deleted: true })])).toMatchObject([
    { arguments: { text: '', deleted: true } },
  ]);
});
