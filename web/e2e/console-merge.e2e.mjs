// Somebody writes from two browsers: an agent merges the two records, and undoes it.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { settled } from './lib/settled.mjs';
import { ANNA } from './lib/visitor.mjs';

let place;
let marta;
let phone;

before(async () => {
  place = await centre();
  marta = await place.agent(0);
  await marta.presence('Online');
  for (const [name, text] of [
    [ANNA.name, 'Where is my tent?'],
    ['Anna V.', 'Me again, from the phone'],
  ]) {
    phone = await place.visitor();
    await phone.open();
    await phone.begin({ ...ANNA, name, text });
    await marta.accept(name);
    await marta.line(text).waitFor();
  }
});
after(() => place.close());

/** Pictures for people to look at, if SHOTS names a folder. */
const shoot = async (name) => {
  if (!process.env.SHOTS) return;
  for (const [look, colorScheme, width, height] of [
    ['light', 'light', 1280, 800],
    ['dark', 'dark', 1280, 800],
    ['phone', 'light', 360, 740],
  ]) {
    await marta.page.setViewportSize({ width, height });
    await marta.page.emulateMedia({ colorScheme });
    await settled(marta.page);
    await marta.page.screenshot({ path: `${process.env.SHOTS}/${name}-${look}.png` });
  }
  await marta.page.setViewportSize({ width: 1280, height: 800 });
  await marta.page.emulateMedia({ colorScheme: 'light' });
};

test('ci: two records become one customer', async () => {
  const { page } = marta;
  const card = page.getByRole('region', { name: 'Customer card' });
  await card.getByText('May be the same person').waitFor();
  await card.getByRole('button', { name: 'Merge customers…' }).click();
  const sheet = page.getByRole('dialog', { name: 'Merge two customers' });
  const names = sheet.getByRole('group', { name: 'Name' });
  await names.getByRole('radio', { name: ANNA.name }).check();
  assert.equal(await sheet.getByRole('radio').count(), 2, 'the e-mail address is the same in both');
  await shoot('merge');
  await sheet.getByRole('button', { name: 'Merge', exact: true }).click();
  await sheet.waitFor({ state: 'detached' });
  await card.getByRole('heading', { name: ANNA.name }).waitFor();
  await card.getByText('Where is my tent?').waitFor();
  await card.getByText('May be the same person').waitFor({ state: 'detached' });
  await phone.say('Hello?');
  await marta.line('Hello?').waitFor();
});

test('ci: the customer’s page undoes it', async () => {
  const { page } = marta;
  await page.getByRole('link', { name: 'Customers' }).click();
  const all = page.getByRole('region', { name: 'Customers' }).getByRole('link');
  await all.first().waitFor();
  assert.equal(await all.count(), 1);
  await all.first().click();
  const merged = page.getByRole('region', { name: 'Merged records' });
  await merged.waitFor();
  await shoot('merged');
  await merged.getByRole('button', { name: 'Undo' }).click();
  await merged.waitFor({ state: 'detached' });
  await page.getByRole('heading', { level: 1, name: 'Anna V.' }).waitFor();
  await page.getByRole('button', { name: 'Merge customers…' }).first().click();
  await page.getByRole('dialog').getByRole('button', { name: ANNA.name }).waitFor();
  await shoot('merge-search');
  await page.keyboard.press('Escape');
  await page.getByRole('link', { name: 'Customers' }).click();
  await all.getByText('Anna V.').waitFor();
  await all.getByText(ANNA.name).waitFor();
});
