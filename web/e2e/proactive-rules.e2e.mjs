// Proactive messages as rules: an administrator makes them, visitors get the one for their page and language, and both are counted.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
before(async () => {
  place = await centre();
});
after(() => place.close());

const control = (within, name) => within.getByLabel(name, { exact: true });

async function addMessage(admin, name, address, more) {
  const { page } = admin;
  await control(page, 'Name').last().fill(name);
  await control(page, 'Time on page').fill('');
  await control(page, 'Value').first().fill(address);
  await more();
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.locator('.rule-list').waitFor();
}

test('ci: two messages on different pages, one in two languages, with their figures', async () => {
  const admin = await place.agent(0, { url: place.demo.admin_url });
  const { page } = admin;
  await page.goto(`${place.demo.base}/settings/inboxes`);
  await page
    .getByRole('link', { name: /Nordlicht Outdoor/ })
    .first()
    .click();
  await page.getByRole('link', { name: 'Proactive message' }).click();
  await page.getByRole('link', { name: 'Add message' }).click();
  await page.locator('.rule-lead', { hasText: 'the inbox is Nordlicht Outdoor' }).waitFor();
  await addMessage(admin, 'Tents', '?tents', async () => {
    await control(page, 'Text').fill('Which tent do you need?');
    await control(page, 'Add language').fill('German');
    await control(page, 'German').fill('Hier ist {{agent.name}}. Welches Zelt?');
    await control(page, 'Author').selectOption({ label: 'Marta Kowalczyk' });
    await accessible(admin, 'the editor of a proactive message');
  });
  await page.getByRole('button', { name: 'New rule' }).click();
  await page.getByRole('dialog').getByRole('link', { name: 'Proactive message on a page' }).click();
  await addMessage(admin, 'Cart', '?cart', () => control(page, 'Text').fill('Trouble with paying?'));

  const german = await place.visitor({ url: `${place.demo.shop_url}?tents`, locale: 'de-AT' });
  await german.page.getByRole('status', { name: 'Marta Kowalczyk' }).getByText('Hier ist Marta Kowalczyk.').waitFor();

  // The page changes its address without being loaded, as a single-page app does.
  const anna = await place.visitor({ url: `${place.demo.shop_url}?cart` });
  const go = (address) => anna.page.evaluate((to) => history.pushState(null, '', to), address);
  await anna.page.getByText('Trouble with paying?').waitFor();
  await go('?tents');
  await anna.page.getByText('Which tent do you need?').waitFor();
  assert.equal(await anna.page.getByText('Trouble with paying?').count(), 0);
  await anna.page.getByRole('button', { name: 'Not now' }).click();
  await anna.page.goto(`${place.demo.shop_url}?tents?cart`); // both match, and the first was dismissed
  await anna.page.getByText('Trouble with paying?').waitFor();
  await anna.page.getByRole('button', { name: 'Answer' }).click();
  await anna.begin({ ...ANNA, text: 'My card is refused' });
  await anna.page.waitForFunction(() => Object.values(localStorage).some((kept) => kept.includes('"known":true')));
  await anna.box.waitFor();
  await anna.frame.locator('.wb .b', { hasText: 'Trouble with paying?' }).waitFor();

  await page.reload();
  const entry = (name) => page.locator('.rule-list > li', { has: page.getByRole('link', { name }) });
  await entry('Tents').getByText('In 30 days: 2 shown, 0 answered').waitFor();
  await entry('Cart').getByText('In 30 days: 2 shown, 1 answered').waitFor();
});
