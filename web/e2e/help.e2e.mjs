// /help: the documentation in the binary, read, searched, printed small, without a script.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { launch, person } from './lib/browser.mjs';
import { startDemo } from './lib/server.mjs';

let demo;
let browser;

before(async () => {
  [demo, browser] = await Promise.all([startDemo(), launch()]);
});
after(async () => {
  await browser.close();
  await demo.stop();
});

const reader = (options) => person(browser, options);
async function quiet({ context, complaints, strangers }) {
  await context.close();
  assert.deepEqual(complaints, []);
  assert.deepEqual(strangers, []);
}

/** One page of each make: text and tables, code, pictures, long tables. The template around them is one. */
const LOOKED_AT = ['/help', '/help/integrate/page-api', '/help/guides/administration', '/help/reference/settings'];

test('every page opens from the list and has one title; axe has nothing to say', async () => {
  const one = await reader();
  const { page } = one;
  await page.goto(`${demo.base}/help`);
  const pages = await page
    .getByRole('navigation', { name: 'Pages' })
    .getByRole('link')
    .evaluateAll((all) => all.map((a) => [a.href, a.textContent]));
  assert.ok(pages.length >= 10, `${pages.length} pages`);
  for (const [href, title] of pages) {
    await page.goto(href);
    assert.equal(await page.getByRole('heading', { level: 1 }).textContent(), title);
    assert.equal(await page.locator('[aria-current=page]').textContent(), title);
    const broken = await page.evaluate(() =>
      [...document.images].filter((i) => i.naturalWidth === 0).map((i) => i.src),
    );
    assert.deepEqual(broken, []);
    if (LOOKED_AT.includes(new URL(href).pathname)) await accessible(one, href);
  }
  await quiet(one);
});

test('dark, and on a phone without anything wider than the window', async () => {
  const one = await reader({ colorScheme: 'dark', viewport: { width: 320, height: 640 } });
  for (const path of ['/help', '/help/reference/configuration', '/help/search?q=queue']) {
    await one.page.goto(demo.base + path);
    if (path !== '/help/reference/configuration') await accessible(one, path);
    await narrow(one, path);
  }
  await quiet(one);
});

test('the theme of the console comes before that of the device', async () => {
  const one = await reader({ colorScheme: 'dark' });
  const { page } = one;
  const scheme = () => page.evaluate(() => getComputedStyle(document.documentElement).colorScheme);
  await page.goto(`${demo.base}/help`);
  assert.equal(await scheme(), 'dark');
  await page.evaluate(() => localStorage.setItem('mantine-color-scheme-value', 'light'));
  await page.reload();
  assert.equal(await scheme(), 'light');
  await quiet(one);
});

test('everyday: search leads to the place; what is not there says so; without a script too', async () => {
  const one = await reader({ javaScriptEnabled: false });
  const { page } = one;
  await page.goto(`${demo.base}/help`);
  await page.getByRole('searchbox').fill('disk_full');
  await page.getByRole('searchbox').press('Enter');
  await page.getByRole('link', { name: 'When the disk is full' }).click();
  assert.equal(new URL(page.url()).hash, '#when-the-disk-is-full');
  await page.getByRole('searchbox').fill('xyzzy <b>');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByText('Nothing has all the words of “xyzzy <b>”').waitFor();
  await page.goto(`${demo.base}/help/nowhere`);
  await page.getByRole('heading', { name: 'There is no such page' }).waitFor();
  await one.context.close();
});
