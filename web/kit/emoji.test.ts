import { expect, test } from 'vitest';
import { onlyEmoji } from './emoji';
import { findEmojis, loadEmojis, tint, TONES } from './emojilist';

test.each([
  ['👍', true],
  [' 🙏 🏔️ ', true],
  ['👩🏽‍🚀👨‍👩‍👧‍👦🇩🇪', true],
  ['🏴󠁧󠁢󠁳󠁣󠁴󠁿', true],
  ['❤️', true],
  ['👍👍👍👍', false],
  ['👍 ok', false],
  ['12', false],
  ['', false],
  [' ', false],
  ['🇩', false],
])('%j is only emoji: %s', (text, want) => expect(onlyEmoji(text)).toBe(want));

test('the whole set has names in the language of the page, and hands have five colours', async () => {
  const [german, arabic] = await Promise.all([loadEmojis('de'), loadEmojis('ar')]);
  expect(german.all.length).toBeGreaterThan(1900);
  expect(new Set(german.all.map(([char]) => char)).size).toBe(german.all.length);
  expect(findEmojis(german.all, 'giraffe')[0]!.slice(0, 2)).toEqual(['🦒', 'Giraffe']);
  expect(arabic.all.length).toBe(german.all.length);
  const tinted = ['👍', '✌️', '👩‍🚀', '👨‍👩‍👧'].map((char) => (german.tinted.has(char) ? tint(char, TONES[3]) : char));
  expect(tinted).toEqual(['👍🏽', '✌🏽', '👩🏽‍🚀', '👨‍👩‍👧']);
  expect(tint('👍', TONES[0])).toBe('👍');
});

test('emoji that systems cannot draw yet are not offered', async () => {
  const offered = (await loadEmojis('en')).all.map(([char]) => char);
  const [orca, lighthouse] = ['\u{1facd}', '\u{1f6d9}']; // Emoji 17 and Emoji 18
  expect(offered).toContain(orca);
  expect(offered).not.toContain(lighthouse);
});

test('a browser without Intl.Segmenter shows emoji, too', () => {
  const { Segmenter } = Intl;
  Object.assign(Intl, { Segmenter: undefined });
  try {
    expect(onlyEmoji('👍')).toBe(true);
  } finally {
    Object.assign(Intl, { Segmenter });
  }
});
