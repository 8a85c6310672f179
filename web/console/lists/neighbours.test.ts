import { expect, test } from 'vitest';
import { neighbours } from './neighbours';

const rows = ['a', 'b', 'c'].map((conv) => ({ conv }));

test.each([
  ['a', undefined, [0, undefined, 'b']],
  ['b', { conv: 'b', index: 0 }, [1, 'a', 'c']],
  ['c', undefined, [2, 'b', undefined]],
  ['resolved', { conv: 'resolved', index: 2 }, [-1, 'b', 'c']],
  ['resolved', { conv: 'resolved', index: 7 }, [-1, 'c', undefined]],
  ['other', { conv: 'b', index: 1 }, [-1, undefined, 'a']],
  [undefined, undefined, [-1, undefined, 'a']],
])('%s, last seen at %j', (current, seen, want) => {
  const { at, previous, next } = neighbours(rows, current, seen);
  expect([at, previous?.conv, next?.conv]).toEqual(want);
});
