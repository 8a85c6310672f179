// The connector of examples/telegram between a real node and the Telegram emulator. No browser is needed.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { until } from './lib/listen.mjs';
import { administrator } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';

const main = join(import.meta.dirname, '../../examples/telegram/main.mjs');
const TelegramServer = createRequire(main)('telegram-test-api');
const BOT = '123456:secret-of-the-bot';

const emulator = new TelegramServer();
/** What the emulator lacks: offsets, files and errors. `errors` has the next answers by method. */
const telegram = { confirmed: 0, documents: [], errors: { getUpdates: [], sendMessage: [] }, calls: [] };
const front = createServer(async (request, response) => {
  const answer = (status, body) => void response.writeHead(status).end(JSON.stringify(body));
  if (request.url === `/file/bot${BOT}/receipt`) return void response.end('Paid');
  if (request.url === `/file/bot${BOT}/lost`) return answer(404, {});
  const content = new Response(await buffer(request), { headers: { 'Content-Type': request.headers['content-type'] } });
  const method = request.url.replace(/^\/bot[^/]+\//, '');
  telegram.calls.push({ method, at: Date.now() });
  if (method === 'sendDocument') {
    const file = (await content.formData()).get('document');
    telegram.documents.push(`${file.name}: ${await file.text()}`);
    return answer(200, { ok: true, result: {} });
  }
  const body = await content.json();
  const error = telegram.errors[method]?.shift();
  if (error) return answer(error.error_code, { ok: false, ...error });
  if (method === 'getFile')
    return body.file_id === 'huge'
      ? answer(400, { ok: false, description: 'Bad Request: file is too big' })
      : answer(200, { ok: true, result: { file_path: body.file_id } });
  if (method === 'getUpdates') {
    telegram.confirmed = body.offset ?? telegram.confirmed;
    for (const update of emulator.storage.userMessages) update.isRead = update.updateId < telegram.confirmed;
  }
  emulator.webServer(Object.assign(request, { body, _body: true }), response); // so Express does not read the body again
});

let demo, admin, inbox, channel, connector;
let log = '';

/** Starts the connector in place of the one that runs, and tells parley its address. */
async function start(token, bot = BOT) {
  if (connector?.kill()) await once(connector, 'exit');
  const env = { TELEGRAM_URL: emulator.config.apiURL, TELEGRAM_TOKEN: bot, PORT: '0' };
  Object.assign(env, {
    PARLEY_URL: demo.base,
    PARLEY_INBOX: inbox,
    PARLEY_TOKEN: token,
    PARLEY_SECRET: channel.secret,
  });
  connector = spawn(process.execPath, [main], { env });
  connector.stderr.on('data', (chunk) => (log += chunk));
  connector.url = /http\S+/.exec(await once(connector.stdout, 'data'))[0];
  await admin.call('put_channel', { inbox, kind: 'api', url: connector.url });
}

before(async () => {
  await once(front.listen(0, '127.0.0.1'), 'listening');
  emulator.config.apiURL = `http://127.0.0.1:${front.address().port}`;
  demo = await startDemo();
  const person = await administrator(demo);
  const { queues } = await person.call('config');
  ({ id: inbox } = await person.call('put_inbox', {
    name: 'Telegram',
    queue: queues[0].id,
    style: 'messaging',
    pull_only: true,
  }));
  channel = await person.call('put_channel', { inbox, kind: 'api', url: emulator.config.apiURL });
  const { token } = await person.call('create_api_key', { name: 'Test', role: 'administrator' });
  const post = async (path, body) => {
    const response = await fetch(`${demo.base}/api/v1/${path}`, { method: 'POST', headers, body });
    assert.equal(response.status, 200, `${path}: ${await response.clone().text()}`);
    return response.json();
  };
  const headers = { Authorization: `Bearer ${token}` };
  admin = { headers, post, call: (command, body) => post(command, JSON.stringify(body)) };
});
after(async () => {
  connector?.kill();
  front.close();
  front.closeAllConnections();
  await demo?.stop();
});

const events = async (conv, ev) =>
  (await admin.call('history', { conv })).events.filter((e) => e.ev === ev).map((e) => e.body);
const nth = (conv, ev, n) => until(async () => (await events(conv, ev))[n], `${ev} ${n}`);

test('ci: a customer on Telegram has a conversation with texts, files and buttons', async () => {
  const mia = emulator.getClient(BOT, { chatId: 4917, firstName: 'Mia' });
  const says = (text, more) => mia.sendMessage(mia.makeMessage(text, more));
  const got = () => emulator.storage.botMessages.map((m) => m.message);

  // An update is confirmed only when parley has it, so it survives the connector.
  await says('Where is my parcel?');
  telegram.errors.getUpdates.push({ error_code: 429, description: `/bot${BOT}`, parameters: { retry_after: 1 } });
  await start('pak_wrong');
  await until(() => log.includes('not_signed_in'), 'the refusal');
  assert.equal(telegram.confirmed, 0);
  await start(channel.token);
  await until(() => telegram.confirmed > 0, 'the confirmation');
  const listed = async () => (await admin.call('list', { text: 'Mia' })).rows.find((row) => row.inbox === inbox);
  const { conv } = await until(listed, 'the conversation');

  telegram.confirmed = 0; // Telegram has lost the confirmation
  await says(undefined, { caption: 'My receipt', document: { file_id: 'receipt', file_name: 'receipt.txt' } });
  await says(undefined, { video: { file_id: 'huge' } });
  await nth(conv, 'message', 2);
  const messages = await events(conv, 'message');
  assert.deepEqual(
    messages.map((m) => m.text),
    [
      'Where is my parcel?',
      'My receipt',
      '[A file is left out, because it is too large, not allowed or not available.]',
    ],
  );
  const stored = await fetch(`${demo.base}/api/v1/files/${conv}/${messages[1].files[0].hash}`, {
    headers: admin.headers,
  });
  assert.equal(await stored.text(), 'Paid');

  // The text of this reply has to wait, and its file is not sent again.
  const form = new FormData();
  form.set('conv', conv);
  form.set('file', new File(['To Mia'], 'label.txt'));
  const { file } = await admin.post('files', form);
  const choices = [
    { label: 'Yes', value: 'yes' },
    { label: 'No', value: 'n'.repeat(200) },
  ];
  telegram.errors.sendMessage.push({
    error_code: 429,
    description: 'Too Many Requests',
    parameters: { retry_after: 2 },
  });
  await admin.call('send', { conv, text: 'Is this right?', files: [file], choices });
  await admin.call('send', { conv, text: 'Take your time.' });
  assert.equal((await nth(conv, 'delivery', 1)).status, 'sent');
  assert.deepEqual(
    got().map((m) => `${m.chat_id}: ${m.text}`),
    ['4917: Is this right?', '4917: Take your time.'],
  );
  assert.deepEqual(telegram.documents, ['label.txt: To Mia']);
  const [refused, repeated] = telegram.calls.filter((call) => call.method === 'sendMessage');
  assert.ok(repeated.at - refused.at >= 2000, `retry_after is not obeyed: ${repeated.at - refused.at} ms`);

  const { reply_markup } = got()[0];
  for (const [i, [button]] of reply_markup.inline_keyboard.entries()) {
    assert.ok(Buffer.byteLength(button.callback_data) <= 64);
    await mia.sendCallback(mia.makeCallbackQuery(button.callback_data, { message: { reply_markup } }));
    const { text, value } = await nth(conv, 'message', 5 + i);
    assert.deepEqual({ label: text, value }, choices[i]);
  }

  const description = 'Forbidden: bot was blocked by the user';
  telegram.errors.sendMessage.push({ error_code: 403, description });
  await admin.call('send', { conv, text: 'Anything else?' });
  const { status, reason } = await nth(conv, 'delivery', 2);
  assert.deepEqual([status, reason], ['failed', description]);

  // A file that never comes holds up nobody for long.
  await says(undefined, { caption: 'Lost', document: { file_id: 'lost' } });
  assert.match((await nth(conv, 'message', 8)).text, /^Lost\n\[A file is left out/);

  // Another bot gives the messages of the same chat the same numbers.
  const other = emulator.getClient('654321:another', { chatId: 4917, firstName: 'Mia' });
  emulator.messageId = emulator.storage.userMessages[0].messageId;
  await other.sendMessage(other.makeMessage('Hello again'));
  await start(channel.token, other.botToken);
  assert.equal((await nth(conv, 'message', 9)).text, 'Hello again');

  const unsigned = { type: 'message.created', data: { id: '1', to: '4917', text: 'Not from parley' } };
  assert.equal((await fetch(connector.url, { method: 'POST', body: JSON.stringify(unsigned) })).status, 401);
  assert.match(log, /\/bot…/);
  assert.ok(!log.includes(BOT) && !log.includes(channel.token), log);
});
