// WebKit, the engine of Safari, empties the storage of a frame of another origin when it is quit. With remember_on_site
// the visitor still finds her conversation and the answer.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { until } from './lib/listen.mjs';
import { administrator, replyAsProgram } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';
import { webkitProfile } from './lib/webkitProfile.mjs';

let demo;
let admin;
let key;
before(async () => {
  demo = await startDemo();
  admin = await administrator(demo);
  key = await admin.changeInbox('Nordlicht advice', { no_form: true });
});
after(() => demo.stop());

/** Runs first in the page and in the frame. It reports what is there, and does what the answer says. */
function drive(name) {
  const atStart = Object.keys(localStorage);
  const actions = {
    open: () => window.$parley.open(),
    logout: () => window.$parley.logout(),
    async write(text) {
      const field = document.querySelector('textarea');
      field.value = text;
      field.dispatchEvent(new Event('input', { bubbles: true }));
      await new Promise(setTimeout);
      field.form.requestSubmit();
    },
  };
  async function report() {
    const state = {
      atStart,
      stored: JSON.stringify([{ ...localStorage }, document.cookie]),
      secret: Object.entries(localStorage).find(([item]) => item.endsWith(':secret'))?.[1],
      text: document.body?.textContent,
      canWrite: document.querySelector('textarea') !== null,
      ...window.$parley?.get('state'),
    };
    const answer = await fetch(`/report?${name}`, { method: 'POST', body: JSON.stringify(state) });
    for (const [action, value] of await answer.json()) await actions[action](value);
    setTimeout(report, 200);
  }
  void report();
}

/** Serves a shop page under any name, and relays the demo with `drive` in the frame under 127.0.0.1. */
async function sites(t, attributes) {
  const windows = { page: { todo: [] }, frame: { todo: [] } };
  const server = createServer(async (request, response) => {
    const { pathname, search } = new URL(request.url, 'http://x');
    const send = (type, body) => response.writeHead(200, { 'Content-Type': type }).end(body);
    const script = (name) => `<script src="/drive.js?${name}"></script>`;
    if (pathname === '/drive.js') return send('text/javascript', `(${drive})('${search.slice(1)}')`);
    if (pathname === '/report') {
      const one = windows[search.slice(1)];
      one.state = await json(request).catch(() => one.state);
      return send('application/json', JSON.stringify(one.todo.splice(0)));
    }
    if (pathname === '/') {
      const loader = `<script async src="http://127.0.0.1:${port}/widget.js" data-key="${key}" ${attributes}></script>`;
      return send('text/html', `<!doctype html>${script('page')}<body>Shop${loader}`);
    }
    const answer = await fetch(demo.base + request.url);
    const body = await answer.text();
    response.setHeader('Access-Control-Allow-Origin', '*');
    send(
      answer.headers.get('Content-Type'),
      pathname === '/widget/' ? body.replace('<head>', `<head>${script('frame')}`) : body,
    );
  });
  server.on('upgrade', (request, socket) => {
    const gateway = connect(new URL(demo.base).port, '127.0.0.1');
    const headers = Object.entries(request.headers).map(([name, value]) => `${name}: ${value}\r\n`);
    gateway.write(`GET ${request.url} HTTP/1.1\r\n${headers.join('')}\r\n`);
    socket.pipe(gateway).pipe(socket);
    socket.on('error', () => gateway.destroy());
    gateway.on('error', () => socket.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address();
  t.after(() => server.close().closeAllConnections());
  return { ...windows, port };
}

for (const [title, attributes, next] of [
  ['WebKit remembers a visitor over a restart, until she signs out', '', 'www'],
  ['with a cookie domain, WebKit remembers her on another subdomain', 'data-cookie-domain="shop.localhost"', 'app'],
]) {
  test(`ci: ${title}`, async (t) => {
    const browser = await webkitProfile();
    t.after(() => browser.close());
    const { page, frame, port } = await sites(t, attributes);
    async function restart(subdomain) {
      await browser.quit();
      page.state = frame.state = undefined;
      await browser.start(`http://${subdomain}.shop.localhost:${port}/`);
      await until(() => page.state?.locale, 'the loader');
    }
    const question = `Is the tent of ${next} warm?`;

    await restart('www');
    page.todo.push(['open']);
    await until(() => frame.state?.canWrite, 'the text field');
    const { secret } = frame.state;
    frame.todo.push(['write', question]);
    const find = async () => (await admin.call('list')).rows.find((row) => row.last?.text === question);
    const { conv } = await until(find, 'the conversation');
    const stored = JSON.stringify({ known: true, visitor: secret });
    await until(() => browser.holds(attributes ? encodeURIComponent(stored) : stored), 'the secret on the disk');
    await browser.quit();
    await until(async () => !(await admin.call('view', { conv })).row.customer_online, 'the end of the page');
    await replyAsProgram(demo, admin, conv, 'Down to minus five');

    await restart(next);
    await until(() => page.state.unread === 1, 'the sign of an unread answer');
    page.todo.push(['open']);
    await until(() => frame.state?.text?.includes('Down to minus five'), 'the answer');
    assert.deepEqual(frame.state.atStart, [], 'WebKit has forgotten what the frame stored');
    assert.ok(frame.state.text.includes(question));

    page.todo.push(['logout']);
    await until(() => frame.state.canWrite && !frame.state.text.includes(question), 'a new visitor');
    await until(() => !page.state.stored.includes(secret), 'a page without the secret');
    await restart('www');
    page.todo.push(['open']);
    await until(() => frame.state?.canWrite, 'the text field');
    assert.notEqual(frame.state.secret, secret);
  });
}
