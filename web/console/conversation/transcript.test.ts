import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { filesOf } from '../../kit/files';
import { transcript } from './transcript';

const MARTA = { kind: 'agent', id: 'a', name: 'Marta' };
const ANNA = { kind: 'customer', id: 'c', name: 'Anna' };
const label = { hash: 'h', name: 'label.pdf', size: 1, type: 'application/pdf' };
const event = (seq: number, ev: string, body: object) =>
  ({ ev, conv: 'cnv', seq, at: 1_767_600_000_000, body }) as Event;

test('a transcript has the messages of both sides without marks, and neither notes nor deleted messages', () => {
  const events = [
    event(1, 'started', { number: 4821 }),
    event(2, 'message', { from: ANNA, text: 'Where is **my order**?' }),
    event(3, 'message', { from: MARTA, text: 'She is rude', note: true }),
    event(4, 'message', { from: MARTA, text: 'A password', files: [{ ...label, hash: 'gone' }], deleted: true }),
    event(5, 'message_deleted', { seq: 4 }),
    event(6, 'message', { from: MARTA, text: '', files: [label] }),
  ];
  const paragraphs = transcript('Shop, 4821', { name: '' }, events)
    .trim()
    .split('\n\n')
    .map((p) => p.split('\n').at(-1));
  expect(paragraphs).toEqual(['Shop, 4821', 'Anonymous: Where is my order?', 'Marta: [label.pdf]']);
  expect(filesOf(events)).toEqual([label]);
});
