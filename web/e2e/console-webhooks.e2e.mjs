// An administrator sets up a webhook, sees its requests fail and succeed, replaces its secret, sends events again and deletes it.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

let place;
let status = 503;
const requests = [];
const receiver = createServer((request, response) => {
  void text(request).then((body) => {
    requests.push({ ...JSON.parse(body), signatures: request.headers['webhook-signature'].split(' ') });
    response.writeHead(status).end(status === 503 ? '<b>Back</b> after maintenance' : '');
  });
});
before(async () => {
  place = await desk();
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
});
after(() => (receiver.close(), receiver.closeAllConnections(), place.close()));

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: a webhook is created, tested, given a new secret and deleted', async () => {
  const one = await place.open('/settings/webhooks', { self: 'Lindiwe' });
  const { page } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const secret = page.getByRole('textbox', { name: 'Signing secret' });
  await page.getByRole('link', { name: 'New webhook' }).click();
  await page.getByLabel('Endpoint URL').fill('crm.example/hook');
  await page.keyboard.press('Enter');
  await page.locator('[name=url][aria-invalid] + [role=alert]').getByText('it must begin with https://').waitFor();
  await shot(page, 'webhook-fault');
  await page.getByLabel('Endpoint URL').fill(`http://127.0.0.1:${receiver.address().port}/hook`);
  await page.getByLabel('Name', { exact: true }).fill('CRM');
  await page.getByLabel('All events').uncheck();
  await page.getByLabel('message.created').check();
  await shot(page, 'webhook-form');
  await button('Create').click();
  const first = await secret.inputValue();
  assert.match(first, /^whsec_/);
  await button('Send a test').click();
  await page.locator('.attempts').getByText('<b>Back</b> after maintenance').waitFor();
  await accessible(one, 'a new webhook');

  status = 204;
  await button('Replace the secret').click();
  await page.evaluate(() => document.addEventListener('click', (e) => (window.clicks = e.detail)));
  await button('Replace').dblclick({ delay: 80 });
  assert.equal(await page.evaluate(() => window.clicks), 1, 'the second click does not reach the page');
  await page.waitForFunction(
    (old) => document.activeElement.value?.startsWith('whsec_') && document.activeElement.value !== old,
    first,
  );
  assert.equal(await secret.count(), 1, 'the old secret is gone');
  await button('Done').click();
  await button('Send a test').click();
  await page.locator('.attempts').getByText('Accepted with 204').waitFor();
  assert.deepEqual(
    requests.map((r) => [r.type, r.signatures.length]),
    [
      ['webhook.test', 1],
      ['webhook.test', 2],
    ],
  );

  await button('Send again since…').click();
  await page.getByLabel('Since', { exact: true }).fill('2999-01-01T00:00');
  await button('Send again').click();
  await page.getByText('Choose a time in the past.').waitFor();
  await shot(page, 'webhook-resend');
  await page.getByLabel('Since', { exact: true }).fill('2020-01-01T00:00');
  await button('Send again').click();
  await page.getByText('were sent again.').waitFor();
  const resent = requests.filter((r) => r.type === 'message.created').length;
  assert.ok(resent > 0, 'the messages of the scene');
  await page.getByText(`Accepted: ${resent}`).waitFor();
  await shot(page, 'webhook-resent');
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.locator('.attempts').scrollIntoViewIfNeeded();
  await shot(page, 'webhook-attempts');
  await narrow(one, 'a webhook');
  await page.locator('.attempts').scrollIntoViewIfNeeded();
  await shot(page, 'webhook-narrow');
  await page.getByLabel('Name', { exact: true }).fill('Unsaved');
  await button('Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByText('No webhooks yet').waitFor();
});

test('saving keeps the change of another tab, and leaving or disabling asks first', async () => {
  const { page } = await place.open('/settings/webhooks/new', { self: 'Lindiwe' });
  const button = (name, within = page) => within.getByRole('button', { name, exact: true });
  const list = page.getByRole('navigation', { name: 'Settings' }).getByRole('link', { name: 'Webhooks' });
  const host = `127.0.0.1:${receiver.address().port}`;
  await page.getByLabel('Endpoint URL').fill(`http://${host}/old`);
  await list.click();
  await button('Save and leave').click();
  await button('Done').click(); // the page stays for the secret

  const other = await page.context().newPage();
  await other.goto(page.url());
  await other.getByLabel('Endpoint URL').fill(`http://user:hunter2@${host}/new`);
  await button('Save', other).click();
  await other.getByText('Saved', { exact: true }).waitFor();
  await page.getByLabel('Name', { exact: true }).fill('Renamed');
  await list.click();
  await shot(page, 'webhook-leave');
  await button('Save and leave').click();
  const row = page.getByRole('listitem').filter({ hasText: 'Renamed' });
  await row.getByText(`http://…@${host}/new`).waitFor();

  await row.getByRole('link').click();
  await page.getByLabel('Enabled').uncheck();
  await button('Save').click();
  await button('Save', page.getByRole('dialog', { name: 'Disable this webhook?' })).click();
  await page.locator('button:disabled', { hasText: 'Send again since' }).waitFor();
  await list.click();
  await row.getByText('Disabled').waitFor();
});
