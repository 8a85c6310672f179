// The nginx configurations of docs/operate/operations.md, in a real nginx: at the root of a host, and below a path of a site.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { centre } from './lib/centre.mjs';
import { until } from './lib/listen.mjs';
import { makers, pocket, subscribable } from './lib/makers.mjs';
import { administrator } from './lib/rest.mjs';
import { ANNA } from './lib/visitor.mjs';
import { reservePort } from './lib/ports.mjs';

const NGINX = ['nginx', '/usr/sbin/nginx'].find((name) => spawnSync(name, ['-v']).status === 0);
const skip = !NGINX && 'there is no nginx';
let place;
let proxy;
let service;

/** The code block of the page that has this line, without its indentation. */
function example(line) {
  const page = readFileSync(new URL('../../docs/operate/operations.md', import.meta.url), 'utf8');
  const part = page
    .split(/\n\n(?! {4})/)
    .find((one) => one.includes(`\n    ${line}`) || one.includes(`\n        ${line}`));
  return part
    .split('\n')
    .filter((text) => text.startsWith('    '))
    .map((text) => text.slice(4))
    .join('\n');
}

/** Starts nginx with the two examples; what differs is the address, the certificate and the port of the node. */
async function startNginx(node) {
  const folder = mkdtempSync(join(tmpdir(), 'parley-nginx-'));
  const port = await reservePort();
  mkdirSync(join(folder, 'logs'));
  const below = example('location /support/ {');
  const site = example('location / {')
    .replace('listen 443 ssl', `listen 127.0.0.1:${port}`)
    .replace(/ *ssl_.*\n/g, '')
    .replace('    location / {', `${below}\n    location / {`)
    .replaceAll('127.0.0.1:8080', node);
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((name) => `${name}_temp_path ${folder}/${name};`)
    .join(' ');
  writeFileSync(
    join(folder, 'nginx.conf'),
    `daemon off; pid ${folder}/pid; error_log stderr; events {} http { access_log off; ${temporary}\n${site}\n}`,
  );
  const child = spawn(NGINX, ['-p', folder, '-c', join(folder, 'nginx.conf')], { stdio: ['ignore', 'ignore', 'pipe'] });
  let log = '';
  child.stderr.on('data', (chunk) => (log += chunk));
  const base = `http://127.0.0.1:${port}`;
  await until(async () => {
    assert.equal(child.exitCode, null, log);
    return fetch(base).then(
      () => true,
      () => false,
    );
  }, 'nginx');
  return {
    base,
    async stop() {
      const ended = new Promise((resolve) => child.once('exit', resolve));
      child.kill('SIGTERM');
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

before(async () => {
  if (skip) return;
  service = await makers();
  place = await centre({ env: service.env });
  proxy = await startNginx(new URL(place.demo.base).host);
});
after(async () => {
  await place?.browser.close(); // first, because an open page would report the missing proxy
  await proxy?.stop();
  await place?.close();
  service?.close();
});

for (const [n, path] of ['', '/support'].entries()) {
  test(`a conversation with a file, notifications and a reload, at ${path || 'the root'}`, { skip }, async () => {
    const base = proxy.base + path;
    const at = (address) => address.replace(place.demo.base, base);
    const marta = await place.agent(n, { url: at(place.demo.agents[n].url), permissions: ['notifications'] });
    await marta.presence('Online');
    const anna = await place.visitor({ url: at(place.demo.shop_url) });
    await anna.open();
    await anna.begin({ ...ANNA, text: 'Hello' });
    await marta.accept();
    await anna.attach({ name: 'list.txt', mimeType: 'text/plain', buffer: Buffer.from('tent, poles') });
    await anna.frame.getByRole('list', { name: 'Files to send' }).getByText(/\d B/).waitFor();
    await anna.say('The list');
    await marta.page.getByText('list.txt').first().waitFor();
    assert.ok(marta.page.url().startsWith(`${base}/c/`), marta.page.url());
    await marta.page.reload();
    await marta.line('The list').waitFor();
    const scopes = () =>
      marta.page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).map((r) => r.scope));
    await until(async () => (await scopes()).includes(`${base}/console/`), 'the worker of notifications');
    await marta.page.goto(`${base}/help/operate/operations`);
    await marta.page.getByRole('link', { name: 'Console' }).click();
    await marta.page.locator('.me').waitFor();
    assert.ok(marta.page.url().startsWith(`${base}/`), marta.page.url());
    await marta.presence('Away');
  });
}

test(
  'ci: a notification while the console is closed, below a path, in the language of the console',
  { skip },
  async () => {
    const base = `${proxy.base}/support`;
    const admin = await administrator(place.demo);
    const { id: agent } = (await admin.call('config')).agents.find((a) => a.name.startsWith('Marta'));
    const signsIn = async (more) =>
      place.agent(0, { url: `${base}/login#link=${(await admin.call('issue_link', { agent })).link}`, ...more });
    const phone = await signsIn({ permissions: ['notifications'], locale: 'de-DE' });
    await phone.page.addInitScript(subscribable, service.phone());
    await phone.page.goto(`${base}/me`);
    const on = phone.page.getByRole('switch', { name: 'Mitteilungen, wenn parley geschlossen ist' });
    await on.check();
    await until(async () => (await on.isEnabled()) && (await on.isChecked()), 'the server has said yes');
    const notes = pocket(phone, base);
    const deliver = await notes.line();
    await phone.page.goto(place.demo.shop_url.replace(place.demo.base, base));
    const desk = await signsIn();
    await desk.presence('Online');
    const anna = await place.visitor({ url: place.demo.shop_url.replace(place.demo.base, base) });
    await anna.open();
    await anna.begin({ ...ANNA, text: 'Is the blue one back?' });
    await deliver(await service.take());
    await until(async () => (await notes.shown()).length === 1, 'the notification stands');
    const [{ title, body, icon, actions }] = await notes.shown();
    assert.match(title, /^Anfrage aus Nordlicht Outdoor · Support, \d\d s$/);
    assert.equal(body, `${ANNA.name}: Is the blue one back?`);
    assert.deepEqual(
      actions.map((a) => a.title),
      ['Annehmen'],
    );
    assert.equal(icon, `${base}/console/icon-192.png`);
    assert.equal((await fetch(icon)).headers.get('content-type'), 'image/png');
    const url = new URL(await notes.press('accept'), proxy.base);
    assert.match(url.pathname + url.search, /^\/support\/work\?accept=off_/);
    await phone.page.goto(url.href);
    await phone.line('Is the blue one back?').waitFor();
  },
);
