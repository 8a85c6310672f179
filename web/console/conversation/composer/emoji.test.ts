import { expect, test } from 'vitest';
import { colonName, colonWord, emojiFor, emojiNamed, emojis } from './emoji';

test.each([
  ['Thank you :tha', 14, 'tha'],
  [':ok', 3, 'ok'],
  ['at 10:30', 8, null],
  ['https://x', 9, null],
  ['a :) b', 4, null],
  [':t', 2, null],
  ['no :Tent here', 8, 'tent'],
] as const)('%s at %d', (text, caret, want) => expect(colonWord(text, caret)).toBe(want));

test('a name between two colons stands for its emoji, other words do not', async () => {
  await emojis();
  expect(['Hi :smile:', ':Thumbs_up:', 'at 10:30:', ':smile: x'].map((text) => colonName(text, text.length))).toEqual([
    'smile',
    'thumbs_up',
    null,
    null,
  ]);
  expect(['smile', 'thumbs_up', 'smil', 'urgent note'].map(emojiNamed)).toEqual(['🙂', '👍', undefined, undefined]);
});

test('found by any of its names, the shown one first', async () => {
  await emojis();
  expect(emojiFor('tha')[0]![0]).toBe('🙏');
  expect(emojiFor('thumbs_d')[0]![0]).toBe('👎');
  expect(emojiFor('parcel').map((e) => e[0])).toEqual(['📦']);
  expect(emojiFor('giraf').map((e) => e[0])).toEqual(['🦒']);
  expect(emojiFor('qqq')).toEqual([]);
});
