// What goes wrong around the chat: storage, clocks, files, pasted pages, an upgrade under an open window.
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { CUSTOMER, conversation, host, INBOX, serve, talk } from './fake/gateway.mjs';
import { launch } from './lib/browser.mjs';
import { guest, leave } from './lib/host.mjs';
import { until } from './lib/listen.mjs';

const dist = join(import.meta.dirname, '..', 'dist', 'widget');
const html = readFileSync(join(dist, 'index.html'), 'utf8');
const app = /assets\/([\w-]+\.js)/.exec(html)[1];
let browser;
let gateway;
let site;
let upgraded = false;

before(async () => {
  gateway = await serve({
    'GET /api/v1/files/cnv_1/*': () => ({ type: 'image/png', body: 'this is no picture' }),
    'POST /api/v1/files': stored,
    'GET /widget/': () => ({
      type: 'text/html; charset=utf-8',
      body: upgraded ? html.replace(app, 'renewed.js') : html,
    }),
    'GET /widget/assets/renewed.js': () => ({ type: 'text/javascript; charset=utf-8', body: `import './${app}';` }),
  });
  site = await host(gateway.base);
  browser = await launch();
});
after(async () => {
  await browser.close();
  gateway.close();
  site.close();
});

/** Takes uploads by their names: one meets the limit of a proxy, one is refused, one never ends. */
async function stored(request) {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  const name = /filename="([^"]+)"/.exec(Buffer.concat(chunks).toString('latin1'))[1];
  if (name === 'proxy.pdf') return { status: 413, type: 'text/html', body: '<h1>413 Request Entity Too Large</h1>' };
  if (name === 'virus.exe') return { status: 422, body: JSON.stringify({ code: 'file_refused', detail: 'no' }) };
  if (name === 'endless.mov') return new Promise(() => {});
  return { body: JSON.stringify({ file: { hash: name, name, size: 3, type: 'text/plain' } }) };
}

const talks = { conversations: [conversation()], history: { cnv_1: talk() } };
const echo = {
  send({ id, key, body }, game) {
    game.say({ re: id, ok: { seq: 8, at: Date.now() } });
    game.event('message', 'cnv_1', 8, { from: CUSTOMER, text: body.text, key });
  },
};

test('storage that is refused: the chat works, and says what a reload will do', async () => {
  const one = await guest(browser, site, {
    script: { inbox: { ...INBOX, anonymous: true } },
    before: () =>
      Object.defineProperty(window, 'localStorage', {
        get: () => {
          throw new DOMException('no', 'SecurityError');
        },
      }),
  });
  await one.frame.getByText('This browser keeps nothing for the chat').waitFor();
  await one.frame.getByLabel('How can we help?').fill('Hello');
  await one.frame.getByRole('button', { name: 'Start the chat' }).click();
  assert.equal((await one.game.wait('start')).body.text, 'Hello');
  await leave(one);
});

test('in a rush the customer reads that it is busy, keeps the text, and gets in without a click', async () => {
  let busy = true;
  const start = ({ id }, game) =>
    game.say({
      re: id,
      ...(busy
        ? { error: { code: 'busy', message: '', retry_after_ms: 600 } }
        : { ok: { conv: 'cnv_1', number: 1, seq: 2, at: Date.now() } }),
    });
  const one = await guest(browser, site, { script: { inbox: { ...INBOX, anonymous: true }, answers: { start } } });
  await one.frame.getByLabel('How can we help?').fill('Is the shop down?');
  await one.frame.getByRole('button', { name: 'Start the chat' }).click();
  const notice = one.frame.getByText('It is very busy');
  await notice.waitFor();
  await one.frame.getByText('Is the shop down?').first().waitFor();
  busy = false;
  await notice.waitFor({ state: 'detached' });
  assert.equal(new Set(one.game.of('start').map(({ key }) => key)).size, 1);
  await leave(one);
});

test('storage that is full: drafts and lines go on, and nothing is lost while the page stands', async () => {
  const one = await guest(browser, site, {
    script: { ...talks, answers: echo },
    before: () => {
      const set = Storage.prototype.setItem;
      Storage.prototype.setItem = function (name, value) {
        if (String(value).length > 60) throw new DOMException('full', 'QuotaExceededError');
        return set.call(this, name, value);
      };
    },
  });
  const box = one.frame.getByLabel('Write a message');
  const long = 'A line that is longer than what is left of the room on this device, by far';
  await box.fill(long);
  await one.launcher.click();
  await one.launcher.click();
  assert.equal(await box.inputValue(), long);
  await box.press('Enter');
  assert.equal((await one.game.wait('send')).body.text, long);
  await one.frame.locator('.wo .b', { hasText: long }).waitFor();
  await leave(one);
});

test('a clock two days off, either way: keys, days and times are the server’s', async () => {
  for (const off of [-2, 2]) {
    const one = await guest(browser, site, {
      script: { ...talks, answers: echo },
      given: off * 86_400_000,
      before: (ms) => {
        const real = Date.now;
        const Wrong = class extends Date {
          constructor(...given) {
            if (given.length > 0) super(...given);
            else super(real() + ms);
          }
          static now = () => real() + ms;
        };
        window.Date = Wrong;
      },
    });
    const box = one.frame.getByLabel('Write a message');
    await box.fill('From a wrong clock');
    await box.press('Enter');
    const { key } = await one.game.wait('send');
    const stamp = Number.parseInt(key.replaceAll('-', '').slice(0, 12), 16);
    assert.ok(Math.abs(stamp - Date.now()) < 60_000, `the key is ${stamp - Date.now()} ms off`);
    await one.frame.getByText('Today', { exact: true }).waitFor();
    assert.equal(await one.frame.getByText('Yesterday', { exact: true }).count(), 0);
    await leave(one);
  }
});

test('a file too large says so and offers no second try; the line can go without it', async () => {
  const one = await guest(browser, site, { script: { ...talks, answers: echo } });
  const folder = mkdtempSync(join(tmpdir(), 'parley-large-'));
  const large = join(folder, 'holiday.mov');
  writeFileSync(large, '');
  truncateSync(large, 25 * 2 ** 20 + 1);
  await one.frame.locator('input[type=file]').setInputFiles(large);
  await one.frame.getByText('Larger than 25 MB').waitFor();
  assert.equal(await one.frame.getByRole('button', { name: 'Try holiday.mov again' }).count(), 0);
  await one.frame.getByRole('button', { name: 'Remove holiday.mov' }).click();
  await one.frame.getByLabel('Write a message').fill('Without it');
  await one.frame.getByLabel('Write a message').press('Enter');
  assert.equal((await one.game.wait('send')).body.files, undefined);
  await leave(one);
  rmSync(folder, { recursive: true });
});

test('a refused file says why where it stands; the others and the text go', async () => {
  const one = await guest(browser, site, { script: { ...talks, answers: echo } });
  const { frame, game } = one;
  const file = (name) => ({ name, mimeType: 'text/plain', buffer: Buffer.from('abc') });
  const chips = frame.locator('.ups li');
  const box = frame.getByLabel('Write a message');
  const names = Array.from(
    { length: 10 },
    (_, n) => `page-${n}-of-the-contract-with-a-name-that-is-too-long-for-any-window.txt`,
  );
  await frame.locator('input[type=file]').setInputFiles([file('proxy.pdf'), file('virus.exe'), file('endless.mov')]);
  await chips.filter({ hasText: 'proxy.pdf' }).getByText('This is too large.').waitFor();
  await chips.filter({ hasText: 'virus.exe' }).getByText('This file was not accepted.').waitFor();
  // Writing goes on meanwhile; the text does not have to wait for the file.
  await box.fill('The contract');
  await chips.filter({ hasText: 'endless.mov' }).getByRole('progressbar').waitFor();
  assert.equal(await frame.getByRole('button', { name: 'Send', exact: true }).isDisabled(), false);
  await frame.getByRole('button', { name: 'Remove endless.mov' }).click();
  await frame.locator('input[type=file]').setInputFiles([...names, 'eleventh.txt'].map(file));
  await chips.filter({ hasText: 'eleventh.txt' }).getByText('A message takes up to 10 files.').waitFor();
  await until(async () => (await chips.getByRole('progressbar').count()) === 0, 'all are stored');
  const [chip, remove] = await Promise.all([
    chips.nth(2).boundingBox(),
    frame.getByRole('button', { name: `Remove ${names[0]}` }).boundingBox(),
  ]);
  assert.ok(remove.x + remove.width <= chip.x + chip.width, 'a long name leaves the button in its place');
  await box.press('Enter');
  const { body } = await game.wait('send');
  assert.deepEqual([body.text, body.files.map((f) => f.name)], ['The contract', names]);
  assert.equal(await chips.count(), 3);
  await leave(one, /413|422/);
});

test('cells of a spreadsheet are pasted as text, without the picture that comes with them', async () => {
  const one = await guest(browser, site, { script: { ...talks, answers: echo } });
  const box = one.frame.getByLabel('Write a message');
  const taken = await box.evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'Tent\t2');
    clipboardData.items.add(new File(['x'], 'image.png', { type: 'image/png' }));
    return !field.dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true, bubbles: true }));
  });
  assert.equal(taken, false, 'the browser pastes the text');
  assert.equal(await one.frame.locator('.ups li').count(), 0);
  await leave(one);
});

test('a picture that is none becomes a file to save', async () => {
  const sent = {
    ev: 'message',
    conv: 'cnv_1',
    seq: 8,
    at: Date.now(),
    body: {
      from: CUSTOMER,
      text: '',
      files: [{ hash: 'h', name: 'box.png', size: 18, type: 'image/png', width: 200, height: 100 }],
      key: 'k9',
    },
  };
  const one = await guest(browser, site, {
    script: { conversations: [conversation({ seq: 8 })], history: { cnv_1: [...talk(), sent] } },
  });
  await one.frame.getByRole('button', { name: /^Download box\.png, 18/ }).waitFor();
  assert.equal(await one.frame.getByRole('img', { name: 'box.png' }).count(), 0);
  await leave(one);
});

test('a pasted page arrives as its text', async () => {
  const one = await guest(browser, site, { script: { ...talks, answers: echo } });
  await one.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await one.page.evaluate(async () => {
    const kind = (type, text) => ({ [type]: new Blob([text], { type }) });
    await navigator.clipboard.write([
      new ClipboardItem({
        ...kind('text/html', '<b>bold</b> <img alt="none"> <i>plain</i>'),
        ...kind('text/plain', 'bold <i>plain</i>'),
      }),
    ]);
  });
  const box = one.frame.getByLabel('Write a message');
  await box.focus();
  await one.page.keyboard.press('Control+V');
  assert.equal(await box.inputValue(), 'bold <i>plain</i>');
  await box.press('Enter');
  assert.equal((await one.game.wait('send')).body.text, 'bold <i>plain</i>');
  assert.equal(await one.frame.locator('.b i, .b b').count(), 0);
  await leave(one);
});

test('an upgrade under an open window: told while somebody looks, loaded when nobody does, the draft is there', async () => {
  const one = await guest(browser, site, { script: talks });
  const { frame, game } = one;
  const box = frame.getByLabel('Write a message');
  await box.fill('half a line');
  upgraded = true;
  await game.socket.close({ code: 1001 });
  await game.wait('hello', 2);
  await frame.getByText('The chat has been renewed.').waitFor();
  await new Promise((resolve) => setTimeout(resolve, 6000));
  assert.equal(game.of('hello').length, 2, 'not under the eyes of somebody');
  await one.page.keyboard.press('Escape');
  await until(() => game.of('hello').length === 3, 'the new frame');
  await one.launcher.click();
  await until(async () => (await box.inputValue()) === 'half a line', 'the draft');
  assert.ok((await frame.locator('script[type=module]').getAttribute('src')).includes('renewed.js'));
  assert.equal(await frame.getByText('The chat has been renewed.').count(), 0);
  upgraded = false;
  await leave(one);
});

test('a conversation whose script and styles could not be loaded at first is shown with its styles', async () => {
  const one = await guest(browser, site, { script: talks, closed: true });
  const refused = new Set();
  await one.page.route('**/assets/conversation-*', (route) => {
    const url = route.request().url();
    if (refused.has(url)) return route.continue();
    refused.add(url);
    return route.abort();
  });
  await one.launcher.click();
  const log = one.frame.locator('.logbox');
  await until(
    async () => (await log.evaluate((e) => getComputedStyle(e).display)) === 'flex',
    'the styles of the conversation',
  );
  assert.equal(refused.size, 2);
  await leave(one, /ERR_FAILED/);
});
