import { expect, test } from 'vitest';
import { masked } from '../../client/masked';
import { withoutExcerpt } from '../session/agentThread';
import { type Addition, partsOf } from './additions';

const text = '[Product] ⛺𝟚\nIn stock?\ncard: 4111';
const additions: Addition[] = [
  { kind: 'quotation', start: 0, end: 0, message_seq: 2, excerpt: 'Hello' },
  { kind: 'product', start: 0, end: 12, text: '⛺𝟚' },
  { kind: 'form', start: 23, end: 33, text: '4111', name: 'card' },
];

test('additions are apart from the words, and follow a masking of the text', () => {
  expect(partsOf(masked({ text }, [{ start: 29, end: 32 }]).text, additions)).toEqual([
    { kind: 'quotation', text: '', excerpt: 'Hello' },
    { kind: 'product', text: '⛺𝟚' },
    { text: 'In stock?' },
    { kind: 'form', text: '▇▇▇1', name: 'card' },
  ]);
});

test('an excerpt goes with its message only', () => {
  const message = { text, additions };
  expect(withoutExcerpt(message, 2).additions[0]!.excerpt).toBeUndefined();
  expect(withoutExcerpt(message, 3)).toBe(message);
});
