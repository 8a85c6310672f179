// An administrator connects an inbox to WhatsApp, and answers a customer with a template after the 24-hour window.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { desk } from './lib/consoleFixture.mjs';

const PHONE = { width: 390, height: 800 };
const DESK = { width: 1440, height: 900 };
const template = (name, text) => ({
  name,
  language: 'en_US',
  category: 'UTILITY',
  status: 'APPROVED',
  components: [{ type: 'BODY', text, example: { body_text: [['Anna', 'A-7']] } }],
});
const GRAPH = {
  '/100': { display_phone_number: '+49 30 5550100', verified_name: 'Example Shop' },
  '/100/messages': { messages: [{ id: 'wamid.out' }] },
  '/200/subscribed_apps': { data: [{}] },
  '/200/message_templates': { data: [template('hello', 'Hello!'), template('order', 'Hello {{1}}, {{2}} has left.')] },
};
let place;
const sent = [];
const meta = createServer((request, response) => {
  const answer = (status, body) => response.writeHead(status).end(JSON.stringify(body));
  const found = GRAPH[request.url.split('?')[0]];
  if (request.headers.authorization !== 'Bearer right') answer(401, { error: { code: 190 } });
  else if (request.method === 'GET') answer(200, found);
  else void json(request).then((message) => (sent.push(message), answer(200, found)));
});
before(async () => {
  place = await desk();
  await once(meta.listen(0, '127.0.0.1'), 'listening');
});
after(() => (meta.close(), meta.closeAllConnections(), place.close()));

const shot = (page, name) => process.env.SHOTS && page.screenshot({ path: `${process.env.SHOTS}/${name}.png` });

test('ci: WhatsApp is set up and tested, and a late reply is a template', async () => {
  const one = await place.open((s) => `/settings/inboxes/${s.ids.shop}/channel`, { self: 'Lindiwe', calm: true });
  const { page, box } = one;
  const button = (name) => page.getByRole('button', { name, exact: true });
  const look = async (name) => {
    await accessible(one, name);
    await shot(page, name);
    await page.setViewportSize(PHONE);
    await page.emulateMedia({ colorScheme: 'dark' });
    await narrow(one, name);
    await shot(page, `${name}-narrow`);
    await page.emulateMedia({ colorScheme: 'light' });
    await page.setViewportSize(DESK);
  };
  await page.getByLabel('Kind of channel').selectOption('whatsapp');
  await page.getByLabel('Phone number ID').fill('100');
  await page.getByLabel('Business account ID').fill('200');
  await page.getByLabel('Access token').fill('wrong');
  await page.getByLabel('App secret').fill('secret');
  await page.getByLabel('Address of the Graph API').fill(`http://127.0.0.1:${meta.address().port}`);
  await button('Create').click();
  await button('Test the saved settings').click();
  await page.getByText('The access token is wrong or has expired').waitFor();
  await page.getByLabel('Access token').fill('right');
  await page.getByLabel('Access token').press('Enter');
  await page.getByText('The access token is wrong or has expired').waitFor({ state: 'detached' });
  await page.setViewportSize({ width: 1280, height: 600 });
  await button('Test the saved settings').evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await button('Test the saved settings').click();
  await page.getByText('Example Shop +49 30 5550100').waitFor();
  await page.waitForFunction(
    () => document.querySelector('.channel-findings').getBoundingClientRect().bottom <= innerHeight + 1,
  );
  await shot(page, 'whatsapp-tested');
  await page.setViewportSize(DESK);
  await look('whatsapp-settings');

  const callback = await page.getByRole('textbox', { name: 'Callback URL' }).inputValue();
  const token = await page.getByRole('textbox', { name: 'Verify token' }).inputValue();
  const verified = await fetch(`${callback}?hub.mode=subscribe&hub.challenge=4711&hub.verify_token=${token}`);
  assert.equal(await verified.text(), '4711');
  const post = async (value) => {
    const changes = [{ field: 'messages', value: { metadata: { phone_number_id: '100' }, ...value } }];
    const body = JSON.stringify({ object: 'whatsapp_business_account', entry: [{ id: '200', changes }] });
    const headers = { 'X-Hub-Signature-256': `sha256=${createHmac('sha256', 'secret').update(body).digest('hex')}` };
    assert.equal((await fetch(callback, { method: 'POST', headers, body })).status, 200);
  };
  const write = (id, ago) =>
    post({
      contacts: [{ wa_id: '4917', user_id: 'DE.7', profile: { name: 'Mia' } }],
      messages: [
        { id, from: '4917', timestamp: `${Math.round(Date.now() / 1000) - ago}`, type: 'text', text: { body: id } },
      ],
    });
  await write('Where is my parcel?', 25 * 3600);
  const { Ines } = one.centre.agents;
  await page.goto(`${one.url}/all`);
  await page.locator('.arow', { hasText: 'Mia' }).getByText('WhatsApp').waitFor();
  const row = (await Ines.call('list', {})).rows.find((r) => r.name === 'Mia');
  await Ines.call('put_member', { queue: row.queue.id, agent: one.me.id, rank: 1 });
  await one.give(row.conv, 'Lindiwe');
  await page.goto(`${one.url}/c/${row.number}?id=${row.conv}`);
  await button('Send a template').waitFor();
  await look('whatsapp-closed');

  await button('Send a template').click();
  const sheet = page.getByRole('dialog', { name: 'Send a template' });
  await sheet.getByRole('combobox').selectOption('1');
  assert.equal(await sheet.getByLabel('Text for {{2}}').getAttribute('placeholder'), 'For example: A-7');
  await shot(page, 'whatsapp-examples');
  await sheet.getByLabel('Text for {{1}}').fill('Mia');
  await sheet.getByText('Hello Mia, {{2}} has left.').waitFor();
  await sheet.getByLabel('Text for {{2}}').fill('your parcel');
  await look('whatsapp-template');
  await sheet.getByRole('button', { name: 'Send', exact: true }).click();
  const line = (text) => page.locator('.m.out', { hasText: text });
  await line('Hello Mia, your parcel has left.').getByText('Sent', { exact: true }).waitFor();
  await post({ statuses: [{ status: 'read', biz_opaque_callback_data: sent[0].biz_opaque_callback_data }] });
  await line('your parcel').getByText('Seen').waitFor();

  await write('Thank you', 0);
  await page.getByText('left to reply').waitFor();
  await box.fill('You are welcome');
  await box.press('Enter');
  await line('welcome').getByText('Sent', { exact: true }).waitFor();
  assert.deepEqual(
    sent.map((m) => `${m.recipient}: ${m.template?.name ?? m.text.body}`),
    ['DE.7: order', 'DE.7: You are welcome'],
  );

  const answers = JSON.stringify({ street: 'Mühlenweg 3', floor: 2, flow_token: 't1' });
  const messages = [
    { text: { body: 'This one, please' }, context: { id: 'wamid.out' } },
    { text: { body: 'Your parcel was *destroyed*.' }, context: { forwarded: true } },
    { text: { body: 'Is it in stock?' }, context: { referred_product: { product_retailer_id: 'TENT-2P-GREEN' } } },
    { type: 'interactive', interactive: { nfm_reply: { response_json: answers } } },
    { type: 'reaction', reaction: { emoji: '👍', message_id: 'Thank you' } },
    { type: 'unsupported', unsupported: { type: 'poll' } },
  ];
  await post({ messages: messages.map((m, i) => ({ id: `added${i}`, from_user_id: 'DE.7', type: 'text', ...m })) });
  await page.locator('.added-quotation').getByText('You are welcome').waitFor();
  await page.locator('.added-form').getByText('street: Mühlenweg 3').waitFor();
  await page.locator('.added-system').waitFor();
  await page.locator('input[type=file]').setInputFiles({ name: 'a.zip', mimeType: '', buffer: Buffer.from('PK') });
  await page.getByText('This channel takes no files of this type').first().waitFor();
  await look('whatsapp-additions');
  const { events } = await Ines.call('history', { conv: row.conv });
  await Ines.call('delete_message', {
    conv: row.conv,
    seq: events.find((e) => e.body?.text === 'You are welcome').seq,
  });
  await page.locator('.added-quotation').getByText('In reply to an earlier message').waitFor();
});
