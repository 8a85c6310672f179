import { expect, test } from 'vitest';
import type { Config } from './config';
import { Edits } from './edits';
import { saveOrder } from './saveOrder';

const config = {
  queues: [{ id: 'a', fallback: 'b' }, { id: 'b' }, { id: 'c' }, { id: 'old', archived: true }],
  inboxes: [{ id: 'shop', queue: 'a' }],
  agents: ['me', 'ana'].map((id) => ({ id, role: 'administrator', queues: [{ queue: 'a' }] })),
} as unknown as Config;

function order(...changes: [key: string, name: string, value: unknown][]): string[] {
  const edits = changes.reduce((all, change) => all.set(config, ...change), new Edits());
  return saveOrder(config, edits, 'me').map(({ key, later }) => (later?.length ? `${key} but ${later.join()}` : key));
}

test('a queue gets its fallback before its members leave, and is archived after all that leads to it', () => {
  expect(
    order(
      ['queue a', 'archived', true],
      ['queue a', 'fallback', 'c'],
      ['agent ana', 'queues', []],
      ['inbox shop', 'queue', 'c'],
    ),
  ).toEqual(['queue a but archived', 'inbox shop', 'agent ana', 'queue a']);
  expect(order(['queue b', 'archived', true], ['queue a', 'archived', true])).toEqual(['queue a', 'queue b']);
});

test('the user leaves a queue before it is archived, and gives up the role afterwards', () => {
  const leaves: Parameters<typeof order> = [
    ['queue a', 'archived', true],
    ['agent me', 'queues', []],
  ];
  expect(order(...leaves)).toEqual(['agent me', 'queue a']);
  expect(order(...leaves, ['agent me', 'role', 'agent'])).toEqual(['agent me but role', 'queue a', 'agent me']);
});

test('a queue is restored before another one leads to it', () => {
  expect(order(['queue c', 'fallback', 'old'], ['queue old', 'archived', false])).toEqual(['queue old', 'queue c']);
});
