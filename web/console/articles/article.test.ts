import { expect, test } from 'vitest';
import { formOf, merge } from './article';

test('questions that two people have added or removed are merged without a conflict', () => {
  const base = formOf({ questions: ['a', 'b', 'c'] });
  const mine = { ...base, questions: 'b\nc\n\n mine ' };
  const theirs = formOf({ questions: ['a', 'c', 'theirs'] });
  expect(merge(base, mine, theirs)).toMatchObject({ merged: { questions: 'c\nmine\ntheirs' }, conflict: false });
});
