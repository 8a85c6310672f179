// An administrator turns ratings on for a messaging channel, and the timeline shows what becomes of the requests.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';
import { until } from './lib/listen.mjs';

async function inspect(one, name, shown) {
  const { page } = one;
  const shot = async (kind) => {
    await shown.scrollIntoViewIfNeeded();
    if (process.env.SHOTS)
      await page.screenshot({ path: `${process.env.SHOTS}/${name}-${kind}.png`, animations: 'disabled' });
  };
  await shot('light');
  await accessible(one, name);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 800 });
  await narrow(one, name);
  await shot('phone');
  await page.emulateMedia({ colorScheme: 'light' });
  await page.setViewportSize({ width: 1440, height: 900 });
}

test('a customer rates with a button, and is not asked twice', async (t) => {
  let buttons;
  const connector = createServer(async (request, response) => {
    const { data } = await json(request);
    buttons ??= data.choices;
    response.end();
  });
  await once(connector.listen(0, '127.0.0.1'), 'listening');
  const place = await desk();
  t.after(() => (connector.close(), connector.closeAllConnections(), place.close()));
  const one = await place.open((s) => `/settings/inboxes/${s.ids.shop}/form`, { self: 'Lindiwe', calm: true });
  const { page } = one;
  const admin = one.centre.agents.Lindiwe;
  const inbox = one.ids.shop;
  await page.getByRole('switch', { name: 'Ask for ratings in messaging channels' }).check();
  const question = page.getByRole('textbox', { name: 'Rating question' });
  await question.fill('How did we do?');
  await page.getByRole('button', { name: /^Save/ }).click();
  await until(async () => (await admin.call('config')).inboxes.some((i) => i.rating_text), 'the settings');
  await inspect(one, 'rating-settings', question);

  const url = `http://127.0.0.1:${connector.address().port}/`;
  await admin.call('put_channel', { inbox, kind: 'api', name: 'Pigeon', url });
  const { token } = await admin.call('create_api_key', { name: 'Survey', role: 'administrator' });
  const call = async (command, body) => {
    const request = { method: 'POST', headers: { Authorization: `Bearer ${token}` }, body: JSON.stringify(body) };
    const response = await fetch(`${one.url}/api/v1/${command}`, request);
    const answer = await response.json();
    assert.ok(response.ok, `${command}: ${answer.code}`);
    return answer;
  };
  const receive = (text, value) => call('receive', { inbox, id: text, from: { id: '4917', name: 'Mia' }, text, value });
  const { conv } = await receive('Where is my parcel?');
  await call('send', { conv, text: 'It is on its way.' });
  await call('resolve', { conv });
  await until(() => buttons, 'the buttons');
  await receive('Thanks');
  await call('resolve', { conv });
  const { row } = await admin.call('view', { conv });
  await page.goto(`${one.url}/c/${row.number}?id=${conv}`);
  await page.getByText('No rating was requested: the customer was asked recently.').waitFor();
  await receive(buttons[2].label, buttons[2].value);
  await page.getByText('Rated good').first().waitFor();
  await assert.rejects(call('rate', { conv, score: 'fine' }), /rating_over/);

  // A program rates only what the customer has not rated.
  const other = await call('receive', { inbox, id: 'other', from: { id: '4918', name: 'Ole' }, text: 'Hello?' });
  await call('resolve', { conv: other.conv });
  await call('rate', { conv: other.conv, score: 'fine', comment: 'A bit slow' });
  const unrated = await admin.call('view', { conv: other.conv });
  await page.goto(`${one.url}/c/${unrated.row.number}?id=${other.conv}`);
  await inspect(one, 'rating-timeline', page.getByText('Submitted by Survey'));
});
