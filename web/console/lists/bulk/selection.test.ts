import { expect, test } from 'vitest';
import type { ListRow } from '../listTypes';
import { toggled } from './selection';

const row = (conv: string) => ({ conv }) as ListRow;
const rows = [...'abcde'].map(row);

test.each([
  ['one row', 'a', 'c', undefined, 'ac'],
  ['a range downwards', 'b', 'd', 'b', 'bcd'],
  ['a range upwards', 'e', 'c', 'e', 'cde'],
  ['a range is cleared', 'acde', 'd', 'b', 'ae'],
  ['its beginning has left the list', '', 'c', 'x', 'c'],
])('%s', (_, before, clicked, from, want) => {
  const picked = new Map([...before].map((conv) => [conv, row(conv)]));
  expect([...toggled(picked, rows, row(clicked), from).keys()].toSorted().join('')).toBe(want);
});
