// The demo's bot answers a customer and hands over; an agent gives the conversation back and takes it again.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';

let place;
before(async () => (place = await centre()));
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: a conversation goes from the bot to an agent and back', async () => {
  const marta = await place.agent(0);
  const { page } = marta;
  await marta.presence('Online');
  const anna = await place.visitor();
  await anna.page.getByRole('link', { name: 'Try the chat with a bot' }).click();
  await anna.page.waitForURL(place.demo.bot_url);
  await anna.open();
  await anna.say('Hello');
  await anna.frame.getByRole('button', { name: 'Something else' }).click();

  await page.locator('.offer').getByText('The question is not about delivery or returns.').waitFor();
  await shot(page, 'bot-offer');
  await marta.accept();
  const log = page.locator('.log');
  await log.getByText('The bot Robin handed over.').waitFor();
  await log.getByText('Robin (bot)').first().waitFor();

  await page.getByRole('button', { name: 'Set status' }).click();
  await page.getByRole('menuitem', { name: 'Back to the bot' }).click();
  await marta.line('Hello! I can help with delivery and returns').nth(1).waitFor();
  await log.getByText('You gave it back to the bot.').waitFor();
  await shot(page, 'bot-returned');
  const since = Date.now();
  await page.getByRole('button', { name: 'Open and take over' }).click();
  // Resolve appears at the same place, and does not take a second click at first.
  await page.getByRole('button', { name: 'Resolve', exact: true }).click({ trial: true });
  assert.ok(Date.now() - since >= 1000);
  await log.getByText('You took it from the bot.').waitFor();
  await anna.with('Marta Kowalczyk');
});

test('ci: an administrator creates a bot, gives it an inbox, and reads the handovers', async () => {
  const admin = await place.agent(0, { url: place.demo.admin_url });
  const { page } = admin;
  await page.goto(`${place.demo.base}/settings/bots`);
  await page.getByRole('listitem').filter({ hasText: 'Robin' }).getByText('Nordlicht bot').waitFor();
  await page.getByRole('link', { name: 'New bot' }).click();
  await page.getByLabel('Name', { exact: true }).fill('Kim');
  await page.getByLabel('Endpoint URL').fill(`${place.demo.base}/demo/bot`);
  await page.getByRole('button', { name: 'Create', exact: true }).click();
  assert.match(await page.getByRole('textbox', { name: 'Token' }).inputValue(), /^pak_/);
  await accessible(admin, 'a new bot');
  await shot(page, 'bot-settings');

  await page.getByRole('link', { name: 'Choose it in an inbox' }).click();
  await page.getByRole('link', { name: 'Nordlicht advice' }).click();
  await page.locator('.sjump a[href$="/work"]').click();
  await page.getByRole('combobox', { name: /^Bot/ }).selectOption({ label: 'Kim' });
  await page.getByRole('textbox', { name: /^Handover message/ }).fill('A colleague will answer.');
  await shot(page, 'bot-inbox');
  await page.getByRole('button', { name: /^Save/ }).click();
  await page.getByRole('link', { name: 'Bots', exact: true }).click();
  await page.getByRole('listitem').filter({ hasText: 'Kim' }).getByText('Nordlicht advice').waitFor();

  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto(`${place.demo.base}/reports?figure=bot_handovers&by=reason&period=today`);
  await page.getByRole('row', { name: /Decided by the bot/ }).waitFor();
  await shot(page, 'bot-report');
  await page.goto(`${place.demo.base}/settings/bots`);
  await page.getByRole('link', { name: 'Kim' }).click();
  await narrow(admin, 'a bot');
  await shot(page, 'bot-narrow');
});
