import { expect, test } from 'vitest';
import { applyPatch } from './patch';

test.each([
  ['objects merge', { a: { b: 1, c: 2 }, d: 3 }, { a: { b: 0 } }, { a: { b: 0, c: 2 }, d: 3 }],
  ['null deletes', { a: 1, b: 2 }, { a: null }, { b: 2 }],
  ['runs are copied', ['a', 'b', 'c'], [[1, 2], 'x', [0, 1]], ['b', 'c', 'x', 'a']],
  ['an array is emptied', { a: [1] }, { a: [] }, { a: [] }],
  ['another kind is taken as it is', { a: 1 }, { a: [[0, 1]], b: { c: null } }, { a: [[0, 1]], b: { c: null } }],
])('%s', (_, old, patch, want) => {
  const before = structuredClone(old);
  expect(applyPatch(old, patch)).toEqual(want);
  expect(old).toEqual(before);
});
