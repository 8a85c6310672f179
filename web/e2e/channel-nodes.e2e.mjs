// A messaging channel on three nodes, of which one is killed. No browser is needed.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import { until } from './lib/listen.mjs';
import { administrator, ask } from './lib/rest.mjs';
import { startDemo } from './lib/server.mjs';

const CUSTOMERS = 20;
const MESSAGES = 4;
const range = (n) => [...Array(n).keys()];

test('messages that come to every node at once count once, and replies keep their order', async (t) => {
  const got = new Map(); // by customer: the texts by the id of their reply
  const tried = new Set();
  const connector = createServer(async (request, response) => {
    const { data } = await json(request);
    if (!tried.has(data.id) && tried.add(data.id).size % 3 === 0) return void response.writeHead(503).end();
    got.set(data.to, (got.get(data.to) ?? new Map()).set(data.id, data.text));
    response.end();
  });
  await once(connector.listen(0, '127.0.0.1'), 'listening');
  const demo = await startDemo({ args: ['--nodes', '3'], env: { PARLEY_OUTGOING_ALLOW: '127.0.0.1/32' } });
  t.after(() => (connector.close(), connector.closeAllConnections(), demo.stop()));
  const admin = await administrator(demo);
  const { queues } = await admin.call('config');
  const queue = queues[0].id;
  const { id: inbox } = await admin.call('put_inbox', { name: 'Pigeon', queue, style: 'messaging', pull_only: true });
  const url = `http://127.0.0.1:${connector.address().port}/`;
  const channel = await admin.call('put_channel', { inbox, kind: 'api', url });
  const program = await admin.call('create_api_key', { name: 'Test', role: 'administrator' });
  const nodes = demo.nodes.map((node) => new URL(node.url).origin);
  const known = async (node) => (await ask(node, 'channels', {}, `Bearer ${program.token}`)).status === 200;
  for (const node of nodes) await until(() => known(node), 'the configuration');

  let progressAt = 0;
  /**
   * Repeats a command on the next node until it is accepted, as a connector does. Hundreds wait at once, so the limit is for
   * the time in which none of them is accepted.
   */
  const insist = (first, { token }, command, body, key, began = Date.now()) =>
    until(
      async () => {
        const headers = { Authorization: `Bearer ${token}`, ...(key && { 'Idempotency-Key': key }) };
        const request = { method: 'POST', headers, body: JSON.stringify(body) };
        const response = await fetch(`${nodes[first++ % nodes.length]}/api/v1/${command}`, request).catch(() => {});
        if (response?.status < 500 && !response.ok) assert.fail(`${command}: ${await response.text()}`);
        if (response?.ok) progressAt = Date.now();
        assert.ok(Date.now() - Math.max(began, progressAt) < 60_000, `${command}: ${response?.status} for a minute`);
        return response?.ok && response.json().catch(() => {});
      },
      command,
      Infinity,
    );

  const talk = async (customer) => {
    const answers = await Promise.all(
      range(MESSAGES * nodes.length).map((i) => {
        const id = `m${i % MESSAGES}`;
        const message = { inbox, id, from: { id: customer }, text: id, files: [{ data: btoa(customer + id) }] };
        return insist(i, channel, 'receive', message);
      }),
    );
    const { conv } = answers[0];
    assert.deepEqual(new Set(answers.map((answer) => answer.conv)), new Set([conv]));
    for (const i of range(MESSAGES)) await insist(i, program, 'send', { conv, text: `r${i}` }, `${conv}-${i}`);
    return conv;
  };
  const talks = range(CUSTOMERS).map((i) => talk(`c${i}`));
  await Promise.race(talks);
  const late = range(CUSTOMERS).map((i) => talk(`c${CUSTOMERS + i}`));
  process.kill(demo.nodes.at(-1).pid, 'SIGKILL');

  for (const [i, conv] of (await Promise.all([...talks, ...late])).entries()) {
    await until(() => got.get(`c${i}`)?.size === MESSAGES, `the replies to c${i}`, 60_000);
    assert.deepEqual([...got.get(`c${i}`).values()], ['r0', 'r1', 'r2', 'r3']);
    const { events } = await insist(0, program, 'history', { conv });
    const written = events.filter((e) => e.ev === 'message' && e.body.from.kind === 'customer').map((e) => e.body);
    assert.deepEqual(written.map((m) => m.text).sort(), ['m0', 'm1', 'm2', 'm3']);
    for (const { text, files } of written) {
      const headers = { Authorization: `Bearer ${channel.token}` };
      const file = await fetch(`${nodes[0]}/api/v1/files/${conv}/${files[0].hash}`, { headers });
      assert.equal(await file.text(), `c${i}${text}`);
    }
  }
});
