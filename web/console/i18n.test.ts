import { afterEach, expect, test, vi } from 'vitest';
import { emojis } from './conversation/composer/emoji';
import { loadLocale, loadNamespace, translator } from './i18n';
import { field } from './settings/model/fields';
import type { words as wall } from './wall/locales/en';

afterEach(() => loadLocale('en'));

test('a part that is loading while the language changes comes in the new one', async () => {
  let there!: () => void;
  const loading = loadNamespace('wall', new Promise<void>((ok) => (there = ok)));
  await loadLocale('pl');
  there();
  await loading;
  expect(translator<typeof wall>().t('table')).toBe('Tabela');
});

test('a part that is asked for while a language loads is there in it', async () => {
  vi.resetModules();
  const fresh = await import('./i18n');
  await fresh.loadLocale('en');
  await Promise.all([fresh.loadLocale('pl'), fresh.loadNamespace('wall')]);
  expect(fresh.translator<typeof wall>().t('table')).toBe('Tabela');
});

test('settings and emoji are named in the language on screen', async () => {
  const named = async () => [field('queue', 'name').label, (await emojis()).all[0]![1]];
  const english = await named();
  await loadLocale('pl');
  const polish = await named();
  expect(polish.filter((name, i) => name === english[i])).toEqual([]);
  await loadLocale('en');
  expect(await named()).toEqual(english);
});
