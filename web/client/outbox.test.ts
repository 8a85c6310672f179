import { expect, test } from 'vitest';
import { Connection } from './connection';
import { memory } from './env';
import { settle, World } from './fake';
import { NEW, Outbox, settled } from './outbox';

function client(world = new World(), store = memory()) {
  const connection = new Connection({ url: 'ws://x/ws', hello: () => ({ role: 'customer' }), env: world });
  const outbox = new Outbox(connection, store, 'out:');
  connection.start();
  return { world, connection, outbox, store };
}

test('a line written offline goes out on connecting and is forgotten when answered', async () => {
  const { world, outbox, store } = client();
  outbox.post('cnv_1', { text: 'hello' });
  expect(store.names('out:')).toHaveLength(1);
  const peer = await world.connect();
  const [send] = peer.of('send');
  expect(send).toMatchObject({ body: { conv: 'cnv_1', text: 'hello' } });
  peer.ok(send!, { seq: 3, at: 1 });
  await settle();
  expect(outbox.items).toEqual([]);
  expect(store.names('out:')).toEqual([]);
});

test('after a lost connection and a reload it goes again under its key', async () => {
  const world = new World();
  const one = client(world);
  const first = await world.connect();
  one.outbox.post('cnv_1', { text: 'once' });
  await settle();
  const two = client(world, one.store);
  expect(two.outbox.items).toMatchObject([{ text: 'once', state: 'waiting' }]);
  const second = await world.connect();
  expect(second.of('send')[0]!.key).toBe(first.of('send')[0]!.key);
});

test('actions stay with their message over a reload, and can be left out after a refusal', async () => {
  const actions = [{ do: 'set_status', value: 'resolved' }] as const;
  const closed = client();
  closed.outbox.post('cnv_1', { text: 'Bye', actions, undoMs: 10_000 });
  const { world, outbox } = client(closed.world, closed.store);
  const peer = await world.connect();
  const [first] = peer.of('send');
  expect(first!.body).toEqual({ conv: 'cnv_1', text: 'Bye', actions, resolve_after_ms: 10_000 });
  peer.refuse(first!, 'not_owner');
  await settle();
  outbox.retryWithoutActions(first!.key!);
  await settle();
  const second = peer.of('send')[1]!;
  expect(second.body).toEqual({ conv: 'cnv_1', text: 'Bye' });
  expect(second.key).not.toBe(first!.key);
});

test('lines of one conversation never overtake each other', async () => {
  const { world, outbox } = client();
  const peer = await world.connect();
  outbox.post('cnv_1', { text: 'a' });
  outbox.post('cnv_1', { text: 'b' });
  outbox.post('cnv_2', { text: 'c' });
  await settle();
  expect(peer.of('send').map((f) => f.body.text)).toEqual(['a', 'c']);
  peer.refuse(peer.of('send')[0]!, 'busy', 2000);
  await world.pass(1999);
  expect(peer.of('send')).toHaveLength(2);
  await world.pass(1);
  expect(peer.of('send')[2]).toMatchObject({ key: peer.of('send')[0]!.key, body: { text: 'a' } });
  peer.ok(peer.of('send')[2]!, { seq: 1, at: 1 });
  await settle();
  expect(peer.of('send')[3]!.body.text).toBe('b');
});

test('what is written while a conversation starts goes into it', async () => {
  const { world, outbox } = client();
  const peer = await world.connect();
  outbox.post(NEW, { text: 'first', start: { name: 'Anna' } });
  outbox.post(NEW, { text: 'second' });
  await settle();
  expect(peer.of('start')).toHaveLength(1);
  expect(peer.of('start')[0]!.body).toEqual({ name: 'Anna', text: 'first' });
  peer.ok(peer.of('start')[0]!, { conv: 'cnv_9', number: 1, seq: 2, at: 1 });
  await settle();
  expect(peer.of('send')[0]!.body).toEqual({ conv: 'cnv_9', text: 'second' });
});

test('a line to a closed conversation takes the rest along to the new one', async () => {
  const { world, outbox } = client();
  const peer = await world.connect();
  const sent: string[] = [];
  outbox.on('sent', ({ conv }) => void sent.push(conv));
  outbox.post('cnv_1', { text: 'a' });
  outbox.post('cnv_1', { text: 'b' });
  await settle();
  peer.ok(peer.of('send')[0]!, { seq: 2, at: 1, moved: { conv: 'cnv_2', number: 7 } });
  await settle();
  expect(peer.of('send')[1]!.body.conv).toBe('cnv_2');
  expect(sent).toEqual(['cnv_2']);
});

test('a refusal stays until its person says so', async () => {
  const { world, outbox } = client();
  const peer = await world.connect();
  const { key } = outbox.post('cnv_1', { text: 'x' });
  await settle();
  peer.refuse(peer.of('send')[0]!, 'text_too_long');
  await settle();
  await world.pass(60_000);
  expect(peer.of('send')).toHaveLength(1);
  expect(outbox.items).toMatchObject([{ state: 'failed', error: { code: 'text_too_long' } }]);
  outbox.retry(key);
  await settle();
  expect(peer.of('send')[1]!.key).toBe(key);
  peer.ok(peer.of('send')[1]!, { seq: 1, at: 1 });
  await settle();
  expect(outbox.items).toEqual([]);
});

test('who has something to do behind a line waits for its answer', async () => {
  const { world, outbox } = client();
  const peer = await world.connect();
  expect(await settled(outbox, 'cnv_1')).toBe(true);
  const done: boolean[] = [];
  const wait = () => void settled(outbox, 'cnv_1').then((ok) => done.push(ok));
  outbox.post('cnv_1', { text: 'a' });
  outbox.post('cnv_1', { text: 'b' });
  wait();
  peer.refuse(peer.of('send')[0]!, 'busy', 2000);
  await world.pass(2000);
  peer.ok(peer.of('send')[1]!, { seq: 3, at: 1 });
  await settle();
  expect(done).toEqual([]);
  peer.ok(peer.of('send')[2]!, { seq: 4, at: 2 });
  await settle();
  expect(done).toEqual([true]);
  outbox.post('cnv_1', { text: 'c' });
  wait();
  peer.refuse(peer.of('send')[3]!, 'not_allowed');
  await settle();
  expect(done).toEqual([true, false]);
  expect(await settled(outbox, 'cnv_1')).toBe(true); // one that was refused before is no reason to wait
});

test('a key from a clock that runs ahead is made anew', async () => {
  const { world, outbox } = client();
  const { key } = outbox.post('cnv_1', { text: 'x' });
  const peer = await world.connect({ now: 5 });
  peer.refuse(peer.of('send')[0]!, 'key_in_future');
  await settle();
  expect(peer.of('send')).toHaveLength(2);
  expect(peer.of('send')[1]!.key).not.toBe(key);
});

test('a line that was kept for more than a day goes under a new key, once its person wants it', async () => {
  const { world, outbox } = client();
  const { key } = outbox.post('cnv_1', { text: 'x' });
  const peer = await world.connect();
  peer.refuse(peer.of('send')[0]!, 'key_too_old');
  await settle();
  expect(outbox.items).toMatchObject([{ state: 'failed', error: { message: 'It was written more than a day ago.' } }]);
  outbox.retry(key);
  await settle();
  expect(peer.of('send')[1]).toMatchObject({ body: { conv: 'cnv_1', text: 'x' } });
  expect(peer.of('send')[1]!.key).not.toBe(key);
  expect(outbox.items).toHaveLength(1);
});

test('what an older page left broken is dropped', () => {
  const store = memory();
  store.set('out:1', '{');
  store.set('out:2', '{"key":1}');
  expect(client(new World(), store).outbox.items).toEqual([]);
  expect(store.names('out:')).toEqual([]);
});

test.each(['send', 'end'])('%s backs off with jitter while the server is busy', async (cmd) => {
  const { world, connection, outbox } = client();
  const peer = await world.connect();
  if (cmd === 'send') outbox.post('cnv_1', { text: 'a' });
  else void connection.call('end', { conv: 'cnv_1' }, 60_000);
  const pauses: number[] = [];
  for (const [n, most] of [500, 1000, 2000, 4000, 4000, 4000].entries()) {
    peer.refuse(peer.of(cmd)[n]!, 'busy', 500);
    const refusedAt = world.now();
    while (!peer.of(cmd)[n + 1] && world.now() - refusedAt <= most) await world.pass(100);
    pauses.push(world.now() - refusedAt);
    expect(pauses[n]).toBeGreaterThanOrEqual(Math.max(500, most / 2));
    expect(pauses[n]).toBeLessThanOrEqual(most);
  }
  expect(new Set(pauses.slice(3)).size).toBeGreaterThan(1);
});

/** Returns two tabs without a connection, and a function that connects one and answers all that it sends. */
function twoTabs() {
  const store = memory();
  const tabs = [0, 1].map((n) => {
    const world = new World();
    world.random(new Uint8Array(100 * n)); // so that each tab makes other keys
    const connection = new Connection({ url: 'ws://x/ws', hello: () => ({ role: 'customer' }), env: world });
    const outbox = new Outbox(connection, store, 'out:', true);
    connection.start();
    return { world, outbox };
  });
  /** What the server has stored, by key. */
  const stored = new Map<string, string>();
  return {
    tabs,
    store,
    arrived: () => [...stored.values()],
    write(n: number, conv: string, text: string, start?: object) {
      for (const { world } of tabs) world.time += 10;
      tabs[n]!.outbox.post(conv, { text, start });
    },
    async connect(n: number) {
      const peer = await tabs[n]!.world.connect();
      for (let i = 1; i < peer.frames.length; i++) {
        const frame = peer.frames[i]!;
        const { cmd, key, body } = frame;
        if (!stored.has(key!)) stored.set(key!, `${body.conv ?? cmd} ${body.text}`);
        peer.ok(frame, { conv: body.conv ?? `cnv_${cmd}`, seq: stored.size, at: 1 });
        await settle();
      }
    },
  };
}

test.each([0, 1])('lines of two tabs arrive in the order of writing if tab %d connects first', async (first) => {
  const { tabs, store, write, connect, arrived } = twoTabs();
  ['one', 'two', 'three', 'four'].forEach((text, i) => write(i % 2, 'cnv_1', text));
  await connect(first);
  write(1 - first, 'cnv_1', 'five');
  await connect(1 - first);
  expect(arrived()).toEqual(['cnv_1 one', 'cnv_1 two', 'cnv_1 three', 'cnv_1 four', 'cnv_1 five']);
  expect([store.names('out:'), ...tabs.map((tab) => tab.outbox.items)]).toEqual([[], [], []]);
});

test.each([0, 1])('two tabs that each start a chat have one chat if tab %d connects first', async (first) => {
  const { tabs, write, connect, arrived } = twoTabs();
  const started: unknown[] = [];
  tabs[1 - first]!.outbox.on('startedElsewhere', (conv) => started.push(conv));
  write(0, NEW, 'one', {});
  write(1, NEW, 'two', {});
  write(0, NEW, 'three');
  await connect(first);
  write(1 - first, NEW, 'four');
  await connect(1 - first);
  expect(arrived()).toEqual(['start one', 'cnv_start two', 'cnv_start three', 'cnv_start four']);
  expect(started).toEqual(['cnv_start']);
});

test('the ticket of one tab does not become a line in the chat of another', async () => {
  const { write, connect, arrived } = twoTabs();
  write(0, NEW, 'one', {});
  write(1, NEW, 'two', { subject: 'Invoice' });
  await connect(1);
  await connect(0);
  expect(arrived()).toEqual(['start one', 'ticket two']);
});
