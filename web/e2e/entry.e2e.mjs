// Other ways into the chat than its launcher: the hosted page, links and buttons of a site, and a window of its own.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { host } from './fake/gateway.mjs';
import { launch, person } from './lib/browser.mjs';
import { leave } from './lib/host.mjs';
import { until } from './lib/listen.mjs';
import { startPagetest } from './lib/pagetest.mjs';

let browser;
let centres;
let centre;
let key;
let site;

before(async () => {
  [browser, centres] = await Promise.all([launch(), startPagetest()]);
  centre = await centres.open();
  key = (await centre.config).inboxes.find((inbox) => inbox.anonymous).id;
  const inside = `<a id="text" href="${centre.url}/chat/${key}" data-parley>Chat with us</a> <button id="icon" type="button" data-parley><b>?</b></button>`;
  site = await host(centre.url, { key, inside });
});
after(async () => {
  await browser.close();
  site.close();
  await centre.close();
  await centres.close();
});

async function open(url, options) {
  const one = await person(browser, options);
  await one.page.goto(url);
  return one;
}

/** The site by another name than the gateway's, so that the browser keeps their storage apart. */
const elsewhere = () => site.base.replace('127.0.0.1', 'localhost');

async function begin(at, text) {
  await at.getByLabel('How can we help?').fill(text);
  await at.getByRole('button', { name: 'Start the chat' }).click();
  await at.locator('.wo .b', { hasText: text }).waitFor();
}

test('everyday: the hosted page: from a link in an e-mail to a conversation, on a phone', async () => {
  const one = await open(`${centre.url}/chat/${key}`, { viewport: { width: 360, height: 640 } });
  const { page } = one;
  await begin(page, 'I read your signature');
  assert.equal(await page.getByRole('button', { name: 'Close' }).count(), 0);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), 'nothing is cut off');
  await page.reload();
  await page.locator('.wo .b', { hasText: 'I read your signature' }).waitFor();
  assert.match(await page.title(), /^Chat with /);
  await leave(one);
});

test('links and buttons of a site open the same chat, and a second click does not close it', async () => {
  const one = await open(elsewhere());
  const { page } = one;
  const frame = page.frameLocator('#parley iframe');
  await page.getByRole('button', { name: 'Open chat' }).waitFor();
  // Nobody is signed in: the launcher says so without the chat, and the page can style its links by it.
  assert.equal(await page.locator('html').getAttribute('data-parley-state'), 'wait');
  assert.equal(await page.locator('#parley button').getAttribute('title'), 'Nobody is free at the moment');
  await page.locator('#text').dblclick();
  await frame.getByLabel('How can we help?').fill('Half a question');
  assert.equal(await page.evaluate(() => window.$parley.isOpen()), true);
  await page.keyboard.press('Escape');
  await until(() => page.evaluate(() => document.activeElement?.id === 'text'), 'the focus on the link');
  await page.locator('#icon b').click();
  assert.equal(await frame.getByLabel('How can we help?').inputValue(), 'Half a question');
  const [tab] = await Promise.all([
    one.context.waitForEvent('page'),
    page.locator('#text').click({ modifiers: ['Control'] }),
  ]);
  await tab.getByLabel('How can we help?').waitFor();
  await leave(one);
});

test('popout: the conversation goes on in a window of its own, with what was typed', async () => {
  const one = await open(elsewhere());
  const { page } = one;
  const frame = page.frameLocator('#parley iframe');
  await page.getByRole('button', { name: 'Open chat' }).click();
  await begin(frame, 'My tent is late');
  await frame.locator('.tx textarea').fill('and the poles');
  const [out] = await Promise.all([page.waitForEvent('popup'), page.evaluate(() => window.$parley.popout())]);
  await out.locator('.wo .b', { hasText: 'My tent is late' }).waitFor();
  assert.equal(await page.evaluate(() => window.$parley.isOpen()), false);
  assert.equal(await out.locator('.tx textarea').inputValue(), 'and the poles');
  await out.locator('.tx textarea').press('Enter');
  await page.evaluate(() => window.$parley.open());
  await frame.locator('.wo .b', { hasText: 'and the poles' }).waitFor();
  await page.evaluate(() => window.$parley.close());
  const { Marta } = centre.agents;
  await Marta.connect();
  const { rows } = await Marta.call('list');
  await Marta.call('pick', { conv: rows[0].conv });
  await Marta.call('send', { conv: rows[0].conv, text: 'They leave today' });
  await out.locator('.wm .b', { hasText: 'They leave today' }).waitFor();
  await frame.locator('.wm .b', { hasText: 'They leave today' }).waitFor({ state: 'attached' });
  await until(() => page.evaluate(() => window.$parley.get('state').unread === 0), 'the page to count it as read');
  assert.doesNotMatch(out.url(), /secret|token|#/);
  await out.reload();
  await out.locator('.wo .b', { hasText: 'and the poles' }).waitFor();
  assert.deepEqual(await out.evaluate(() => Object.keys(localStorage)), [], 'nothing outlives the window');
  await Promise.all([out.waitForEvent('close'), page.evaluate(() => window.$parley.logout())]);
  await leave(one);
});
