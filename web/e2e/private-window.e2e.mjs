// A shop on another site, in a Chromium that gives its frames no storage: nothing that the customer writes is lost.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before, test } from 'node:test';
import { privateBrowser } from './lib/browser.mjs';
import { AWAY, centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { png } from './lib/picture.mjs';
import { startProxy } from './lib/proxy.mjs';
import { administrator, replyAsProgram } from './lib/rest.mjs';
import { ANNA, visitor } from './lib/visitor.mjs';

let place;
let admin;
let relay;
let server;
const customers = [];

before(async () => {
  place = await centre();
  admin = await administrator(place.demo);
  relay = await startProxy(place.demo.base);
  // Each page has the chat of the inbox that its address names.
  server = createServer((request, response) => {
    const key = new URL(request.url, relay.base).searchParams.get('inbox');
    response.writeHead(200, { 'Content-Type': 'text/html' }).end(`<!doctype html><title>Shop</title>
      <a href="/tents?inbox=${key}">Tents</a><script async src="${relay.base}/widget.js" data-key="${key}"></script>`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
after(async () => {
  await Promise.all(customers.map((one) => one.context.close()));
  server.close();
  await relay.stop();
  await place.close(AWAY);
});

/** The chat is at 127.0.0.1, so localhost is another site. */
const shop = (inbox) => `http://localhost:${server.address().port}/?inbox=${inbox}`;

async function customer(inbox) {
  const one = await visitor(privateBrowser, shop(inbox));
  customers.push(one);
  place.people.push(one);
  await one.open();
  await one.frame.getByLabel('How can we help?').waitFor();
  await assert.rejects(
    one.frame.locator('body').evaluate(() => localStorage.length),
    /Access is denied/,
  );
  return one;
}

/** Waits until the shop's page has stored a text, which takes a message from the frame. */
const stored = (page, text) =>
  page.waitForFunction((part) => JSON.stringify([localStorage, sessionStorage]).includes(part), text);

/** Runs in the next page only, and holds back the frame's request for its entries until releaseEntries is called. */
function holdEntries() {
  if (window !== top || sessionStorage.held) return;
  sessionStorage.held = 'yes';
  const hold = (event) => {
    if (event.data?.parley !== 'entries') return;
    event.stopImmediatePropagation();
    removeEventListener('message', hold);
    const { data, origin, source } = event;
    window.releaseEntries = () => dispatchEvent(new MessageEvent('message', { data, origin, source }));
  };
  addEventListener('message', hold);
}

const rowOf = (text) =>
  until(async () => (await admin.call('list')).rows.find((row) => row.last?.text === text), 'the conversation');

test('ci: in a private window, drafts, files and the lines of two tabs survive links and an outage', async () => {
  const inbox = await admin.changeInbox('Nordlicht Outdoor', {});
  const anna = await customer(inbox);
  const { page, frame } = anna;
  const followLink = async () => {
    const loaded = page.waitForEvent('load');
    await page.getByRole('link', { name: 'Tents' }).click();
    await loaded;
  };

  await frame.getByLabel('How can we help?').fill('Is the tent');
  await stored(page, 'Is the tent');
  await followLink();
  assert.equal(await frame.getByLabel('How can we help?').inputValue(), 'Is the tent');
  const marta = await place.agent();
  await marta.presence('Online');
  await anna.begin({ ...ANNA, text: 'Is the tent warm?' });
  await marta.accept();
  await anna.with('Marta Kowalczyk');

  await anna.attach({ name: 'tent.png', mimeType: 'image/png', buffer: png() });
  await anna.box.fill('I mean this');
  await Promise.all([stored(page, 'I mean this'), stored(page, 'image/png')]);
  // A busy page gives the draft and the file back after the chat has shown the conversation.
  await page.addInitScript(holdEntries);
  await followLink();
  await anna.box.waitFor();
  await page.waitForFunction(() => window.releaseEntries);
  await page.evaluate(() => window.releaseEntries());
  await until(async () => (await anna.box.inputValue()) === 'I mean this', 'the draft');
  await anna.box.press('Enter');
  await marta.line('I mean this').waitFor();
  await marta.page.locator('.log img').first().waitFor();

  const tab = await visitor({ newContext: () => anna.context }, shop(inbox));
  place.people.push(tab);
  await tab.open();
  await tab.line('I mean this').waitFor();
  relay.cut();
  for (const [one, text] of [
    [anna, 'one'],
    [tab, 'two'],
    [anna, 'three'],
  ]) {
    await one.frame.getByText('No connection.').waitFor();
    await one.say(text);
    await one.frame.locator('.wo', { hasText: text }).getByText('Goes out when you are back').waitFor();
  }
  await stored(page, 'three');
  await tab.page.close();
  await page.reload();
  relay.heal();
  await page.reload();
  await marta.line('three').waitFor();
  await marta.say('Down to minus five');
  await anna.line('Down to minus five').waitFor();
  const said = ['Is the tent warm?', 'I mean this', 'one', 'two', 'three', 'Down to minus five'];
  assert.deepEqual([await marta.lines(), await anna.lines()], [said, said]);

  await admin.call('resolve', { conv: (await rowOf('Down to minus five')).conv });
  await frame.getByRole('button', { name: 'More' }).click();
  await frame.getByRole('menuitem', { name: 'Read the chat again' }).click();
  await frame.getByRole('log').getByText('This was marked as solved').waitFor();
  await anna.context.close();
});

test('ci: a photo goes with "Leave a message", and its customer keeps the chat when the inbox is archived', async () => {
  const inbox = await admin.changeInbox('Nordlicht advice', {});
  const anna = await customer(inbox);
  const { page, frame } = anna;
  await anna.begin({ ...ANNA, text: 'My pole is bent' });
  const { conv } = await rowOf('My pole is bent');
  await anna.attach({ name: 'pole.png', mimeType: 'image/png', buffer: png() });
  await anna.box.fill('It looks like this');
  await frame.getByRole('button', { name: 'Leave a message' }).click();
  await frame.locator('form.ask').getByRole('button', { name: 'Leave a message' }).click();
  await frame
    .getByText(/^We have your message, number/)
    .first()
    .waitFor();
  const { events } = await admin.call('history', { conv });
  const { text, files } = events.findLast(({ ev }) => ev === 'message').body;
  assert.deepEqual([text, files.map(({ name }) => name)], ['It looks like this', ['pole.png']]);

  await admin.call('resolve', { conv });
  await until(() => admin.changeInbox('Nordlicht advice', { archived: true }).catch(() => false), 'the archiving');
  await anna.say('One more thing');
  await rowOf('One more thing');
  await page.reload();
  await replyAsProgram(place.demo, admin, conv, 'A new pole is on its way');
  await anna.line('A new pole is on its way').waitFor();

  const ben = await place.visitor({ url: `${place.demo.base}/chat/${inbox}`, hosted: true });
  await ben.frame.getByRole('heading', { name: 'This chat is closed' }).waitFor();
  const warned = ben.page.waitForEvent('console', (message) => message.text().includes('is archived'));
  await ben.page.goto(shop(inbox));
  await warned;
  assert.equal(await ben.page.locator('#parley').count(), 0);
});
