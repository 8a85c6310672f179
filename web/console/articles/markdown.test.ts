import { expect, test } from 'vitest';
import type { Edit } from '../conversation/composer/formatText';
import { block, hasRemotePicture, heading, movedTo, pasted, picture, table } from './markdown';

/** Applies an edit to a text in which ‹ and › mark the selection. */
function edited(marked: string, make: (text: string, from: number, to: number) => Edit): string {
  const text = marked.replace(/[‹›]/g, '');
  const edit = make(text, marked.indexOf('‹'), marked.indexOf('›') - 1);
  return text.slice(0, edit.from) + edit.text + text.slice(edit.to);
}

test.each([
  ['a\nCo‹›sts', 'a\n## Costs'],
  ['## Co‹›sts', 'Costs'],
  ['### Co‹›sts', '## Costs'],
  ['‹›\nb', '## \nb'],
])('the heading button makes of %j: %j', (text, want) => {
  expect(edited(text, (...selection) => heading(...selection, 2))).toBe(want);
});

test.each(['a‹›b', 'a\n‹›\nb', 'a\n\n‹›\n\nb'])('a block in %j has an empty line on each side', (text) => {
  expect(edited(text, (...selection) => block(...selection, 'X'))).toBe('a\n\nX\n\nb');
});

test('a table does not replace the selected text', () => {
  expect(edited('‹a› b', (text, _from, to) => table(text, to, ['H']))).toMatch(/^a b\n\n\| H \|\n\| --- \|\n/);
});

test('pasted words keep their spaces, and pasted blocks get their own lines', () => {
  expect(edited('a‹ b ›c', (...selection) => pasted(...selection, '**$&**\n'))).toBe('a **$&** c');
  expect(edited('a‹b›c', (...selection) => pasted(...selection, '## b'))).toBe('a\n\n## b\n\nc');
});

test('pasted text is found after typing beside it, but not after typing in it', () => {
  expect(['aXYb!', '!aXYb', 'aX!Yb'].map((now) => movedTo('aXYb', now, 1, 3))).toEqual([1, 2, -1]);
});

test('a description stays text', () => {
  expect(picture('n', ' [OK] *now* ')).toBe('![\\[OK\\] \\*now\\*](picture:n)');
});

test('only pictures at other hosts need a warning', () => {
  const remote = '![a](https://shop.example/a.png)';
  const texts = [remote, remote.slice(1), '![a](picture:n)', `\`\`\`\n${remote}`];
  expect(texts.map(hasRemotePicture)).toEqual([true, false, false, false]);
});
