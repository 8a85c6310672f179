// What sites do with the chat: several subdomains, another inbox without a reload, routes behind #, values of other types.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, replyAsProgram } from './lib/rest.mjs';

let place;
let admin;
let server;
let advice;
let outdoor;
let html = '';
before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  advice = await admin.changeInbox('Nordlicht advice', {});
  outdoor = await admin.changeInbox('Nordlicht Outdoor', {});
  server = createServer((_, response) => response.writeHead(200, { 'Content-Type': 'text/html' }).end(html));
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
after(() => {
  server.close();
  for (const one of place.people) one.strangers = one.strangers.filter((url) => !url.includes('.shop.localhost:'));
  return place.close();
});

const site = (subdomain) => `http://${subdomain}.shop.localhost:${server.address().port}/`;

function visit(body, attributes = '') {
  const loader = `<script async src="${place.demo.base}/widget.js" data-key="${advice}" ${attributes}></script>`;
  html = `<!doctype html><title>Home</title><body>${body}${loader}`;
  return place.visitor({ url: site('www') });
}

/** Begins a conversation and returns it as agents see it. */
async function begin(anna, text) {
  await anna.open();
  await anna.begin({ name: 'Anna', email: 'anna@posteo.example', text });
  const find = async () => (await admin.call('list')).rows.find((row) => row.last?.text === text);
  return until(find, 'the conversation');
}

/** Waits until the cookie of the site says that the next page has to load the chat. */
function remembered(anna) {
  const known = ({ value }) => JSON.parse(decodeURIComponent(value)).known;
  return until(async () => (await anna.context.cookies()).some(known), 'the cookie');
}

test('ci: an answer is announced on another subdomain, and a logout there holds for both', async () => {
  const anna = await visit('Shop', 'data-cookie-domain="shop.localhost"');
  assert.deepEqual(await anna.context.cookies(), []);
  const { conv } = await begin(anna, 'Is the tent warm?');
  await remembered(anna);
  await anna.page.goto(site('app'));
  await replyAsProgram(place.demo, admin, conv, 'Down to minus five');
  await anna.page.getByRole('button', { name: 'Open chat, 1 new message' }).waitFor();

  // The page is left before the frame has got the message.
  await anna.page.route('**/widget/?*', () => {});
  await anna.page.reload({ waitUntil: 'commit' });
  await anna.page.waitForFunction(() => window.$parley);
  await anna.page.evaluate(() => window.$parley.logout());
  await anna.page.goto('about:blank');
  await anna.page.unrouteAll();
  await anna.page.goto(site('www'));
  await anna.page.evaluate(() => window.$parley.open());
  await anna.frame.getByRole('button', { name: 'Start the chat' }).waitFor();
});

test('an answer is announced to a visitor who left the page before the server confirmed her first message', async () => {
  const anna = await visit('Shop', 'data-cookie-domain="shop.localhost"');
  let started = false;
  await anna.context.routeWebSocket(/\/ws\b/, (page) => {
    const gateway = page.connectToServer();
    const onFirstPage = anna.page.url() === site('www');
    page.onMessage((text) => {
      started ||= JSON.parse(text).cmd === 'start';
      gateway.send(text);
    });
    gateway.onMessage((text) => {
      if (!started || !onFirstPage) page.send(text);
    });
  });
  await anna.page.reload();
  const { conv } = await begin(anna, 'Is the tent dry?');
  await remembered(anna);
  await anna.page.goto(site('app'));
  await replyAsProgram(place.demo, admin, conv, 'In any rain');
  await anna.page.getByRole('button', { name: 'Open chat, 1 new message' }).click();
  await anna.line('In any rain').waitFor();
  assert.deepEqual(await anna.lines(), ['Is the tent dry?', 'In any rain']);
});

test('ci: the script of another inbox replaces the chat', async () => {
  const anna = await visit('Shop');
  await anna.open();
  await anna.frame.getByRole('button', { name: 'Start the chat' }).waitFor();
  await anna.page.evaluate((key) => {
    const first = document.querySelector('[data-key]');
    const second = Object.assign(document.createElement('script'), { src: first.src });
    second.dataset.key = key;
    first.replaceWith(second);
  }, outdoor);
  assert.equal((await begin(anna, 'I want to return a stove')).inbox, outdoor);
  assert.equal(await anna.page.locator('#parley').count(), 1);
});

test('ci: agents see a route behind # and the converted values of a page', async () => {
  for (const [key, type] of Object.entries({ order_id: 'text', seats: 'number', since: 'date' }))
    await admin.call('put_attribute', { key, name: key, type, subject: 'conversation', website: true });
  const marta = await place.agent();
  await marta.presence('Online');
  const anna = await visit(`
    <script>$parley = [['setCustomAttributes', { order_id: 4471, seats: '12', since: '2020-05-06T10:00:00Z' }]]</script>
    <a href="#/orders/7?tab=bill" onclick="document.title = 'Order seven'">Order</a>`);
  const { conv } = await begin(anna, 'Where is my order?');
  const { id: agent } = (await admin.call('config')).agents.find(({ name }) => name.startsWith('Marta'));
  await admin.call('assign', { conv, agent, forced: true });
  await marta.page.getByText('Where is my order?').first().click();
  await anna.page.getByRole('link', { name: 'Order' }).click();
  await marta.page.getByText('Order seven').first().waitFor();
  assert.equal(marta.heard('visits').at(-1).pages[0].page, `${site('www')}#/orders/7`);
  const { attributes } = (await admin.call('view', { conv })).row;
  assert.deepEqual(attributes, { order_id: '4471', seats: 12, since: '2020-05-06' });

  const seats = marta.page.getByRole('textbox', { name: 'seats' });
  await seats.clear();
  await seats.pressSequentially('1,250\n');
  await until(async () => (await admin.call('view', { conv })).row.attributes.seats === 1250, 'a thousand and more');
  await seats.fill('00340434161094042557');
  await marta.page.keyboard.press('Enter');
  await marta.page.getByText('This number has too many digits').waitFor();
});

test('ci: the form refuses a number whose digits would be lost, and an emoji has the colour of text', async () => {
  await admin.call('put_attribute', { key: 'parcel', name: 'Parcel', type: 'number', subject: 'conversation' });
  await admin.changeInbox('Nordlicht advice', { form: ['parcel'] });
  const anna = await visit('Shop');
  await anna.open();
  await anna.frame.getByLabel('Parcel').fill('00340434161094042557');
  await anna.begin({ text: '❤' });
  await anna.frame.getByText('This number has too many digits').waitFor();
  await anna.frame.getByLabel('Parcel').fill('4,711');
  await anna.begin({ text: '❤' });
  const started = async () => (await admin.call('list')).rows.find((row) => row.last?.text === '❤');
  const { conv } = await until(started, 'the conversation');
  assert.equal((await admin.call('view', { conv })).row.attributes.parcel, 4711);
  const [own, text] = await anna.frame
    .locator('.b.big')
    .evaluate((emoji) => [emoji, document.body].map((one) => getComputedStyle(one).color));
  assert.equal(own, text);
});
