import { afterEach, expect, test, vi } from 'vitest';
import { emojis } from './conversation/composer/emoji';
import { field } from './settings/model/fields';
import { part, speak, speechOf } from './i18n';
import type { words as wall } from './wall/locales/en';

afterEach(() => speak('en'));

test('a part that is loading while the language changes comes in the new one', async () => {
  let there!: () => void;
  const loading = part('wall', new Promise<void>((ok) => (there = ok)));
  await speak('pl');
  there();
  await loading;
  expect(speechOf<typeof wall>().t('table')).toBe('Tabela');
});

test('a part that is asked for while a language loads is there in it', async () => {
  vi.resetModules();
  const fresh = await import('./i18n');
  await fresh.speak('en');
  await Promise.all([fresh.speak('pl'), fresh.part('wall')]);
  expect(fresh.speechOf<typeof wall>().t('table')).toBe('Tabela');
});

test('settings and emoji are named in the language on screen', async () => {
  const named = async () => [field('queue', 'name').label, (await emojis()).all[0]![1]];
  const english = await named();
  await speak('pl');
  const polish = await named();
  expect(polish.filter((name, i) => name === english[i])).toEqual([]);
  await speak('en');
  expect(await named()).toEqual(english);
});
