import { expect, test } from 'vitest';
import { SeenBuckets } from './seenBuckets';

test('a dot stands for what came since the last look', () => {
  const looked = new SeenBuckets();
  expect([looked.fresh('reply', []), looked.fresh('reply', ['a'])]).toEqual([false, true]);
  looked.look('reply', ['a', 'b']);
  expect([looked.fresh('reply', ['b']), looked.fresh('reply', ['a', 'c']), looked.fresh('active', ['a'])]).toEqual([
    false,
    true,
    true,
  ]);
});
