import type { Canned } from '@parley/client';
import { expect, test } from 'vitest';
import { asksForFirst, matching, slashWord } from './cannedList';

const all = [
  { short: 'holidays', text: 'We are closed' },
  { short: 'holiday', text: 'Have a nice day' },
] as Canned[];

test.each([
  ['12 EUR /day', false, false],
  ['40 EUR /h', false, false],
  ['Dear Anna,\n/hol', false, false],
  ['12 EUR /', false, false],
  ['/day', true, false],
  ['/', true, true],
  ['/Hol', true, true],
  ['Thank you. /holiday', true, true],
])('Enter after "%s" takes the first response in a chat: %s, in a ticket: %s', (text, ...want) => {
  const typed = slashWord(text, text.length)!;
  const [first] = matching(all, typed.word);
  expect([true, false].map((sends) => asksForFirst(typed, first, sends))).toEqual(want);
});
