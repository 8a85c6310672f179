import { afterEach, expect, test } from 'vitest';
import { type Locale, pick } from '../kit/locale';
import { bytes, estimate, inLine } from './format';
import { count, direction, number, loadLocale, i18n, t, CATALOGUES, type Texts, errorText } from './i18n';
import { ar } from './locales/ar';
import { de } from './locales/de';
import { en } from './locales/en';
import { es } from './locales/es';
import { fr } from './locales/fr';
import { pl } from './locales/pl';

const ALL: Record<string, Texts> = { en, de, pl, fr, es, ar };
const LOCALES = Object.keys(CATALOGUES) as Locale[];

afterEach(() => loadLocale('en'));

/** Returns all texts by their path, including the {placeholders}. */
function texts(words: object, path = ''): Map<string, string> {
  const out = new Map<string, string>();
  for (const [key, value] of Object.entries(words)) {
    const name = path ? `${path}.${key}` : key;
    if (typeof value === 'string') out.set(name, value);
    else if (Array.isArray(value)) value.forEach((text, i) => out.set(`${name}.${i}`, text as string));
    else if ('other' in (value as object)) out.set(name, (value as { other: string }).other);
    else for (const [inner, text] of texts(value as object, name)) out.set(inner, text);
  }
  return out;
}

const holes = (text: string) => [...text.matchAll(/\{\w+\}/g)].map(([hole]) => hole).sort();

test.each(LOCALES.filter((l) => l !== 'en'))(
  '%s has every text, with the same places to fill, and none is left in English',
  (locale) => {
    const [mine, english] = [texts(ALL[locale]!), texts(en)];
    expect([...mine.keys()].sort()).toEqual([...english.keys()].sort());
    for (const [key, text] of english) {
      expect(mine.get(key)?.trim(), key).toBeTruthy();
      expect(holes(mine.get(key)!), key).toEqual(holes(text));
    }
    // Only a few texts are the same in both languages by coincidence.
    const same = [...english]
      .filter(([key, text]) => mine.get(key) === text && /\p{L}{3}/u.test(text))
      .map(([key]) => key);
    expect(same.length, same.join(', ')).toBeLessThanOrEqual(6);
  },
);

test.each(LOCALES)('%s has a form for every number up to a hundred', (locale) => {
  const rules = new Intl.PluralRules(locale);
  const needed = new Set(Array.from({ length: 101 }, (_, n) => rules.select(n)));
  for (const [key, value] of Object.entries(ALL[locale]!)) {
    if (typeof value !== 'object' || !('other' in value)) continue;
    for (const form of needed) expect((value as Record<string, string>)[form], `${key}.${form}`).toBeTruthy();
  }
});

test.each([
  [['de-AT', 'en'], 'de'],
  [[undefined, '', 'pt-BR', 'pl_PL'], 'pl'],
  [['AR-eg'], 'ar'],
  [['xx'], 'en'],
  [['constructor', 'fr'], 'fr'],
  [[], 'en'],
] as const)('%j is answered in %s', (wanted, want) => expect(pick(CATALOGUES, wanted)).toBe(want));

test('a language is spoken whole: words, numbers, plurals, direction', async () => {
  await loadLocale('pl');
  expect([1, 2, 5, 22].map((n) => count('newMessages', n))).toEqual([
    '1 nowa wiadomość',
    '2 nowe wiadomości',
    '5 nowych wiadomości',
    '22 nowe wiadomości',
  ]);
  expect(direction()).toBe('ltr');
  await loadLocale('de');
  expect(number(10_000)).toBe('10.000');
  expect(t('closed')).toBe('Dieser Chat ist geschlossen');
  expect(bytes(1_572_864)).toBe('1,5 MB');
  expect(inLine(12)).toBe('Sie sind an 12. Stelle');
  expect(estimate(150_000)).toBe('Etwa 2 bis 4 Minuten.');
  await loadLocale('ar');
  expect(direction()).toBe('rtl');
  expect(count('newMessages', 2)).toBe('رسالتان جديدتان');
  expect(t('talkingTo', { name: 'Marta' })).toBe('أنت تتحدث مع \u2068Marta\u2069');
});

test('a refusal is told in the language on screen, whatever the server says in English', async () => {
  expect(errorText('email_invalid', 'from the server')).toBe('This is not an e-mail address');
  expect(errorText('of_tomorrow', 'from the server')).toBe('from the server');
  await loadLocale('fr');
  expect(errorText('email_invalid', 'from the server')).toBe('Ce n’est pas une adresse e-mail');
  expect(errorText('of_tomorrow', 'from the server')).toBe('Cela n’a pas fonctionné. Réessayez.');
  expect(i18n.locale).toBe('fr');
});
