// What an agent does with a customer who has written before or writes a lot, and with those who wait, over a centre in memory.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { desk, talk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

test('who can take a conversation stands first, and has the focus', async () => {
  const one = await place.open(talk('anna'), { self: 'Ines' });
  await one.page.locator('.log .b').first().waitFor();
  await one.page.keyboard.press('t');
  await one.page.getByRole('menuitem', { name: /^Ines/ }).and(one.page.locator(':focus')).waitFor();
  // Who has room is told a moment after the menu has opened.
  await one.page.getByRole('menuitem', { name: /Break/ }).first().waitFor();
  const names = await one.page.getByRole('menuitem').locator('.grow').allTextContents();
  assert.deepEqual(names.slice(0, 4), [
    'Ines Vogt (you)',
    'Élodie Desrosiers',
    'Marta Kowalczyk',
    'Bartholomew Featherstonehaugh',
  ]);
  await one.page.getByRole('menuitem', { name: /^Ines/ }).and(one.page.locator(':focus')).waitFor();
  await one.leave();
});

test('what was before: by its first words, beside the conversation, and on the customer’s own page', async () => {
  const one = await place.open(talk('anna'), { past: true });
  const { page } = one;
  const card = page.getByRole('region', { name: 'Customer card' });
  await card.getByRole('button', { name: 'Wrong size of hiking boots' }).click();
  await page.locator('aside').getByRole('button', { name: 'Back to the card' }).click();
  await page.getByRole('link', { name: 'All', exact: true }).click();
  await page.getByRole('heading', { level: 1, name: 'Anna-Lena' }).waitFor();
  await page.getByRole('button', { name: 'Wrong size of hiking boots' }).click();
  await page.getByText('When the customer writes again').waitFor();
  await page.getByRole('button', { name: /^Continues #\d+, .* · Rated bad$/ }).click();
  await page.locator('aside').getByText('Invoice for the company').waitFor();
  await one.leave();
});

test('who answers from far above sees the answer, and no pill calls it news', async () => {
  const one = await place.open(talk('anna'), {
    before: async ({ says }) => {
      for (let i = 0; i < 60; i++) await says('anna', `line ${i}`);
    },
  });
  await one.page.locator('.log .b').first().waitFor();
  await one.page.locator('.log').focus();
  await one.page.keyboard.press('Home');
  await one.page.locator('.log').getByText('line 59', { exact: true }).waitFor({ state: 'detached' });
  await one.box.fill('Sorry for the wait');
  await one.box.press('Enter');
  await one.page.locator('.log').getByText('Sorry for the wait').waitFor();
  await one.page.locator('.log').getByText('Sent', { exact: true }).waitFor();
  assert.equal(await one.page.locator('.jump').count(), 0);
  await one.leave();
});
