// A customer reads the public pages of articles on a phone (F11).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { launch } from './lib/browser.mjs';
import { administrator } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';

const TEXT = `## Jackets

${'| Measurement '.repeat(9)}|
${'|---'.repeat(9)}|
${'| 104 '.repeat(9)}|

## Boots

![How to measure](http://localhost/foot.png)

## Gloves

1. We refund
   - a) unused goods, if they come back in the box in which we have sent them,
   - b) faulty goods.
     - viii. also these
2. In case b) we pay.

-   Only one

| Box | Pieces |
|---|---|
| S | 10<br>100 |

See https://shop.example/${'long'.repeat(30)}`;

test('ci: a customer searches, reads and votes on a phone', async (t) => {
  const [demo, browser] = await Promise.all([startDemo(), launch()]);
  t.after(() => Promise.all([browser.close(), demo.stop()]));
  const boss = await administrator(demo);
  const [inbox] = (await boss.call('config')).inboxes;
  await boss.call('put_inbox', { ...inbox, brand: '#ffdd00' });
  const { category } = await boss.call('put_article_category', { name: 'Clothes' });
  await boss.call('put_article', { title: 'Sizes', text: TEXT, language: 'en', category });
  await boss.call('put_article', { title: 'Größen', text: 'Bitte messen.', language: 'de' });

  const context = await browser.newContext({ viewport: { width: 320, height: 640 }, locale: 'de' });
  const page = await context.newPage();
  const check = async (what) => {
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme });
      await accessible({ page }, `${what}, ${colorScheme}`);
    }
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${what} fits`);
    assert.equal(await page.locator('script, img').count(), 0);
  };
  await page.goto(`${demo.base}/articles/${inbox.id}`);
  await page.getByTitle('Sprache').click();
  await page.getByRole('link', { name: 'English' }).click();
  await page.getByRole('link', { name: 'Clothes' }).waitFor();
  await check('the home page');
  await page.getByRole('searchbox').fill('gloves');
  await page.keyboard.press('Enter');
  await page.getByRole('heading', { name: 'Search results' }).waitFor();
  await check('the results');
  await page.getByRole('link', { name: 'Sizes' }).click();
  await page.getByRole('link', { name: 'How to measure' }).waitFor();
  await check('the article');
  assert.match(page.url(), /\/art_\w+-sizes\b/);
  await page.getByRole('button', { name: 'Yes' }).click();
  await page.getByText('Thank you for your feedback.').waitFor();
});
