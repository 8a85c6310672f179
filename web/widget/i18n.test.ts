import { afterEach, expect, test } from 'vitest';
import { pick } from '../kit/locale';
import { bytes, estimate } from './amounts';
import { inLine } from './format';
import { count, direction, number, loadLocale, i18n, t, CATALOGUES, errorText } from './i18n';

afterEach(() => loadLocale('en'));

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
  expect(estimate({ wait_ms: 150_000 })).toBe('Etwa 2 bis 4 Minuten.');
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
