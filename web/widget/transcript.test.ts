// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import type { Line, Note } from './lines';
import { transcript } from './transcript';

test('a transcript has every line once, in order, with who wrote it; dividers are left out', () => {
  const line = (part: Partial<Line>): Line => ({
    kind: 'line',
    key: 'k',
    mine: false,
    from: null,
    text: '',
    files: [],
    at: 1_767_600_000_000,
    first: true,
    last: true,
    ...part,
  });
  const note: Note = { kind: 'note', key: 'n', text: 'You are talking to Marta', at: 1_767_600_000_000 };
  const text = transcript('Shop, 4823', [
    { ...note, text: 'Today', at: 0 },
    line({ mine: true, text: 'Hello\nthere' }),
    note,
    line({
      from: { kind: 'agent', id: 'a', name: 'Marta' },
      text: '',
      files: [{ hash: 'h', name: 'label.pdf', size: 1, type: '' }],
    }),
  ]);
  const bodies = text
    .trim()
    .split('\n\n')
    .map((p) => p.split('\n').slice(1).join('\n'));
  expect(text.startsWith('Shop, 4823\n\n')).toBe(true);
  expect(bodies).toEqual(['', 'You: Hello\nthere', 'You are talking to Marta', 'Marta: [label.pdf]']);
  expect(text).not.toContain('Today');
});
