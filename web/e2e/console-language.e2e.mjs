// The console in another language than English.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

/** Names of the catalogues that a page has loaded. */
const catalogues = (page) =>
  page.evaluate(() =>
    [
      ...new Set(
        performance
          .getEntriesByType('resource')
          .flatMap((r) => /assets\/(\w+-(?:ar|de|en|es|fr|pl))-/.exec(r.name)?.[1] ?? []),
      ),
    ].sort(),
  );

test('the sign-in page speaks the language of the browser, and loads no other', async () => {
  const one = await place.open('/login', { signedOut: true, locale: 'pl-PL' });
  await one.page.getByRole('button', { name: 'Zaloguj się' }).click();
  await one.page.getByText('Wpisz nazwę użytkownika').waitFor();
  assert.equal(await one.page.getAttribute('html', 'lang'), 'pl');
  assert.deepEqual(await catalogues(one.page), ['main-pl']);
  await one.leave();
  const other = await place.open('/login', { signedOut: true, locale: 'nl-NL' });
  await other.page.getByRole('button', { name: 'Sign in' }).waitFor();
  assert.deepEqual(await catalogues(other.page), ['main-en']);
  await other.leave();
});

test('ci: an agent accepts, answers and resolves in Polish (also delayed)', async () => {
  const one = await place.open('/work', { locale: 'pl-PL' });
  const { page } = one;
  await one.row('Anna').waitFor();
  await one.offer(120_000);
  await page.locator('section.offer').getByRole('button', { name: 'Przyjmij' }).click();
  await page.getByRole('textbox', { name: /^Odpowiedź/ }).fill('Dzień dobry!');
  await page.getByRole('button', { name: 'Wyślij', exact: true }).click();
  await page.locator('.log').getByText('Wysłano').waitFor();
  await page.getByRole('button', { name: 'Rozwiąż', exact: true }).click();
  await page
    .locator('.toast')
    .getByText(/^Rozwiązano: /)
    .waitFor();
  await until(() => one.line.sent('resolve').length === 1, 'resolved');
  assert.deepEqual(await catalogues(page), ['canned-pl', 'emoji-pl', 'lists-pl', 'main-pl']);
  await one.leave();
});

test('a language chosen in one’s own settings stays, and is read in its direction', async () => {
  const one = await place.open('/me');
  const language = one.page.getByLabel('Language');
  await language.waitFor();
  await Promise.all([one.page.waitForEvent('load'), language.selectOption('ar')]);
  await one.page.waitForFunction(() => document.documentElement.dir === 'rtl');
  await one.page.goto(`${one.url}/login`);
  await one.page.locator('.app').waitFor();
  assert.equal(await one.page.getAttribute('html', 'lang'), 'ar');
  await one.leave();
});
