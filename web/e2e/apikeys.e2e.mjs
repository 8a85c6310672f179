// An administrator creates an API key, a program answers with it, and the key is revoked.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
before(async () => {
  place = await desk();
});
after(() => place.close());

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: a key is created, used by a program and revoked', async () => {
  const one = await place.open('/settings/api-keys', { self: 'Lindiwe' });
  const { page } = one;
  const create = page.getByRole('button', { name: 'New API key' });
  const focusReturns = () => create.and(page.locator(':focus')).waitFor();
  await create.click();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await focusReturns();
  await create.click();
  await page.getByLabel('Key name').fill('Order <b>desk</b>');
  await page.getByLabel('All permissions of the role').uncheck();
  await page.getByRole('button', { name: 'Create key' }).click();
  await page.getByRole('alert').getByText('Choose at least one permission.').waitFor();
  await page.getByLabel('conversation.read').check();
  await page.getByLabel('conversation.reply').check();
  await page.getByLabel('Expires').selectOption('After 30 days');
  await accessible(one, 'the form of a key');
  await shot(page, 'apikey-form');
  await page.getByRole('button', { name: 'Create key' }).click();
  const token = await page.getByRole('textbox', { name: 'Token' }).inputValue();
  const row = page.locator('.apikeys > li').filter({ hasText: 'Order <b>desk</b>' });
  await row.getByText('conversation.read, conversation.reply').waitFor();
  await page.emulateMedia({ colorScheme: 'dark' });
  await accessible(one, 'a new key in the dark');
  await shot(page, 'apikey-token');

  const call = async (command, body) => {
    const headers = { Authorization: `Bearer ${token}` };
    const url = new URL(`/api/v1/${command}`, page.url());
    return (await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) })).json();
  };
  const [{ conv, number }] = (await call('list', { status: 'open' })).rows;
  assert.ok((await call('send', { conv, text: 'Your parcel arrives on Monday.' })).seq > 0);
  assert.equal((await call('resolve', { conv })).details.permission, 'conversation.resolve');

  await page.getByRole('button', { name: 'Done' }).click();
  await focusReturns();
  await page.goto(new URL(`/c/${number}?id=${conv}`, page.url()).href);
  const message = page.locator('[data-line]').filter({ hasText: 'Your parcel arrives on Monday.' });
  await message.locator('.ft').getByText('Order <b>desk</b> (API)').waitFor();
  await shot(page, 'apikey-timeline');

  await page.goto(new URL('/settings/audit', page.url()).href);
  await page.locator('.audit').getByText('conversation.read, conversation.reply').waitFor();
  await page.getByRole('combobox', { name: /^Actor/ }).selectOption('Order <b>desk</b> (API)');
  await page.waitForURL(/who=key_/);

  await page.goto(new URL('/settings/api-keys', page.url()).href);
  await row.locator('dd').first().locator('time').waitFor();
  await narrow(one, 'the API keys');
  await shot(page, 'apikey-narrow');
  await row.getByRole('button', { name: /^Revoke/ }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Revoke' }).click();
  await page.getByText('No API keys yet').waitFor();
  await focusReturns();
  assert.equal((await call('list', {})).details.reason, 'revoked');
});
