import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { complete, englishFallback } from './translations.mjs';

const files = { one: '{n} file of {name}', other: '{n} files of {name}' };
const pliki = { one: 'Plik {name}', few: '{n} pliki {name}', many: '{n} plików {name}', other: '{n} pliku {name}' };

test.each([
  ['a translation', 'Hello {name}', 'Cześć {name}', ''],
  ['no translation', 'Hello', undefined, 'missing'],
  ['an outdated placeholder', 'Hello {name}', 'Cześć {agent}', 'other placeholders'],
  ['all plural forms', files, pliki, ''],
  ['one form for all numbers', files, { other: 'Pliki {name}: {n}' }, ''],
  ['too few plural forms', files, { one: pliki.one, other: pliki.other }, 'plural form missing'],
  ['a text that has become a plural', files, 'Pliki {name}', 'other kind of text'],
  ['a shorter list', ['first', 'second'], ['pierwszy'], 'other number of texts'],
])('%s', (_, english, own, problem) => {
  const problems = [];
  const { text } = complete({ text: english }, { text: own }, 'pl', (...found) => problems.push(found));
  expect([text, problems]).toEqual(problem ? [english, [['text', problem]]] : [own, []]);
});

test('the module of a language has the English texts that it lacks, and none that English has dropped', async () => {
  const root = mkdtempSync(join(tmpdir(), 'parley-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const file = (locale) => join(root, 'locales', `${locale}.ts`);
  mkdirSync(join(root, 'locales'));
  writeFileSync(file('en'), `export const words = { yes: 'Yes', no: 'No', faults: { busy: 'Busy' } };`);
  writeFileSync(file('de'), `export const words = { yes: 'Ja', old: 'Alt', faults: { full: 'Voll' } };`);
  const { words } = await import(`data:text/javascript,${await englishFallback.load(file('de'))}`);
  expect(words).toEqual({ yes: 'Ja', no: 'No', faults: { busy: 'Busy', full: 'Voll' } });
  expect(await englishFallback.load(file('en'))).toBeNull();
});
