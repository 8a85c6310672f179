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

test('a webhook is created, tested, given a new secret and deleted', async () => {
  const one = await place.open('/settings/webhooks', { self: 'Lindiwe' });
  const { page } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const secret = page.getByRole('textbox', { name: 'Signing secret' });
  await page.getByRole('link', { name: 'New webhook' }).click();
  await page.getByLabel('Address of the receiver').fill('crm.example/hook');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('it is not an address such as').waitFor();
  await page.getByLabel('Address of the receiver').fill(`http://127.0.0.1:${receiver.address().port}/hook`);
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
  await button('Done').click();

  status = 204;
  await button('Replace the secret').click();
  await button('Replace').click();
  assert.notEqual(await secret.inputValue(), first);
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
  await button('Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await page.getByText('There are no webhooks yet').waitFor();
});
