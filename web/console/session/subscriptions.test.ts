import { Connection } from '@parley/client';
import { expect, test } from 'vitest';
import { settle, World } from '../../client/fake';
import { POLL_MS, type Result, type SubscribeOptions, Subscriptions } from './subscriptions';

async function connected() {
  const world = new World();
  const connection = new Connection({ url: 'ws://node', hello: () => ({ role: 'agent' }), env: world });
  const subscriptions = new Subscriptions(connection);
  connection.start();
  const peer = await world.connect();
  const subscribe = (body = {}, options?: SubscribeOptions<'total'>) => {
    const results: Result<unknown>[] = [];
    return { results, ...subscriptions.subscribe('list', body, (r) => results.push(r), options) };
  };
  const push = (body: object) => world.peer.say({ ev: 'result', body: { sub: 1, ...body } });
  const reconnect = async () => (world.peer.drop(), await world.pass(1_000), world.connect());
  return { world, peer, subscriptions, subscribe, push, reconnect };
}

test('equal requests share a subscription, which ends with the last of them', async () => {
  const { peer, subscribe, push } = await connected();
  const first = subscribe();
  push({ value: { total: 1, more: false } });
  const second = subscribe();
  first.close();
  await settle();
  push({ patch: { total: 2 } });
  expect(first.results).toHaveLength(1);
  expect(second.results).toEqual([{ value: { total: 1, more: false } }, { value: { total: 2, more: false } }]);
  second.close();
  await settle();
  expect(peer.frames.map((f) => f.cmd)).toEqual(['hello', 'subscribe', 'unsubscribe']);
});

test('a refusal removes the value unless it is temporary', async () => {
  const { subscribe, push } = await connected();
  const { results } = subscribe();
  push({ value: { total: 1 } });
  push({ error: { code: 'busy' } });
  push({ error: { code: 'forbidden' } });
  push({ value: { total: 2 } });
  expect(results.map((r) => [r.value, r.error?.code])).toEqual([
    [{ total: 1 }, undefined],
    [{ total: 1 }, 'busy'],
    [undefined, 'forbidden'],
    [{ total: 2 }, undefined],
  ]);
});

test.each(['busy', 'rate_limited'])('a renewal that is refused as %s is repeated until it is closed', async (code) => {
  const { world, subscribe, push, reconnect } = await connected();
  const { results, close } = subscribe();
  push({ version: 'a', value: { total: 1 } });
  const peer = await reconnect();
  peer.refuse(peer.of('subscribe')[0]!, code, 3_000);
  await world.pass(2_999);
  expect(peer.of('subscribe')).toHaveLength(1);
  await world.pass(1);
  peer.refuse(peer.of('subscribe')[1]!, code);
  close();
  await world.pass(10_000);
  const repeated = code === 'rate_limited' ? 'a' : undefined;
  expect(peer.of('subscribe').map((f) => f.body.version)).toEqual(['a', repeated]);
  expect(results).toEqual([{ value: { total: 1 } }]);
});

test('a node without subscriptions is polled until the next connection', async () => {
  const { world, peer, subscribe, reconnect } = await connected();
  const { results } = subscribe({ parked: true }, { windowMs: 5_000 });
  peer.refuse(peer.of('subscribe')[0]!, 'unknown_command');
  await settle();
  expect(peer.of('list')[0]!.body).toEqual({ ended: false, since: world.time - 5_000, until: world.time + 1_000 });
  peer.ok(peer.of('list')[0]!, { total: 1 });
  await world.pass(1.25 * POLL_MS);
  peer.ok(peer.of('list')[1]!, { total: 2 });
  const next = await reconnect();
  next.ok(next.of('subscribe')[0]!);
  await world.pass(2 * POLL_MS);
  expect(results).toEqual([{ value: { total: 1 } }, { value: { total: 2 } }]);
  expect([next.of('subscribe').length, next.of('list').length]).toEqual([1, 0]);
});

test('a renewal names the version of the value, and a refresh does not', async () => {
  const { subscribe, push, reconnect } = await connected();
  const { results, refresh } = subscribe();
  push({ version: 'a', value: { total: 1, more: true } });
  push({ version: 'b', patch: { total: 2 } });
  const peer = await reconnect();
  push({ version: 'c', patch: { total: 3 } });
  refresh();
  expect(peer.of('subscribe').map((f) => f.body.version)).toEqual(['b', undefined]);
  expect(results.at(-1)).toEqual({ value: { total: 3, more: true } });
});

test('a node of 0.4.0 gets the renewal without a version, and its value has none', async () => {
  const { subscribe, push, reconnect } = await connected();
  const { results } = subscribe();
  push({ version: 'a', value: { total: 1 } });
  const old = await reconnect();
  old.refuse(old.of('subscribe')[0]!, 'unknown_field');
  await settle();
  push({ value: { total: 2 } });
  const next = await reconnect();
  expect([...old.of('subscribe'), ...next.of('subscribe')].map((f) => f.body.version)).toEqual([
    'a',
    undefined,
    undefined,
  ]);
  expect(results).toEqual([{ value: { total: 1 } }, { value: { total: 2 } }]);
});

test('a paused subscription ignores late patches, and is renewed only when the tab is shown', async () => {
  const { subscriptions, subscribe, push, reconnect } = await connected();
  const { results } = subscribe();
  subscribe({ parked: true }, { whileHidden: true });
  push({ version: 'a', value: { total: 1 } });
  push({ sub: 2, version: 'parked', value: { total: 0 } });
  subscriptions.pause();
  push({ version: 'b', patch: { total: 2 } });
  const peer = await reconnect();
  expect(peer.of('subscribe')).toHaveLength(1);
  subscriptions.resume();
  expect(peer.of('subscribe').map((f) => f.body.version)).toEqual(['parked', 'a']);
  push({ sub: 3, version: 'c', patch: { total: 3 } });
  expect(results).toEqual([{ value: { total: 1 } }, { value: { total: 3 } }]);
});
