// An agent asks a carrier about a customer's parcel.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessibleInBothSchemes, narrow } from './lib/axe.mjs';
import { launch } from './lib/browser.mjs';
import { peaceful } from './lib/centre.mjs';
import { startPagetest } from './lib/pagetest.mjs';
import { sideScene } from './lib/sideScene.mjs';

let browser;
let centres;
before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
});
after(async () => {
  await browser.close();
  await centres.close();
});

test('ci: an agent forwards a message, answers the carrier, and replies with copies', async () => {
  const { centre, conv, anna, marta, connectMail, mail, answer } = await sideScene(browser, centres);
  const { page } = marta;
  const dialog = page.getByRole('dialog');
  const field = (name) => page.getByRole('textbox', { name, exact: true });
  const message = field('Message to the third party');
  const sideMessage = (hasText) => page.locator('.side-message', { hasText });
  const errorAt = (name, text) =>
    page
      .locator('.side-field', { has: field(name).and(page.locator(':focus')) })
      .getByText(text)
      .waitFor();

  await page.locator('.thead').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Forward' }).click();
  await dialog.getByText('no account for sending e-mail').waitFor();
  await page.keyboard.press('Escape');
  await connectMail();

  await marta.line('parcel 1 of 2').hover();
  await page.getByRole('button', { name: 'Forward this message' }).click();
  await message.fill('Where is parcel 4711?');
  for (const [to, error] of [
    ['per@carrier', 'not an e-mail address'],
    ['help@shop.example', 'one of your inboxes'],
  ]) {
    await field('To').fill(to);
    await message.press('Control+Enter');
    await errorAt('To', error);
  }
  await accessibleInBothSchemes(marta, 'the form');
  await field('To').fill('Holm, Per <per@carrier.example>; depot@carrier.example');
  await dialog.getByLabel('on hold').check();
  const dataTransfer = await page.evaluateHandle(() => {
    const dropped = new DataTransfer();
    dropped.items.add(new File(['Two poles'], 'claim.txt'));
    return dropped;
  });
  await dialog.dispatchEvent('drop', { dataTransfer });
  await dialog.locator('.tray li:not(:has(progress))').waitFor();
  assert.equal(await page.locator('.comp .tray').count(), 0, 'the file is not for the customer');

  // The draft survives a reload.
  await page.reload();
  await marta.box.waitFor();
  await page.keyboard.press('Shift+F');
  await dialog.getByText('Messages: 1, files: 1').waitFor();
  await message.press('Control+Enter');
  const question = await mail('Where is parcel 4711?');
  for (const part of ['depot@carrier.example', 'parcel 1 of 2', 'tent.png', 'claim.txt'])
    assert.ok(question.includes(part), part);
  assert.doesNotMatch(question, /Third loss|without its poles|anna@/);
  await sideMessage('4711').getByText('Sent', { exact: true }).waitFor();
  await page.locator('.thead').getByText('On hold').waitFor();

  await page.getByRole('link', { name: /^All conversations/ }).click();
  await page.locator('.log').waitFor({ state: 'detached' });
  await answer(question, 'It is in our depot.', 'Cc: anna@posteo.example');
  await page.locator('.toast', { hasText: 'A third party has answered' }).getByRole('button', { name: 'Open' }).click();
  await marta.row('A third party has answered').waitFor();
  await sideMessage('our depot').getByText('The customer was in copy').waitFor();
  await accessibleInBothSchemes(marta, 'the timeline');

  await sideMessage('our depot').press('r');
  await message.fill('Deliver it tomorrow.');
  await page.setViewportSize({ width: 360, height: 740 });
  await narrow(marta, 'the form on a phone');
  await dialog.getByRole('button', { name: 'Send to third party' }).click();
  assert.doesNotMatch(await mail('Deliver it tomorrow.'), /anna@/);

  await page.getByRole('button', { name: 'Cc, Bcc' }).click();
  await field('Cc').fill('per@elsewhere.example');
  await field('Bcc').fill('claims@shop.example');
  await marta.say('The poles come soon.');
  await errorAt('Cc', 'Allowed domains');
  await field('Cc').fill('store@shop.example');
  await marta.box.press('Enter');
  await page.locator('.m', { hasText: 'claims@shop.example' }).getByText('Sent', { exact: true }).waitFor();
  await field('Bcc').waitFor({ state: 'detached' });
  await centre.pass(20_000); // after which replies to tickets are sent
  assert.match(await mail('The poles come soon.'), /^Cc: .*store@shop\.example/m);
  assert.doesNotMatch(JSON.stringify(await anna.call('history', { conv })), /parcel 4711|depot|tomorrow|claims@/);
  peaceful(marta);
});
