// A customer rates a ticket from its e-mail (F39).
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { launch } from './lib/browser.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { ratingMail } from './lib/ratingMail.mjs';

test('ci: a customer rates from an e-mail, on a phone without scripts', async (t) => {
  const [centres, browser] = await Promise.all([startPagetest(), launch()]);
  t.after(() => Promise.all([browser.close(), centres.close()]));
  const centre = await centres.open();
  const { conv, html } = await ratingMail(centre, 'de');
  const ratings = async () => {
    const { events } = await centre.agents.Lindiwe.call('history', { conv });
    return events.filter((e) => e.ev === 'rated').map((e) => [e.body.score, e.body.comment]);
  };
  const follow = async (face, javaScriptEnabled) => {
    const context = await browser.newContext({ viewport: { width: 320, height: 640 }, javaScriptEnabled });
    const page = await context.newPage();
    await page.setContent(html);
    await page.getByRole('link', { name: face }).click();
    await page.getByRole('radio', { name: face, checked: true }).waitFor();
    return page;
  };

  const opened = await follow('Schlecht', true); // axe is a script
  for (const colorScheme of ['light', 'dark']) {
    await opened.emulateMedia({ colorScheme });
    await accessible({ page: opened }, `the rating page, ${colorScheme}`);
  }
  await narrow({ page: opened }, 'the rating page');

  const page = await follow('In Ordnung', false);
  await page.getByRole('radio', { name: 'Gut' }).check();
  await page.getByLabel('Kommentar').fill('Schnell.\nGrüße');
  assert.deepEqual(await ratings(), []);
  await page.getByRole('button', { name: 'Bewertung senden' }).click();
  await page.getByRole('heading', { name: 'Vielen Dank' }).waitFor();
  assert.deepEqual(await ratings(), [['good', 'Schnell.\nGrüße']]);
});
