// window.$parley: what a page may ask of the chat, and what it hears.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { CUSTOMER, conversation, host, MARTA, serve, talk } from './fake/gateway.mjs';
import { launch } from './lib/browser.mjs';
import { guest, leave } from './lib/host.mjs';
import { until } from './lib/listen.mjs';

let browser;
let gateway;
let site;
let own;
let closed;
let foreign;

before(async () => {
  gateway = await serve();
  site = await host(gateway.base);
  own = await host(gateway.base, {
    attributes: 'data-launcher=".help" data-z-index="7"',
    inside: '<button class="help" type="button">Chat with us</button>',
  });
  // What the gateway answers on a site that the inbox does not list.
  foreign = await serve({
    'GET /widget-page.js': () => ({ type: 'text/javascript', body: "console.warn('parley: no chat here')" }),
  });
  closed = await host(foreign.base);
  browser = await launch();
});
after(async () => {
  await browser.close();
  for (const one of [gateway, site, own, foreign, closed]) one.close();
});

/** What the page queues before the script is there, and a list of all it is told. */
const queued = (calls) => {
  window.told = [];
  // Frames run this as well: only the page has the queue.
  if (window !== window.top) return;
  window.$parley = [['on', '*', (told) => window.told.push(told)], ...calls];
};
const told = ({ page }, type) =>
  page.evaluate((t) => window.told.filter((one) => one.type === t).map((one) => one.data), type);

test('ci: calls before the script is there are carried out, in order; a name that is none says so', async () => {
  const warned = [];
  const one = await guest(browser, site, {
    closed: true,
    before: queued,
    given: [
      ['setLocale', 'de'],
      ['setUser', 'u-1', { name: 'Anna Vogel', email: 'anna@posteo.example' }],
      ['setCustomAttributes', {}],
      ['open'],
    ],
  });
  one.page.on('console', (m) => m.type() === 'warning' && warned.push(m.text()));
  await one.frame.getByRole('button', { name: 'Chat beginnen' }).waitFor();
  assert.equal(await one.frame.locator('html').getAttribute('lang'), 'de');
  assert.equal(await one.frame.getByLabel('Name').inputValue(), 'Anna Vogel');
  assert.equal(await one.frame.getByLabel('E-Mail').inputValue(), 'anna@posteo.example');
  assert.deepEqual(await told(one, 'ready'), [{}]);
  assert.equal(await one.page.evaluate(() => window.$parley.isOpen()), true);
  assert.deepEqual(await one.page.evaluate(() => window.$parley.get('state')), {
    open: true,
    ready: true,
    unread: 0,
    locale: 'de',
  });
  await one.page.evaluate(() => window.$parley.push(['identify']));
  await until(() => warned.some((w) => w.includes('use setUser')), 'a word about the name that is none');
  await leave(one);
});

test('from the form to a conversation: the page hears each step once, in one shape, and no text of it', async () => {
  const one = await guest(browser, site, {
    before: queued,
    given: [],
    script: {
      answers: {
        start({ id, key, body }, game) {
          game.say({ re: id, ok: { conv: 'cnv_1', number: 4823, seq: 2, at: Date.now() } });
          game.event('started', 'cnv_1', 1, { number: 4823, greeting: 'Welcome', queue: {}, name: '' });
          game.event('message', 'cnv_1', 2, { from: CUSTOMER, text: body.text, key });
          game.push('queue', 'cnv_1', { position: 2, wait_ms: 61_000 });
        },
      },
    },
  });
  const { frame, page, game } = one;
  await frame.getByLabel('Name').fill('Anna');
  await frame.getByLabel('E-mail').fill('anna@posteo.example');
  await frame.getByLabel('How can we help?').fill('A secret of mine');
  await frame.getByRole('button', { name: 'Start the chat' }).click();
  await frame.getByText('You are second in line').first().waitFor();
  assert.deepEqual(await page.evaluate(() => window.$parley.get('chat')), {
    conversation: 'cnv_1',
    number: 4823,
    status: 'new',
    agent: null,
  });
  game.event('assigned', 'cnv_1', 3, { agent: MARTA, how: 'accepted' });
  await frame.getByRole('heading', { name: MARTA.name }).waitFor();
  await until(async () => (await told(one, 'customer_status_changed')).length === 2, 'the status');
  assert.deepEqual(await told(one, 'customer_status_changed'), [{ status: 'queued' }, { status: 'chatting' }]);
  assert.deepEqual(await told(one, 'form_submitted'), [{}]);
  assert.deepEqual(await told(one, 'greeting_displayed'), [{ conversation: 'cnv_1' }]);
  assert.deepEqual(await told(one, 'queue:changed'), [{ position: 2, wait_ms: 61_000 }]);
  assert.deepEqual(await told(one, 'availability_changed'), [{ available: true }]);
  assert.deepEqual(
    (await told(one, 'new_event')).map((e) => e.kind),
    ['started', 'message', 'assigned'],
  );
  const everything = await page.evaluate(() => window.told);
  for (const { id, at, type, data } of everything) assert.ok(id && at > 1e12 && type && data, 'one shape');
  assert.equal(JSON.stringify(everything).includes('secret'), false);
  await page.evaluate(() => window.$parley.close());
  game.event('message', 'cnv_1', 4, { from: { kind: 'agent', ...MARTA }, text: 'Here I am' });
  await page.getByRole('button', { name: 'Open chat, 1 new message' }).waitFor();
  assert.deepEqual((await told(one, 'unread')).at(-1), { count: 1 });
  const stopped = await page.evaluate(() => {
    let heard = 0;
    const stop = window.$parley.on('visibility_changed', () => heard++);
    window.$parley.toggle();
    stop();
    window.$parley.toggle('close');
    return heard;
  });
  assert.equal(stopped, 1);
  await leave(one);
});

test('the page’s own launcher: opens, tells its state, gets the focus back; ours is not drawn', async () => {
  const one = await guest(browser, own, { closed: true });
  const help = one.page.getByRole('button', { name: 'Chat with us' });
  await until(() => one.page.evaluate(() => Boolean(window.$parley?.open)), 'the chat');
  assert.equal(await one.launcher.isVisible(), false);
  await help.focus();
  await one.page.keyboard.press('Enter');
  await one.frame.getByLabel('Name').waitFor();
  assert.equal(await help.getAttribute('aria-expanded'), 'true');
  assert.equal(await one.page.locator('#parley iframe').evaluate((f) => getComputedStyle(f).zIndex), '7');
  await one.frame.locator('input[name=name]:focus').waitFor();
  await one.page.keyboard.press('Escape');
  await until(() => help.evaluate((h) => document.activeElement === h), 'the focus on the launcher');
  assert.equal(await help.getAttribute('aria-expanded'), 'false');
  await leave(one);
});

test('logging out makes somebody new; so does another id, and the same id does not', async () => {
  const one = await guest(browser, site, { script: { conversations: [conversation()], history: { cnv_1: talk() } } });
  const { frame, page, game } = one;
  await frame.getByText('we leave at 6').waitFor();
  await frame.getByLabel('Write a message').fill('half a line');
  const secrets = () => game.of('hello').map((f) => f.body.secret);
  await page.evaluate(() => window.$parley.setUser('u-1', { name: 'Anna' }));
  await page.evaluate(() => window.$parley.setUser('u-1', { email: 'anna@posteo.example' }));
  await until(
    async () => (await page.evaluate(() => window.$parley.get('customer')))?.email === 'anna@posteo.example',
    'the customer',
  );
  assert.equal(secrets().length, 1);
  await page.evaluate(() => window.$parley.setUser('u-2'));
  await game.wait('hello', 2);
  await frame.getByText('we leave at 6').waitFor();
  assert.equal(await frame.getByLabel('Write a message').inputValue(), '');
  assert.deepEqual(await page.evaluate(() => window.$parley.get('customer').name), '');
  await page.evaluate(() => window.$parley.logout());
  await game.wait('hello', 3);
  assert.equal(new Set(secrets()).size, 3);
  await leave(one);
});

test('logging out before the chat was ever fetched forgets as well', async () => {
  const one = await guest(browser, site, { closed: true });
  await until(() => one.page.evaluate(() => Boolean(window.$parley?.logout)), 'the chat');
  await one.page.evaluate(() => window.$parley.logout());
  const first = await one.game.wait('hello');
  await one.launcher.click();
  await one.frame.getByLabel('Name').waitFor();
  assert.ok(one.game.of('hello').length <= 2, 'one new start at most');
  assert.match(first.body.secret, /^[\w-]{43}$/);
  await leave(one);
});

test('launcher hidden and shown, scheme and language at once', async () => {
  const one = await guest(browser, site);
  await one.frame.getByLabel('Name').waitFor();
  await one.page.evaluate(() => window.$parley.toggleBubbleVisibility('hide'));
  assert.equal(await one.launcher.isVisible(), false);
  assert.equal(await one.frame.getByLabel('Name').isVisible(), true);
  await one.page.evaluate(() => window.$parley.toggleBubbleVisibility('show'));
  await one.launcher.waitFor();
  await one.page.evaluate(() => window.$parley.setColorScheme('dark'));
  await until(async () => (await one.frame.locator('html').getAttribute('data-theme')) === 'dark', 'the dark scheme');
  await one.page.evaluate(() => window.$parley.setLocale('ar'));
  await one.frame.getByRole('button', { name: 'بدء المحادثة' }).waitFor();
  assert.equal(await one.frame.locator('html').getAttribute('dir'), 'rtl');
  assert.equal(await one.page.locator('#parley iframe').getAttribute('title'), 'المحادثة');
  await leave(one);
});

test('from page to page the chat stays as it was: open, in its conversation, where one read; the page keeps the focus', async () => {
  const many = Array.from({ length: 60 }, (_, n) => ({
    ev: 'message',
    conv: 'cnv_1',
    seq: n + 8,
    at: Date.now() - 60_000 + n,
    body: { from: { kind: 'agent', ...MARTA }, text: `Line ${n}`, key: `m${n}` },
  }));
  const script = {
    conversations: [conversation({ status: 'resolved', seq: 67 }), conversation({ conv: 'cnv_2', status: 'closed' })],
    history: { cnv_1: [...talk(), ...many], cnv_2: talk('cnv_2') },
  };
  const one = await guest(browser, site, { script });
  const { frame, page } = one;
  await frame
    .getByRole('button', { name: /Line 59|Marta/ })
    .first()
    .click();
  const log = frame.getByRole('log');
  const line = frame.locator('.b', { hasText: 'Line 20' });
  await line.evaluate((at) => at.scrollIntoView());
  const top = () => line.evaluate((at) => at.getBoundingClientRect().top);
  await until(() => log.evaluate((at) => at.scrollHeight - at.scrollTop - at.clientHeight > 100), 'scrolled up');
  const place = await top();
  await page.reload();
  await line.waitFor();
  await until(async () => Math.abs((await top()) - place) < 40, 'the line in its place');
  assert.equal(await page.evaluate(() => window.$parley.isOpen()), true);
  assert.equal(await page.evaluate(() => document.activeElement === document.body), true, 'nobody asked for the focus');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: /^Close chat/ }).click();
  await page.reload();
  await page.getByRole('button', { name: /^Open chat/ }).waitFor();
  assert.equal(await page.evaluate(() => window.$parley.isOpen()), false);
  await leave(one);
});

test('a framework that builds the document anew does not lose the chat', async () => {
  const one = await guest(browser, site, { closed: true });
  const { frame, page } = one;
  await one.launcher.waitFor();
  for (const [what, rebuild] of [
    [
      'the root is another element',
      () => {
        const html = document.createElement('html');
        html.append(document.createElement('head'), document.createElement('body'));
        document.documentElement.replaceWith(html);
      },
    ],
    [
      'all of the root is replaced',
      () => document.documentElement.replaceChildren(document.createElement('head'), document.createElement('body')),
    ],
    [
      'the document is opened and written',
      () => {
        document.open();
        document.close();
      },
    ],
  ]) {
    await page.evaluate(rebuild);
    await until(() => page.evaluate(() => Boolean(document.getElementById('parley'))), what);
    await page.evaluate(() => window.$parley.open());
    await frame.getByLabel('Name').waitFor();
    await until(() => page.evaluate(() => window.$parley.get('state').ready), `${what}: the page hears the chat`);
    await page.evaluate(() => window.$parley.close());
  }
  await leave(one);
});

test('a site that the inbox does not list has no launcher, and one line in its console', async () => {
  const lines = [];
  const one = await guest(browser, closed, { closed: true, before: () => {} });
  const address = one.page.url();
  await one.page.goto('about:blank'); // the first visit has its line too
  one.page.on('console', (m) => lines.push(m.text()));
  await one.page.goto(address);
  await until(() => lines.length > 0, 'the line');
  assert.equal(await one.page.locator('#parley').count(), 0);
  await one.page.evaluate(() => window.$parley.open());
  assert.deepEqual(lines, ['parley: no chat here']);
  await leave(one);
});
