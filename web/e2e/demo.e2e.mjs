// The start page of the demo: doors, a tour that ticks itself off, customers to switch on, and both sides in one window.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { accessible, narrow } from './lib/axe.mjs';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { administrator, stranger } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';
import { person } from './lib/browser.mjs';

let place;

before(async () => {
  place = await centre();
});
after(async () => place.close());

async function start(options) {
  const one = await person(place.browser, options);
  await one.page.goto(place.demo.demo_url);
  await one.page.getByRole('heading', { name: 'Your contact centre is running' }).waitFor();
  await one.page.getByText(/ten minutes/).waitFor();
  return one;
}
const step = ({ page }, title) => page.locator('.try li', { hasText: title });

test('ci: the first minute: one line reaches the agent, and the bot knows an order', async (t) => {
  const own = await centre({ history: true });
  t.after(() => own.close());
  const { page } = await person(own.browser, { viewport: { width: 1440, height: 900 } });
  await page.goto(`${own.demo.demo_url}side-by-side/`);
  const chat = page.frameLocator('iframe[title^="The shop"]').frameLocator('iframe[title=Chat]');
  const desk = page.frameLocator('iframe[title^="The console"]');
  await chat.getByRole('textbox').fill('Is the tent waterproof?');
  await chat.getByRole('textbox').press('Enter');
  await desk.locator('section.offer', { hasText: 'Is the tent waterproof?' }).waitFor();
  assert.equal(await desk.locator('a[href$="/home"] .t-warn').count(), 0);

  const anna = await own.visitor({ url: own.demo.bot_url });
  await anna.open();
  await anna.say('Where is my order 1001?');
  await anna.line('It arrives tomorrow').waitFor();
  await anna.page.goto(own.demo.shop_url);
  const help = anna.page.getByRole('link', { name: 'Help centre' });
  const [articles] = await Promise.all([anna.context.waitForEvent('page'), help.click()]);
  await articles.getByRole('link', { name: 'Orders and delivery' }).waitFor();
  await anna.page.getByRole('link', { name: 'Try the chat with a form' }).click();
  await anna.page.waitForURL(/key=/);
  await anna.open();
  await anna.frame.locator('select[name=topic]').waitFor();
});

test('a door’s link works once: used, it says so and offers another', async () => {
  const one = await start();
  const door = one.page.locator('.door', { hasText: 'Jonas, agent' });
  const [desk] = await Promise.all([one.context.waitForEvent('page'), door.click()]);
  await desk.locator('.me, .tabbar').first().waitFor({ state: 'attached' });
  await door.getByText('used').waitFor();
  const earlier = await one.page.locator('.door', { hasText: 'Marta, agent' }).getAttribute('href');
  await door.getByText('Get a new link').click();
  await door.getByText('once, 30 min').waitFor();
  assert.notEqual(await one.page.locator('.door', { hasText: 'Marta, agent' }).getAttribute('href'), earlier);
  await one.context.close();
});

test('everyday: both sides at once: a customer on the left, an agent on the right, and the tour ticks itself off', async () => {
  const one = await person(place.browser, { viewport: { width: 1440, height: 900 } });
  const { page } = one;
  await page.goto(`${place.demo.demo_url}side-by-side/`);
  const shop = page.frameLocator('iframe[title^="The shop"]');
  const desk = page.frameLocator('iframe[title^="The console"]');
  await desk.locator('.me, .tabbar').first().waitFor({ state: 'attached' });
  await page.getByText('Write as a customer').waitFor();
  await desk.locator('.me .l2', { hasText: 'Online' }).waitFor({ state: 'attached' });
  const chat = shop.frameLocator('iframe[title=Chat]');
  await chat.getByLabel('How can we help?').fill('Both of us in one window');
  await chat.getByRole('button', { name: 'Start the chat' }).click();
  await desk
    .locator('section.offer')
    .getByRole('button', { name: /^Accept/ })
    .click();
  await page.getByText('Accept as Marta, answer, leave a note').waitFor();
  await narrow(one, 'side by side');
  assert.equal(
    (await page.locator('.step .done').first().boundingBox()).height,
    6,
    'what is done is a mark of the tour',
  );
  await one.context.close();
  assert.deepEqual(one.complaints, []);

  const marta = await place.agent(0, { url: (await fresh('Marta')).url });
  await marta.page.locator('a.cv').first().click();
  await marta.say('I am here');
  await marta.note('The left window is me');
  const page2 = await start();
  await until(async () => /done/.test(await step(page2, 'Accept as Marta').getAttribute('class')), 'the second step');
  assert.match(await step(page2, 'Write as a customer').textContent(), /done/);
  await page2.context.close();
});

/** A one-time link of somebody, as the page gets it. */
async function fresh(first) {
  const state = await (await fetch(`${place.demo.demo_url}state`)).json();
  return state.people.find((p) => p.name.startsWith(first));
}

test('the line of the last step puts the chat on any page, also on a file', async () => {
  const one = await start({ permissions: ['clipboard-read', 'clipboard-write'] });
  await step(one, 'Paste this line').getByRole('button', { name: 'Copy the line' }).click();
  await until(async () => /done/.test(await step(one, 'Paste this line').getAttribute('class')), 'the step');
  const line = await one.page.evaluate(() => navigator.clipboard.readText());
  const folder = mkdtempSync(join(tmpdir(), 'page-'));
  writeFileSync(join(folder, 'page.html'), `<!doctype html><title>My page</title><h1>My page</h1>${line}`);
  const customer = await place.visitor({ url: `file://${folder}/page.html` });
  await customer.open();
  await customer.begin({ ...ANNA, text: 'From my own page' });
  await customer.line('From my own page').waitFor();
  rmSync(folder, { recursive: true });
  await one.context.close();
});

test('without TLS there is no clipboard, and copying works', async () => {
  const one = await person(place.browser);
  await one.page.addInitScript(() => Object.defineProperty(Navigator.prototype, 'clipboard', { value: undefined }));
  await one.page.goto(place.demo.demo_url);
  await step(one, 'Paste this line').getByRole('button', { name: 'Copy the line' }).click();
  await step(one, 'Paste this line').getByRole('button', { name: 'Copied' }).waitFor();
  await one.page.evaluate(() => (document.body.innerHTML = '<textarea></textarea>'));
  await one.page.locator('textarea').focus();
  await one.page.keyboard.press('Control+V');
  assert.match(await one.page.locator('textarea').inputValue(), /^<script async src="http.*widget\.js" data-key="inb_/);
  await one.context.close();
});

test('customers are switched on, are answered, and are paused; foreign pages can not do that', async () => {
  const one = await start();
  await one.page.getByRole('button', { name: 'Black Friday' }).click();
  await one.page.getByText('600', { exact: true }).waitFor();
  await until(
    async () => /[1-9]\d* (is|are) here now/.test(await one.page.locator('.here').textContent()),
    'somebody in the shop',
    60_000,
  );
  const ines = await place.supervisor();
  await ines.page.goto(`${place.demo.base}/wall`);
  await ines.page.getByText('Aylin Demir').first().waitFor();
  const admin = await administrator({ ...place.demo, admin_url: (await fresh('Lindiwe')).url });
  const answered = async () => {
    const { rows } = await admin.call('list', {});
    return rows.some((row) => row.email?.endsWith('@nordlicht.example') && row.last?.from === 'agent');
  };
  await until(answered, 'the answer of a simulated agent', 60_000);
  await ines.context.close();
  const { inbox } = await (await fetch(`${place.demo.demo_url}state`)).json();
  const { conv } = await stranger(place.demo.base, inbox)('start', { ...ANNA, text: 'I am not simulated' });
  const declined = async () => (await admin.call('history', { conv })).events.some((e) => e.body?.why === 'declined');
  await until(declined, 'a simulated agent leaves a person to people', 60_000);
  await one.page.getByRole('button', { name: 'Pause' }).click();
  await one.page.getByText('Nobody new comes while paused').waitFor();
  await until(async () => /done/.test(await step(one, 'Fill the room').getAttribute('class')), 'the last step');
  await accessible(one, 'paused');
  await one.context.close();
  const form = await fetch(`${place.demo.demo_url}customers`, {
    method: 'POST',
    body: '{"an_hour":600}',
    headers: { 'Content-Type': 'text/plain' },
  });
  assert.equal(form.status, 415);
  const much = await fetch(`${place.demo.demo_url}customers`, {
    method: 'POST',
    body: '{"an_hour":601}',
    headers: { 'Content-Type': 'application/json' },
  });
  assert.equal(much.status, 422);
});

test('an agent who was deactivated has no door, and the page goes on', async () => {
  const admin = await administrator(place.demo);
  const { agents } = await admin.call('config');
  await admin.call('put_agent', { ...agents.find((a) => a.name === 'Jonas Berger'), deactivated: true });
  const state = await (await fetch(`${place.demo.demo_url}state`)).json();
  assert.deepEqual(
    state.people.map((p) => p.name.split(' ')[0]),
    ['Marta', 'Ines', 'Lindiwe'],
  );
});
