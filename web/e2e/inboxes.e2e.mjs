// A centre with several inboxes: where the console names the inbox, and that the names find room with a large font.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { desk, talk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const SHOP = 'Nordlicht Outdoor';
const ADVICE = 'Nordlicht advice';

test('a new ticket has the chosen inbox, by which the list is filtered and grouped', async () => {
  const one = await place.open('/all', { self: 'Ines' });
  const { page } = one;
  const choose = async (now, next) => {
    await page.getByRole('button', { name: now, exact: true }).click();
    await page.getByRole('menuitemradio', { name: next, exact: true }).click();
  };
  await page.getByRole('button', { name: 'New ticket' }).click();
  const sheet = page.getByRole('dialog', { name: 'New ticket' });
  await sheet.getByLabel('Subject').fill('Tent');
  await sheet.locator('textarea').fill('Has phoned');
  await sheet.locator('[type=email]').fill('tina@example.org');
  await sheet.getByRole('combobox', { name: /^Inbox/ }).selectOption({ label: ADVICE });
  await sheet.getByRole('button', { name: 'Create ticket' }).click();
  await page.locator('.arow', { hasText: 'tina@example.org' }).getByText(ADVICE).waitFor();

  await choose('Newest activity first', 'Grouped by inbox');
  const headings = async () => (await page.locator('.lgroup').allTextContents()).join();
  await until(async () => (await headings()) === `${ADVICE},${SHOP}`, 'a heading for each inbox');
  await accessible(one, 'a grouped list');
  await choose('All inboxes', SHOP);
  await until(async () => (await headings()) === SHOP, 'only one inbox');
  await one.leave();
});

test('offer, row and header name the inbox, and nothing overlaps or is cut with a font of 200 %', async () => {
  const one = await place.open(talk('anna'), { viewport: { width: 1280, height: 800 } });
  const { page } = one;
  await one.offer();
  await page.locator('.offer').first().getByText(ADVICE).waitFor();
  for (const part of [one.row('Anna'), page.locator('.thead')]) await part.getByText(SHOP).waitFor();

  await one.centre.agents.Ines.call('presence', { agent: one.me.id, state: 'not_accepting' });
  await one.centre.agents.Lindiwe.call('put_settings', { ...(await one.centre.config).settings, limit: 20 });
  await one.centre.put('agent', 'Marta Kowalczyk', { limit: 20 });
  await page.locator('.me .l2', { hasText: /of 20/ }).waitFor();
  const cut = (selector) =>
    page.locator(selector).evaluate((at) => at.scrollWidth > at.clientWidth || at.scrollHeight > at.clientHeight);
  assert.equal(await cut('.me .l2 > :first-child'), false, 'the presence');

  const browser = await page.context().newCDPSession(page);
  await browser.send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  const card = page.getByRole('button', { name: 'Customer card', exact: true });
  await card.waitFor();
  assert.equal(await cut('.thead'), false, 'the header');
  await card.click();
  await page.locator('.cust').getByText(SHOP).first().waitFor();
  assert.equal(await page.locator('.cust').evaluate((at) => at.scrollWidth > at.clientWidth), false, 'the card');
  await one.leave();
});
