// The npm package as an app gets it: installed from its tarball outside the repository, and connected to a real node.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { createHmac, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { WebSocket as PackageWebSocket } from 'ws';
import { scriptedBot } from './lib/bot.mjs';
import { launch } from './lib/browser.mjs';
import { until } from './lib/listen.mjs';
import { startProxy } from './lib/proxy.mjs';
import { administrator, ask } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';

const web = join(import.meta.dirname, '..');
const folder = mkdtempSync(join(tmpdir(), 'parley-app-'));
const run = (program, ...args) => execFileSync(program, args, { cwd: folder, encoding: 'utf8' }).trim();
const SHOP = 'Nordlicht Outdoor';
const clients = [];
let demo, boss, inbox, program, Client;

before(async () => {
  const tarball = run('node', join(web, 'pack.mjs'), folder, '1.0.0-dev+1.gabc');
  writeFileSync(join(folder, 'package.json'), '{"type": "module"}');
  run('npm', 'install', '--offline', '--no-audit', '--ignore-scripts', tarball);
  writeFileSync(join(folder, 'entry.js'), "export * from '@parley/client';");
  ({ Client } = await import(pathToFileURL(join(folder, 'entry.js'))));
  demo = await startDemo();
  boss = await administrator(demo);
  inbox = (await boss.call('config')).inboxes.find((one) => one.name === SHOP).id;
  const { token } = await boss.call('create_api_key', { name: 'Orders', role: 'supervisor' });
  program = async (command, body) => {
    const answer = await ask(demo.base, command, body, `Bearer ${token}`);
    assert.equal(answer.status, 200, JSON.stringify(answer.body));
    return answer.body;
  };
});
after(async () => {
  await Promise.allSettled(clients.map((client) => client.disconnect()));
  await demo?.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns asynchronous storage, as a phone has. */
function phone() {
  const items = new Map();
  return {
    size: () => items.size,
    getItem: (key) => setImmediate().then(() => items.get(key) ?? null),
    setItem: (key, value) => setImmediate().then(() => items.set(key, value)),
  };
}

function app(storage, more) {
  clients.push(new Client({ url: demo.base, inbox, storage, ...more }));
  return clients.at(-1);
}

const ANNA = { name: 'Anna', email: 'anna@example.org' };
const CHOICES = [{ label: 'A refund', value: 'refund' }, { label: 'Other' }];
const texts = (chat) => chat.messages.map((m) => m.text);
const stored = async (conv) => (await program('history', { conv })).events.filter((e) => e.ev === 'message');

test('ci: the package has types that need neither a browser nor Node', () => {
  copyFileSync(join(web, 'e2e/sdk.types.ts'), join(folder, 'app.ts'));
  const compilerOptions = { strict: true, noEmit: true, module: 'nodenext', lib: ['es2022'], types: [] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['app.ts'] }));
  assert.equal(run(join(web, 'node_modules/.bin/tsc')), '');
});

test('ci: a conversation lasts over a reconnect and a restart of the app', async () => {
  const [storage, proxy, heard] = [phone(), await startProxy(demo.base), []];
  const client = app(storage, { url: proxy.base });
  client.on('message', ({ message }) => heard.push(message.text));
  await client.connect();
  await assert.rejects(client.start({ ...ANNA, text: ' ' }), { code: 'text_empty' });
  const chat = await client.start({ ...ANNA, text: 'Hello' });
  const conv = chat.id;
  await chat.send('My order', { files: [new File(['4711'], 'order.txt')] });
  const { uri, headers } = chat.fileSource(chat.messages.at(-1).files[0]);
  assert.equal(await (await fetch(uri, { headers })).text(), '4711');

  await program('stream', { conv, text: 'What' });
  await until(() => chat.stream?.text === 'What', 'the stream');
  await program('send', { conv, text: 'What for?', choices: CHOICES });
  await until(() => chat.choices.length === 2, 'the choices');
  assert.deepEqual([chat.stream, chat.unread], [null, 1]);
  chat.markSeen();
  const [refund] = chat.choices;
  await Promise.all([chat.choose(refund), assert.rejects(chat.choose(refund), { code: 'invalid' })]);
  assert.equal((await stored(conv)).at(-1).body.value, 'refund');
  await until(async () => (await program('view', { conv })).row.seen > 0, 'the mark');

  proxy.cut();
  await until(() => client.state.kind !== 'online', 'the outage');
  await program('send', { conv, text: 'Missed' });
  const sent = chat.send('Written offline');
  assert.equal(chat.messages.at(-1).state, 'sending');
  proxy.heal();
  await sent;
  await until(() => heard.length === 2, 'the missed message');
  await assert.rejects(chat.send('x'.repeat(10_001)), { code: 'text_too_long' });
  await program('send', { conv, text: 'Anything else?', choices: CHOICES });
  await until(() => chat.choices.length === 2, 'the choices in spite of a failed message');

  proxy.cut();
  await until(() => client.state.kind !== 'online', 'the second outage');
  void chat.send('Written before the restart');
  await client.disconnect();
  await proxy.stop();
  await program('send', { conv, text: 'While the app was closed' });

  const restarted = app(storage);
  await restarted.connect();
  const again = restarted.conversation(conv);
  again.discard(again.messages.find((m) => m.error?.code === 'text_too_long'));
  await until(() => again.messages.every((m) => m.seq), 'the unsent message');
  const all = [
    'Hello',
    'My order',
    'What for?',
    'A refund',
    'Missed',
    'Written offline',
    'Anything else?',
    'While the app was closed',
    'Written before the restart',
  ];
  assert.deepEqual([texts(again), (await stored(conv)).map((e) => e.body.text)], [all, all]);
  assert.deepEqual([heard, again.unread], [['What for?', 'Missed', 'Anything else?'], 3]);

  await program('resolve', { conv });
  await until(() => again.ratable, 'the end');
  await again.rate('good', 'Quick');
  await until(() => again.score === 'good', 'the rating');
});

test('a first message that was written offline has its conversation when the next connect returns', async () => {
  const storage = phone();
  const offline = app(storage);
  void offline.start({ ...ANNA, text: 'Hello' });
  await until(async () => (await offline.disconnect(), storage.size() > 0), 'the saved message');
  const restarted = app(storage);
  await restarted.connect();
  assert.equal(restarted.conversations.length, 1);
});

// Apps on Node 20 pass this class. Unlike the global one, it throws an error that has no listener.
test('ci: the option WebSocket takes the class of the package ws, also when a connection fails', async (t) => {
  const sockets = [];
  class RecordedWebSocket extends PackageWebSocket {
    constructor(url, protocol) {
      super(url, protocol);
      sockets.push(this);
    }
  }
  const proxy = await startProxy(demo.base);
  t.after(() => proxy.stop());
  const client = app(phone(), { url: proxy.base, WebSocket: RecordedWebSocket });
  await client.connect();
  const chat = await client.start({ ...ANNA, text: 'Hello' });

  proxy.cut();
  await until(() => sockets[1]?.readyState === PackageWebSocket.CLOSED, 'a failed attempt to connect');
  proxy.heal();
  await chat.send('Back again');
  assert.equal((await stored(chat.id)).at(-1).body.text, 'Back again');
  await client.disconnect();
});

test('a signed-in customer has the conversation on another device, until they sign out', async () => {
  const secret = randomBytes(32).toString('hex');
  await boss.call('put_identity_key', { inbox, secret });
  const sign = (sub, key = secret) => {
    const iat = Math.floor(Date.now() / 1000);
    const part = (value) => Buffer.from(JSON.stringify(value)).toString('base64url');
    const text = `${part({ alg: 'HS256' })}.${part({ aud: inbox, sub, iat, exp: iat + 600, jti: randomBytes(8).toString('hex') })}`;
    return `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`;
  };
  const [first, second] = [app(phone()), app(phone())];
  await first.connect();
  const { id } = await first.start({ ...ANNA, text: 'Anonymous' });
  await assert.rejects(first.signIn(sign('u-1', 'another key')), { code: 'identity_invalid' });
  await first.connect();
  assert.deepEqual([first.signedIn, first.conversations.length], [false, 1]);
  await first.signIn(sign('u-1'));
  await second.signIn(sign('u-1'));
  assert.deepEqual(texts(second.conversation(id)), ['Anonymous']);
  await second.signIn(sign('u-2'));
  await first.signOut();
  await first.connect();
  assert.deepEqual([first.conversations, second.conversations], [[], []]);
});

test('a bot is named as one, and the customer gets a person on request', async (t) => {
  const bot = await scriptedBot(demo, boss, 'Nordlicht advice');
  t.after(bot.close);
  const client = app(phone(), { inbox: bot.inbox });
  await client.connect();
  const chat = await client.start({ text: 'Hello' });
  await bot.call('send', { conv: chat.id, text: 'What for?', choices: CHOICES });
  await until(() => chat.choices.length === 2, 'the answer');
  assert.deepEqual([chat.status, chat.bot.name, chat.messages[1].from.kind, chat.queue], ['bot', 'Nora', 'bot', null]);
  await chat.requestAgent();
  await until(() => chat.status === 'new' && chat.queue, 'the queue');
  assert.deepEqual([chat.bot, chat.choices], [null, []]);
});

test('wrong options and a broken storage get a clear error', async () => {
  assert.throws(() => app(phone(), { url: 'chat.example.org' }), /url must look like/);
  assert.throws(() => app(phone(), { inbox: 'Shop' }), /key of an inbox/);
  assert.throws(() => app({}), /getItem and setItem/);
  await assert.rejects(app(phone(), { inbox: `inb_${'1'.repeat(32)}` }).connect(), { name: 'Refusal' });
  await assert.rejects(app({ ...phone(), setItem: () => Promise.reject(new Error('full')) }).connect(), /full/);
});

test('the example continues its conversation in a new process', async () => {
  copyFileSync(join(web, '../examples/sdk/chat.mjs'), join(folder, 'chat.mjs'));
  const chat = async (input) => {
    const child = spawn('node', ['chat.mjs', demo.base, inbox], { cwd: folder, stdio: ['pipe', 'pipe', 'inherit'] });
    child.stdin.end(input);
    const [output, [code]] = await Promise.all([child.stdout.toArray(), once(child, 'exit')]);
    assert.equal(code, 0);
    return output.join('');
  };
  await chat('From a terminal\n');
  assert.match(await chat(''), /You: From a terminal/);
});

test('a web view on a listed site sends and fetches a file', async (t) => {
  const site = createServer(({ url }, answer) => {
    const script = url.endsWith('.js');
    answer.setHeader('Content-Type', script ? 'text/javascript' : 'text/html');
    answer.end(script ? readFileSync(join(folder, 'node_modules/@parley/client/dist', url)) : '');
  }).listen(0, '127.0.0.1');
  const [browser] = await Promise.all([launch(), once(site, 'listening')]);
  t.after(() => browser.close().then(() => site.close()));
  const origin = `http://127.0.0.1:${site.address().port}`;
  await boss.changeInbox(SHOP, { origins: [origin] });
  const page = await browser.newPage();
  await page.goto(origin);
  const fetched = await page.evaluate(
    async ([options, who]) => {
      const sdk = await import('/sdk/index.js');
      const client = new sdk.Client({ ...options, storage: localStorage });
      await client.connect();
      const chat = await client.start({ ...who, text: 'Hello' });
      await chat.send('', { files: [new File(['4711'], 'order.txt')] });
      const { uri, headers } = chat.fileSource(chat.messages.at(-1).files[0]);
      return (await fetch(uri, { headers })).text();
    },
    [{ url: demo.base, inbox }, ANNA],
  );
  assert.equal(fetched, '4711');
});
