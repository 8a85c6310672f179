import { expect, test } from 'vitest';
import { rounds } from './levels.mjs';

const SOURCES = {
  'audit.e2e.mjs': "test('ci: a', f); /x/.test(text);",
  'console-bench.e2e.mjs': "test('ci: timed', f);",
  'console-desk.e2e.mjs': "test(\n  `ci: b (also delayed)`, f); test('c', f);",
  'made.e2e.mjs': 'stories(table);',
  'pages.e2e.mjs': "for (const set of ['ci: ', '']) test(`${set}d`, f);",
  'walk.e2e.mjs': "test('everyday: e', f); test.skip('f', f);",
};

test.each([
  [[], ['walk']],
  [['ci'], ['audit console-desk pages']],
  [['proofs-1'], ['console-desk', 'console-desk']],
  [['proofs-2'], ['made pages']],
  [['proofs-3'], ['walk']],
  [['ci', 'aud', 'walk'], ['audit']],
  [['console'], ['console-desk', 'console-bench']],
  [['proofs-9'], []],
])('the files of %j', (words, want) => {
  expect(rounds(SOURCES, words).map(({ names }) => names.join(' ').replaceAll('.e2e.mjs', ''))).toEqual(want);
});

test.each(['everyday: a', 'ci: a', 'CI: a', 'a ci: b', 'a'])('“%s” is in exactly one level', (title) => {
  const levels = rounds({ 'new.e2e.mjs': `test('${title}', f);` }, ['all']);
  expect(levels.filter(({ titles }) => titles.test(title))).toHaveLength(1);
});
