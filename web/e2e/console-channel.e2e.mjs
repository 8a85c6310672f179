// An administrator connects an inbox to a messaging channel, and answers a customer within its limits.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { ask } from './lib/rest.mjs';

const PHONE = { width: 390, height: 800 };
let place;
let refusing = false;
const replies = [];
const connector = createServer((request, response) => {
  void json(request).then(({ data }) => {
    replies.push(data);
    response.writeHead(refusing ? 422 : 204).end(refusing ? '{"reason": "The pigeon is tired."}' : '');
  });
});
before(async () => {
  place = await desk();
  await once(connector.listen(0, '127.0.0.1'), 'listening');
});
after(() => (connector.close(), connector.closeAllConnections(), place.close()));

async function shot(page, name) {
  if (!process.env.SHOTS) return;
  for (const colorScheme of ['dark', 'light']) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: `${process.env.SHOTS}/${name}-${colorScheme}.png`, animations: 'disabled' });
  }
}

test('ci: a channel is set up, and replies follow its limits and show their state', async () => {
  const one = await place.open((s) => `/settings/inboxes/${s.ids.shop}/channel`, { self: 'Lindiwe', calm: true });
  const { page, box } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.getByLabel('Kind of channel').selectOption('api');
  await page.getByLabel('Name of the channel').fill('Pigeon');
  await page.getByLabel('Address of the connector').fill(`http://127.0.0.1:${connector.address().port}/`);
  await page.getByLabel('Longest reply').fill('20');
  await page.getByLabel('Largest file').fill('0');
  await page.getByLabel('Reply window, in hours').fill('24');
  await button('Create').click();
  const token = await page.getByRole('textbox', { name: 'Token' }).inputValue();
  await button('Replace the token').waitFor();
  await accessible(one, 'a new channel');
  await shot(page, 'channel-settings');
  await page.setViewportSize(PHONE);
  await narrow(one, 'the tab of a channel');
  await shot(page, 'channel-settings-narrow');
  await page.setViewportSize({ width: 1440, height: 900 });
  await button('Done').click();

  const call = async (command, body) => (await ask(one.url, command, body, `Bearer ${token}`)).body;
  const receive = (id, more) =>
    call('receive', { inbox: one.ids.shop, id, from: { id: '4917', name: 'Mia' }, text: `Message ${id}`, ...more });
  const { conv } = await receive('1', { at: Date.UTC(2020, 0) });
  const { row } = await one.centre.agents.Ines.call('view', { conv });
  await one.centre.agents.Ines.call('put_member', { queue: row.queue.id, agent: one.me.id, rank: 1 });
  await page.goto(`${one.url}/all`);
  await page.locator('.arow', { hasText: 'Mia' }).getByText('Pigeon').waitFor();
  await one.give(conv, 'Lindiwe');
  await page.goto(`${one.url}/c/${row.number}?id=${conv}`);
  await page.getByText('The reply window of Pigeon is closed').waitFor();
  await page.getByRole('region', { name: 'Customer' }).getByText('4917').waitFor();
  await box.fill('Hello Mia');
  const send = page.locator('.comp .btn.pri').first();
  assert.equal(await send.isDisabled(), true);
  await page
    .locator('.m:not(.out)')
    .getByText(/^Written /)
    .waitFor();
  await shot(page, 'channel-closed');

  await receive('2');
  await page.getByText('left to reply').waitFor();
  assert.equal(await button('Attach a file').isDisabled(), true);
  await box.press('Enter');
  const line = (text) => page.locator('.m.out', { hasText: text });
  await line('Hello Mia').getByText('Sent', { exact: true }).waitFor();
  await call('report_delivery', { id: replies[0].id, status: 'read' });
  await line('Hello Mia').getByText('Seen').waitFor();

  refusing = true;
  await box.fill('This is more than twenty characters');
  await page.locator('.cnt.over').waitFor();
  assert.equal(await send.isDisabled(), true);
  await box.fill('It is on its way');
  await box.press('Enter');
  await line('on its way').getByText('Not sent: The pigeon is tired').waitFor();
  await accessible(one, 'a failed reply');
  await page.emulateMedia({ colorScheme: 'dark' });
  await shot(page, 'channel-failed');
  await page.setViewportSize(PHONE);
  await narrow(one, 'a failed reply');
  await shot(page, 'channel-failed-narrow');
  const here = page.url();
  await page.goto(`${one.url}/wall`);
  await page.getByText('have not arrived, or may not have').scrollIntoViewIfNeeded();
  await shot(page, 'channel-wall-narrow');
  await page.goto(here);
  refusing = false;
  await button('Send again').click();
  await line('on its way').getByText('Sent', { exact: true }).waitFor();
  assert.deepEqual(
    replies.map((r) => `${r.to}: ${r.text}`),
    ['4917: Hello Mia', '4917: It is on its way', '4917: It is on its way'],
  );

  await page.setViewportSize({ width: 1440, height: 900 });
  await line('on its way').hover();
  await line('on its way').locator('[data-delete]').click();
  await page.getByText('It stays in the customer’s app').waitFor();
  await shot(page, 'channel-delete');
  await page.setViewportSize(PHONE);
  await narrow(one, 'the question before a deletion');
  await shot(page, 'channel-delete-narrow');
});
