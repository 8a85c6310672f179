import { describe, expect, test } from 'vitest';
import { Connection, type State } from './connection';
import { settle, World } from './fake';
import type { Event, Limits, Push } from './wire';

function client(world = new World(), url = 'ws://x/ws') {
  const connection = new Connection({
    url,
    hello: () => ({ role: 'customer', inbox: 'inb_1', secret: 's' }),
    env: world,
  });
  const events: Event[] = [];
  const pushes: Push[] = [];
  const states: State[] = [];
  connection.on('event', (e) => void events.push(e));
  connection.on('push', (p) => void pushes.push(p));
  connection.on('state', (s) => void states.push(s));
  connection.start();
  return { world, connection, events, pushes, states };
}

const event = (seq: number, conv = 'cnv_1') => ({ ev: 'message', conv, seq, at: seq, body: {} });
const seqs = (events: Event[]) => events.map((e) => e.seq);

describe('sign-in', () => {
  test('hello comes first and tells who', async () => {
    const { world, connection } = client();
    const peer = await world.connect();
    expect(peer.frames[0]).toMatchObject({
      cmd: 'hello',
      body: { role: 'customer', inbox: 'inb_1', secret: 's', resume: [] },
    });
    expect(connection.online).toBe(true);
  });

  test('keys follow the server clock, not the wrong one of the device', async () => {
    const { world, connection } = client();
    await world.connect({ now: world.time + 86_400_000 });
    const key = connection.key();
    expect(Number.parseInt(key.replaceAll('-', '').slice(0, 12), 16)).toBe(world.time + 86_400_000);
    expect(key).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
  });

  test.each([
    ['sign in again', 4401, 'sign_in_again'],
    ['origin not allowed', 4403, 'not_allowed'],
  ])('%s stops', async (_, code, want) => {
    const { world, connection } = client();
    (await world.connect()).drop(code);
    expect(connection.state).toMatchObject({ kind: 'stopped', error: { code: want } });
    await world.pass(600_000);
    expect(world.peers).toHaveLength(1);
  });

  test('frames that are broken three times in a row stop too', async () => {
    const { world, connection } = client();
    for (let i = 0; i < 3; i++) {
      world.peer.drop(4400);
      await world.pass(2_000);
    }
    expect(connection.state.kind).toBe('stopped');
  });
});

describe('reconnecting', () => {
  test.each([
    ['a server that answers is left alone for longer each time, at most 30 s', true, 1, 30_000],
    ['if no server answers, it tries about once a second, and later at least every 2 s', false, 15, 2_000],
  ])('%s, and it says until when', async (_, reached, near, longest) => {
    const { world, states } = client();
    const waits: number[] = [];
    for (let i = 0; i < near + 80; i++) {
      if (reached) world.opened();
      world.peer.drop();
      const state = states.at(-1)!;
      if (state.kind !== 'waiting') throw new Error(state.kind);
      waits.push(state.retryAt - world.time);
      await world.pass(state.retryAt - world.time);
    }
    expect(waits[0]).toBeGreaterThanOrEqual(250);
    expect(waits[0]).toBeLessThanOrEqual(500);
    expect(Math.max(...waits.slice(0, near + 1))).toBeLessThanOrEqual(1_000);
    expect(Math.max(...waits)).toBeLessThanOrEqual(longest);
    expect(waits.at(-1)).toBeGreaterThanOrEqual(longest / 2);
  });

  test('after minutes without an answer the pause grows, because the server may be full', async () => {
    const { world, states } = client();
    let wait = 0;
    for (let i = 0; i < 130; i++) {
      world.peer.drop();
      const state = states.at(-1)!;
      wait = state.kind === 'waiting' ? state.retryAt - world.time : 0;
      await world.pass(wait);
    }
    expect(wait).toBeGreaterThanOrEqual(15_000);
  });

  test('a node that is gone is left for the next one, and the one that answers is kept', async () => {
    const { world } = client();
    const gateways = ['ws://y/ws', 'ws://z/ws'];
    (await world.connect({ gateways })).drop();
    for (let i = 0; i < 3; i++) {
      await world.pass(10_000);
      world.peer.drop();
    }
    expect(world.urls).toEqual(['ws://x/ws', 'ws://x/ws', 'ws://y/ws', 'ws://z/ws']);
    await world.pass(10_000);
    expect(world.urls.at(-1)).toBe('ws://x/ws');
    world.peer.drop();
    await world.pass(10_000);
    (await world.connect({ gateways: ['ws://z/ws'] })).drop(); // y, which does not name itself
    await world.pass(10_000);
    expect(world.urls.slice(-2)).toEqual(['ws://y/ws', 'ws://y/ws']);
  });

  test('a node that drains is left at once', async () => {
    const { world } = client();
    const peer = await world.connect({ gateways: ['ws://y/ws'] });
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 500 } });
    peer.drop(1001);
    await world.pass(2_000);
    expect(world.urls).toEqual(['ws://x/ws', 'ws://y/ws']);
  });

  test('a move goes to the gateway that bye names, at once', async () => {
    const { world, connection } = client();
    const peer = await world.connect({ gateways: ['ws://y/ws'] });
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 1, gateway: 'ws://new/ws' } });
    peer.drop(1001);
    expect(world.urls).toEqual(['ws://x/ws', 'ws://new/ws']);
    expect(world.asksForMoves).toBe(true);
    (await world.connect()).drop();
    expect(connection.state.kind).toBe('waiting'); // the move is over, so this is an ordinary interruption
    expect(connection.address).toBe('ws://new/ws');
  });

  test.each(['refuses', 'is silent', 'is forbidden'])('a client returns and stays if its target %s', async (fault) => {
    const { world, connection } = client();
    const peer = await world.connect({ gateways: ['ws://y/ws'] });
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 1, gateway: 'ws://new/ws' } });
    peer.drop(1001);
    if (fault === 'refuses') world.peer.drop();
    if (fault === 'is forbidden') world.peer.forbid();
    await world.pass(fault === 'is silent' ? 1_500 : 1);
    expect(world.urls).toEqual(['ws://x/ws', 'ws://new/ws', 'ws://x/ws']);
    expect(world.asksForMoves).toBe(false);
    await world.connect();
    expect(connection.online).toBe(true);
  });

  test('a client returns if its target does not let it sign in', async () => {
    const { world, connection } = client();
    const peer = await world.connect();
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 0, gateway: 'ws://new/ws' } });
    peer.drop(1001);
    world.peer.drop(4403);
    await world.connect();
    expect([connection.online, connection.address]).toEqual([true, 'ws://x/ws']);
  });

  test.each(['wss://x/ws', 'ws://y/ws'])('a move to %s goes through the load balancer again', async (gateway) => {
    const { world } = client(new World(), 'wss://x/ws');
    const peer = await world.connect({ gateways: [gateway] });
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 1, gateway } });
    peer.drop(1001);
    await world.pass(5_000);
    expect(world.urls).toEqual(['wss://x/ws', 'wss://x/ws']);
  });

  test('who came by TLS stays with it: browsers let nobody go on without', async () => {
    const { world } = client(new World(), 'wss://x/ws');
    (await world.connect({ gateways: ['ws://y/ws', 'wss://z/ws'] })).drop();
    for (let i = 0; i < 3; i++) {
      await world.pass(10_000);
      world.peer.drop();
    }
    expect(world.urls).toEqual(['wss://x/ws', 'wss://x/ws', 'wss://z/ws', 'wss://x/ws']);
  });

  test('an address that the browser refuses is passed over', async () => {
    const world = new World();
    const { connection } = client(world);
    const peer = await world.connect({ gateways: ['ws://y/ws'] });
    const open = world.open.bind(world);
    world.open = (url) => {
      if (url === 'ws://y/ws') throw new Error('not in the policy');
      return open(url);
    };
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 100 } });
    peer.drop(1001);
    await world.pass(5_000);
    await world.connect();
    expect(connection.online).toBe(true);
  });

  test('retry does not wait', async () => {
    const { world, connection } = client();
    world.peer.drop();
    connection.retry();
    expect(world.peers).toHaveLength(2);
  });

  test('a drain names the time of return', async () => {
    const { world, connection } = client();
    const peer = await world.connect();
    peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 4000 } });
    peer.drop(1001);
    const state = connection.state;
    if (state.kind !== 'waiting') throw new Error(state.kind);
    expect(state.retryAt - world.time).toBeGreaterThanOrEqual(4000);
    expect(state.retryAt - world.time).toBeLessThanOrEqual(6000);
  });

  test('a hello that is too much says so in the server’s words, and waits as long as it asks', async () => {
    const { world, connection } = client();
    const tried = async () => {
      while (connection.state.kind !== 'connecting') await world.pass(250);
    };
    const peer = world.opened();
    peer.refuse(peer.frames[0]!, 'too_many_connections', 8_000);
    await settle();
    connection.probe(); // a page that comes to the front does not shorten the wait
    expect(connection.state).toMatchObject({
      kind: 'waiting',
      why: { code: 'too_many_connections', message: 'too_many_connections' },
    });
    if (connection.state.kind === 'waiting')
      expect(connection.state.retryAt - world.time).toBeGreaterThanOrEqual(8_000);
    await tried();
    expect(connection.state).toMatchObject({ kind: 'connecting', why: { code: 'too_many_connections' } }); // its words do not come and go
    world.peer.drop(4429);
    expect(connection.state).toMatchObject({ kind: 'waiting', why: { code: 'rate_limited' } });
    await tried();
    world.peer.drop();
    expect(connection.state).not.toHaveProperty('why');
  });

  test('a request without an answer gives the connection up', async () => {
    const { world, connection } = client();
    await world.connect();
    const asked = connection.request('history', { conv: 'cnv_1' }).catch((e) => e);
    await world.pass(15_000);
    expect((await asked).code).toBe('no_answer');
    expect(connection.state.kind).toBe('waiting');
  });

  test('a call lives through it under one key', async () => {
    const { world, connection } = client();
    const first = await world.connect();
    const call = connection.call('rate', { conv: 'cnv_1', score: 'good' });
    first.drop();
    await world.pass(600);
    const second = await world.connect();
    await world.pass(300);
    second.ok(second.of('rate')[0]!);
    await call;
    expect(second.of('rate')[0]!.key).toBe(first.of('rate')[0]!.key);
  });

  test('an answer to nothing, an unknown push and bad JSON do not throw', async () => {
    const { world, connection, pushes } = client();
    const peer = await world.connect();
    peer.say({ re: 99, ok: {} });
    peer.say({ ev: 'invented later', body: { x: 1 } });
    expect(pushes).toHaveLength(1);
    peer.say('{' as never);
    expect(connection.online).toBe(true);
  });
});

describe('signs of life', () => {
  const limits = { ping_ms: 25_000 } as Limits;
  const gateways = ['ws://y/ws'];
  const talk = [{ conv: 'cnv_1', seq: 4 } as never];

  test('who only listens notices a frozen gateway, and hears the next line through another one', async () => {
    const { world, events } = client();
    const first = await world.connect({ limits, gateways, conversations: talk });
    first.say(event(5));
    first.frozen = true;
    await world.pass(24_900);
    expect(world.urls).toEqual(['ws://x/ws']);
    await world.pass(700);
    expect(world.urls).toEqual(['ws://x/ws', 'ws://y/ws']);
    const second = await world.connect({ limits, resumed: [{ conv: 'cnv_1', seq: 5 }] });
    expect(second.frames[0]!.body.resume).toEqual([{ conv: 'cnv_1', seq: 5 }]);
    second.say(event(6));
    expect(seqs(events)).toEqual([5, 6]);
  });

  test('a command into a frozen gateway goes to another one after 7 s, under its key', async () => {
    const { world, connection } = client();
    const first = await world.connect({ limits, gateways });
    first.frozen = true;
    const call = connection.call('rate', { conv: 'cnv_1', score: 'good' });
    await world.pass(6_900);
    expect(world.urls).toEqual(['ws://x/ws']);
    await world.pass(700);
    expect(world.urls).toEqual(['ws://x/ws', 'ws://y/ws']);
    const second = await world.connect({ limits });
    await world.pass(300);
    second.ok(second.of('rate')[0]!);
    await call;
    expect(second.of('rate')[0]!.key).toBe(first.of('rate')[0]!.key);
  });

  test('a gateway that is slow with one command alone is not left for it', async () => {
    const { world, connection } = client();
    const peer = await world.connect({ limits, gateways });
    const call = connection.request('resolve', { conv: 'cnv_1' });
    await world.pass(14_000);
    peer.ok(peer.of('resolve')[0]!);
    await call;
    expect([world.peers.length, peer.of('ping').length]).toEqual([1, 1]);
  });

  test('a quiet day costs a frame every 15 s, and one that is not quiet none', async () => {
    const { world, connection } = client();
    const peer = await world.connect({ limits, conversations: talk });
    await world.pass(600_000);
    expect(peer.of('ping')).toHaveLength(40);
    for (let seq = 5; seq < 25; seq++) {
      peer.say(event(seq));
      await world.pass(14_000);
    }
    expect(peer.of('ping')).toHaveLength(40);
    expect(peer.frames).toHaveLength(41);
    expect(connection.online).toBe(true);
  });

  test('a server that does not know the question lives all the same', async () => {
    const { world, connection } = client();
    const peer = await world.connect({ limits });
    peer.frozen = true;
    const old = world.after(1_000, function refuse() {
      for (const asked of peer.of('ping').slice(-1)) peer.refuse(asked, 'unknown_command');
      world.after(1_000, refuse);
    });
    await world.pass(120_000);
    old();
    expect(world.peers).toHaveLength(1);
    expect(connection.online).toBe(true);
  });

  test('a page that comes back to the front asks at once', async () => {
    const { world, connection } = client();
    const peer = await world.connect({ limits, gateways });
    connection.probe();
    await world.pass(10_000);
    expect(connection.online).toBe(true);
    peer.frozen = true;
    connection.probe();
    await world.pass(4_900);
    expect(connection.online).toBe(true);
    await world.pass(700);
    expect(world.urls.at(-1)).toBe('ws://y/ws');
  });

  test('a clock that is set back delays it once', async () => {
    const { world } = client();
    const peer = await world.connect({ limits });
    peer.frozen = true;
    const now = world.now.bind(world);
    world.now = () => now() - 86_400_000;
    await world.pass(41_000);
    expect(world.peers).toHaveLength(2);
  });
});

describe('streams', () => {
  test('hello resumes after the last event and what comes twice is told once', async () => {
    const { world, events } = client();
    const first = await world.connect({ conversations: [{ conv: 'cnv_1', seq: 4 } as never] });
    first.say(event(5));
    first.say(event(6));
    first.drop();
    await world.pass(600);
    const second = await world.connect({ resumed: [{ conv: 'cnv_1', seq: 6 }] });
    expect(second.frames[0]!.body.resume).toEqual([{ conv: 'cnv_1', seq: 6 }]);
    second.say(event(6));
    second.say(event(7));
    expect(seqs(events)).toEqual([5, 6, 7]);
  });

  test('a gap is filled by history before anything after it is told', async () => {
    const { world, events } = client();
    const peer = await world.connect({ conversations: [{ conv: 'cnv_1', seq: 1 } as never] });
    peer.say(event(2));
    peer.say(event(5));
    peer.say(event(6));
    expect(seqs(events)).toEqual([2]);
    const asked = peer.of('history')[0]!;
    expect(asked.body).toMatchObject({ conv: 'cnv_1', after: 2 });
    peer.ok(asked, { events: [event(3), event(4), event(5)], more: false });
    await settle();
    expect(seqs(events)).toEqual([2, 3, 4, 5, 6]);
    expect(peer.of('history')).toHaveLength(1);
  });

  test('a gap whose history was refused or empty is filled soon, although nothing else happens', async () => {
    const { world, events } = client();
    const peer = await world.connect({ conversations: [{ conv: 'cnv_1', seq: 1 } as never] });
    peer.say(event(3));
    peer.refuse(peer.of('history')[0]!, 'busy');
    await world.pass(1000);
    peer.ok(peer.of('history')[1]!, { events: [], more: false });
    await world.pass(2000);
    peer.ok(peer.of('history')[2]!, { events: [event(2), event(3)], more: false });
    await world.pass(10_000);
    expect(seqs(events)).toEqual([2, 3]);
    expect(peer.of('history')).toHaveLength(3);
  });

  test('a past that is too old is told, and the stream goes on from the present', async () => {
    const { world, connection, events } = client();
    const first = await world.connect({ conversations: [{ conv: 'cnv_1', seq: 1 } as never] });
    first.drop();
    await world.pass(600);
    const resets: string[] = [];
    connection.on('reset', ({ conv }) => void resets.push(conv));
    const second = await world.connect({
      resumed: [{ conv: 'cnv_1', too_old: true }],
      conversations: [{ conv: 'cnv_1', seq: 900 } as never],
    });
    second.say(event(901));
    expect(resets).toEqual(['cnv_1']);
    expect(seqs(events)).toEqual([901]);
  });

  test('only another epoch resets a cursor that the server accepts', async () => {
    const { world, connection } = client();
    const resets: (string | undefined)[] = [];
    let present: string | undefined;
    connection.on('reset', () => void resets.push(present));
    // A node of an older release sends no epoch.
    for (present of [undefined, 'a', undefined, 'a', 'b', 'b']) {
      const conversations = [{ conv: 'cnv_1', seq: 1 } as never];
      (await world.connect({ epoch: present, conversations, resumed: [{ conv: 'cnv_1', seq: 1 }] })).drop();
      await world.pass(2_000);
    }
    expect(resets).toEqual(['b']);
  });

  // Any loss, doubling and order of frames gives the same stream.
  test('random frames', async () => {
    for (let seed = 1; seed <= 50; seed++) {
      const { world, events } = client();
      const peer = await world.connect({ conversations: [{ conv: 'cnv_1', seq: 0 } as never] });
      let dice = seed;
      const roll = (n: number) => (dice = (dice * 48_271) % 2_147_483_647) % n;
      let answered = 0;
      const answer = async () => {
        for (const asked of peer.of('history').slice(answered)) {
          answered++;
          const after = asked.body.after as number;
          peer.ok(asked, { events: Array.from({ length: 40 - after }, (_, i) => event(after + 1 + i)), more: false });
        }
        await settle();
      };
      for (let i = 0; i < 60; i++) {
        peer.say(event(1 + roll(40)));
        if (roll(4) === 0) await answer();
        else await settle();
      }
      peer.say(event(40));
      await settle();
      await answer();
      expect(seqs(events)).toEqual(Array.from({ length: 40 }, (_, i) => i + 1));
    }
  });
});

test('a refusal of which Firefox reports only the close counts as busy, and the pauses grow', async () => {
  const { world, connection } = client();
  let pause = 0;
  for (let i = 0; i < 7; i++) {
    await world.pass(pause);
    world.peer.drop(1001, 'draining');
    expect(connection.state).toMatchObject({ kind: 'waiting', why: { code: 'busy' } });
    pause = (connection.state as { retryAt: number }).retryAt - world.time;
  }
  expect(pause).toBeGreaterThanOrEqual(15_000);
});

test('the first refusal after an outage is followed by a short pause', async () => {
  const { world, connection } = client();
  const pause = () => (connection.state as { retryAt: number }).retryAt - world.time;
  for (let i = 0; i < 10; i++) {
    world.peer.drop();
    await world.pass(pause());
  }
  world.peer.drop(1001, 'draining');
  expect(pause()).toBeLessThanOrEqual(1_000);
});
