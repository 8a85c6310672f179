// @vitest-environment happy-dom
import { memory, NEW } from '@parley/client';
import { expect, test } from 'vitest';
import { settle, World } from '../client/fake';
import { Host } from './host';
import { leaveMessage } from './leave';
import { Session } from './session';
import { announceWait, waitStatus } from './wait';

const INBOX = { id: 'inb_1', name: 'Shop', anonymous: true, peek: true, rating: true, centre: 'Shop' };
const conv = (over = {}) =>
  ({
    conv: 'cnv_1',
    number: 1,
    status: 'open',
    seq: 3,
    started_at: 1,
    delivered: 0,
    seen: 0,
    unread: 0,
    ...over,
  }) as never;

function visitor(store = memory()) {
  const world = new World();
  const session = new Session({ key: 'inb_1', origin: 'http://x', host: new Host(window), store, env: world });
  session.start();
  return { world, session, store };
}

test('the secret is made once and kept', async () => {
  const one = visitor();
  const first = await one.world.connect({ inbox: INBOX });
  const secret = first.frames[0]!.body.secret as string;
  expect(secret).toMatch(/^[\w-]{43}$/);
  const two = visitor(one.store);
  const second = await two.world.connect({ inbox: INBOX });
  expect(second.frames[0]!.body.secret).toBe(secret);
});

test('only a browser without a conversation announces its hello, which a busy gateway answers unread', async () => {
  const { world, store } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  expect(world.urls).toEqual([`ws://x/ws?visitor=${peer.frames[0]!.id}`]);
  expect(visitor(store).world.urls).toEqual(['ws://x/ws']);
});

test('a customer whose start has no answer yet is no visitor after a reload', async () => {
  const { world, session, store } = visitor();
  await world.connect({ inbox: INBOX });
  session.begin({ name: '', email: '' }, 'Is the shop down?');
  expect(visitor(store).world.urls).toEqual(['ws://x/ws']);
});

test('a customer whom the site signs in on a new device connects again at once, and not as a visitor', () => {
  const { world, session } = visitor();
  session.setUser({ id: 'u-1', token: `x.${btoa('{"sub":"u-1"}')}.x` });
  expect(world.urls).toEqual(['ws://x/ws?visitor=1', 'ws://x/ws']);
});

test.each([
  { name: 'has fewer events', seq: 2, hello: { resumed: [{ conv: 'cnv_1', too_old: true }] } },
  { name: 'has used the numbers again', seq: 3, hello: { epoch: 'b', resumed: [{ conv: 'cnv_1', seq: 3 }] } },
])('the messages of a restored centre that $name replace those that were shown', async ({ seq, hello }) => {
  const { world, session } = visitor();
  const load = async (text: string, last: number) => {
    const from = { kind: 'agent', id: 'agt_1', name: 'Marta' };
    const events = [1, 2, 3]
      .slice(0, last)
      .map((n) => ({ ev: 'message', conv: 'cnv_1', seq: n, at: n, body: { from, text } }));
    world.peer.ok(world.peer.of('history').at(-1)!, { events, more: false });
    await settle();
    return events;
  };
  await world.connect({ inbox: INBOX, epoch: 'a', conversations: [conv()] });
  await load('lost', 3);
  world.peer.drop();
  await world.pass(2_000);
  await world.connect({ inbox: INBOX, conversations: [conv({ seq })], ...hello });
  const events = await load('restored', seq);
  expect([session.conv?.seq, session.thread?.events]).toEqual([seq, events]);
});

test('a first line starts a conversation that is on screen before the server knows it', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX });
  expect(session.current).toBeNull();
  session.begin({ name: 'Anna', email: '' }, 'Hello');
  await settle();
  expect(session.current).toBe(NEW);
  expect(session.pending.of(session.current, session.thread?.events).items).toHaveLength(1);
  const start = peer.of('start')[0]!;
  expect(start.body).toMatchObject({ name: 'Anna', text: 'Hello' });
  expect(start.body.email).toBeUndefined();
  peer.ok(start, { conv: 'cnv_9', number: 9, seq: 2, at: 1 });
  await settle();
  expect(session.current).toBe('cnv_9');
  expect(session.pending.of(session.current, session.thread?.events).echoes).toHaveLength(1);
  peer.say({ ev: 'started', conv: 'cnv_9', seq: 1, at: 1, body: { number: 9 } });
  peer.say({
    ev: 'message',
    conv: 'cnv_9',
    seq: 2,
    at: 1,
    body: { from: { kind: 'customer' }, text: 'Hello', key: start.key },
  });
  expect(session.pending.of(session.current, session.thread?.events).echoes).toHaveLength(0);
  expect(session.thread?.events.map((e) => e.seq)).toEqual([1, 2]);
  expect(session.conv).toMatchObject({ status: 'new', number: 9 });
});

test('a place in line only goes down', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'new', position: 4 })] });
  const push = (position: number) => peer.say({ ev: 'queue', conv: 'cnv_1', body: { position, wait_ms: 1000 } });
  push(3);
  expect(session.place).toMatchObject({ shown: 3, overtaken: false });
  push(5);
  expect(session.place).toMatchObject({ shown: 3, overtaken: true });
  push(2);
  expect(session.place).toMatchObject({ shown: 2, overtaken: false });
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 0, unstaffed: true } });
  expect(session.place).toMatchObject({ shown: 0, unstaffed: true });
  push(4);
  expect(session.place).toMatchObject({ shown: 4, overtaken: false });
  push(0);
  expect(session.place).toBeNull();
});

test('a conversation that was deleted disappears', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  expect(session.current).toBe('cnv_1');
  peer.say({ ev: 'hidden', conv: 'cnv_1', body: {} });
  expect([session.current, session.convs]).toEqual([null, []]);
});

test('a conversation that is erased leaves what was being typed, and no name or address', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  session.customer.identity = { name: 'Olga', email: 'olga@example.org' };
  session.drafts.set('cnv_1', 'My address is');
  peer.say({ ev: 'hidden', conv: 'cnv_1', body: { erased: true } });
  expect([
    session.form.removed,
    session.drafts.get('new'),
    session.drafts.get('cnv_1'),
    session.customer.identity,
  ]).toEqual([true, 'My address is', '', { name: '', email: '' }]);
});

test('name and address are forgotten also if the conversation was erased while there was no connection', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  session.customer.identity = { name: 'Olga', email: 'olga@example.org' };
  peer.drop();
  await world.pass(2000);
  await world.connect({ inbox: INBOX, conversations: [] });
  expect([session.form.removed, session.customer.identity]).toEqual([true, { name: '', email: '' }]);
});

test('an estimate that did not come true is not told any longer', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'new', position: 4 })] });
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 1, wait_ms: 1000 } });
  await world.pass(59_000);
  expect(session.place?.late).toBeFalsy();
  await world.pass(1000);
  expect(session.place?.late).toBe(true);
  // The server has been silent for a minute, so the page reconnects.
  const again = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'new', position: 1 })] });
  expect(session.place).toMatchObject({ shown: 1, late: true });
  again.say({ ev: 'queue', conv: 'cnv_1', body: { position: 1, wait_ms: 120_000 } });
  expect(session.place).toMatchObject({ wait: { wait_ms: 120_000 }, late: false });
});

test('an event before the first page of history leaves no gap behind it', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  const asked = peer.of('history')[0]!;
  const line = (seq: number) => ({
    ev: 'message',
    conv: 'cnv_1',
    seq,
    at: seq,
    body: { from: { kind: 'agent', id: 'a', name: 'A' }, text: 'x' },
  });
  peer.say(line(4));
  peer.ok(asked, { events: [line(1), line(2), line(3)], more: false });
  await settle();
  expect(session.thread?.events.map((e) => e.seq)).toEqual([1, 2, 3, 4]);
});

test('the badge counts lines after a reload too, not what else happened', async () => {
  const { world, session } = visitor();
  session.host.mode = { ...session.host.mode, open: false };
  const last = { text: 'x', at: 1, from: 'agent' };
  const peer = await world.connect({
    inbox: INBOX,
    conversations: [conv({ seq: 6, unread: 3, last }), conv({ conv: 'cnv_2', seq: 6, unread: 1, last })],
  });
  const event = (seq: number, ev: string, body = {}) => ({ ev, conv: '', seq, at: seq, body });
  const line = (seq: number) => event(seq, 'message', { from: { kind: 'agent', id: 'a', name: 'A' }, text: 'x' });
  const events = [
    event(1, 'started'),
    event(2, 'message', { from: { kind: 'customer' }, text: 'x' }),
    line(3),
    event(4, 'assigned'),
    line(5),
    event(6, 'resolved'),
  ];
  for (const asked of peer.of('history')) peer.ok(asked, { events, more: false });
  await settle();
  expect(session.convs.map((c) => c.unread)).toEqual([1, 0]);
  peer.drop();
  await world.pass(60_000);
  await world.connect({
    inbox: INBOX,
    conversations: [conv({ seq: 6, unread: 3, last }), conv({ conv: 'cnv_2', seq: 6, unread: 1, last })],
  });
  expect(session.unread).toBe(1);
});

test('typing ends by itself, and when the agent has the conversation no longer', async () => {
  const { world, session } = visitor();
  const who = { kind: 'agent', id: 'a', name: 'Marta' };
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ agent: { id: 'a', name: 'Marta' } })] });
  const types = () => peer.say({ ev: 'typing', conv: 'cnv_1', body: { who, on: true } });
  types();
  expect(session.typing?.name).toBe('Marta');
  await world.pass(10_000);
  expect(session.typing).toBeNull();
  types();
  peer.say({ ev: 'unassigned', conv: 'cnv_1', seq: 4, at: 1, body: {}, set: { agent: null, status: 'new' } });
  expect(session.typing).toBeNull();
  expect(session.conv?.agent).toBeUndefined();
});

test('a customer who waits is told why, and nothing else anywhere', async () => {
  const { world, session } = visitor();
  const said: string[] = [];
  session.on('say', (words) => said.push(words));
  announceWait(session, (words) => said.push(words));
  const talk = conv({ status: 'new', seq: 4 });
  const peer = await world.connect({ inbox: INBOX, conversations: [talk] });
  const events = [
    { ev: 'started', conv: '', seq: 1, at: 1, body: {} },
    { ev: 'assigned', conv: '', seq: 2, at: 1, body: { agent: { id: 'a', name: 'Marta' } } },
  ];
  peer.ok(peer.of('history')[0]!, { events, more: false });
  await settle();
  expect(waitStatus(session)).toEqual({ title: 'Looking for somebody for you' });
  const until = new Date(2026, 1, 3, 14, 32).getTime();
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 0, return_until: until } });
  expect(waitStatus(session).title).toBe('Marta is not available at the moment');
  expect(waitStatus(session).more).toMatch(/^If Marta is not back by 0?2:32/);
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 0, unstaffed: true } });
  expect(waitStatus(session).title).toBe('Nobody is available at the moment');
  expect(said).toEqual(['Marta is not available at the moment', 'Nobody is available at the moment']);
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 2 } });
  expect(waitStatus(session)).toEqual({ title: 'Looking for somebody for you' });
  peer.say({ ev: 'queue', conv: 'cnv_1', body: { position: 0, unstaffed: true } });
  peer.drop();
  await world.pass(60_000);
  await world.connect({ inbox: INBOX, conversations: [talk] });
  expect(session.place).toBeNull();
});

test('a start that is refused is in the form again; one too many goes into the open conversation', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX });
  session.begin({ name: '', email: 'x' }, 'Hello');
  await settle();
  peer.refuse(peer.of('start')[0]!, 'email_invalid');
  await settle();
  expect(session.form.fault?.code).toBe('email_invalid');
  expect(session.drafts.get('new')).toBe('Hello');
  expect(session.outbox.items).toEqual([]);
  session.begin({ name: '', email: '' }, 'Hello');
  await settle();
  peer.say({ ev: 'started', conv: 'cnv_7', seq: 1, at: 1, body: { number: 7 } });
  peer.refuse(peer.of('start')[1]!, 'conversation_open');
  await settle();
  expect(session.current).toBe('cnv_7');
  expect(peer.of('send')[0]!.body).toEqual({ conv: 'cnv_7', text: 'Hello' });
});

test.each([
  ['The poles of my tent are missing', 'The poles of my tent are missing'],
  ['Hel', ''], // the other tab had it too, and has finished it
])(
  'another tab starts the conversation: what stands in the form here, %j, is in the text field',
  async (typed, draft) => {
    const { world, session, store } = visitor();
    const other = visitor(store);
    const peer = await world.connect({ inbox: INBOX });
    session.drafts.set(NEW, typed);
    other.session.drafts.set(NEW, 'Hello');
    other.session.drafts.set(NEW, ''); // sent
    peer.say({ ev: 'started', conv: 'cnv_7', seq: 1, at: 1, body: { number: 7 } });
    peer.say({
      ev: 'message',
      conv: 'cnv_7',
      seq: 2,
      at: 1,
      body: { from: { kind: 'customer' }, text: 'Hello', key: 'k' },
    });
    expect([session.current, session.drafts.get('cnv_7'), session.drafts.get(NEW)]).toEqual(['cnv_7', draft, '']);
  },
);

test.each([
  ['The poles of my tent are missing', 'The poles of my tent are missing'],
  ['Hel', ''],
])(
  'another tab starts the conversation while this one is offline: %j is in the text field, too',
  async (typed, draft) => {
    const { world, session } = visitor();
    const first = await world.connect({ inbox: INBOX });
    session.drafts.set(NEW, typed);
    first.drop();
    await world.pass(60_000);
    const peer = await world.connect({ inbox: INBOX, conversations: [conv({ conv: 'cnv_7', status: 'new', seq: 2 })] });
    await settle();
    peer.ok(peer.of('history')[0]!, {
      events: [
        { ev: 'message', conv: 'cnv_7', seq: 2, at: 1, body: { from: { kind: 'customer' }, text: 'Hello', key: 'k' } },
      ],
      more: false,
    });
    await settle();
    expect([session.current, session.drafts.get('cnv_7'), session.drafts.get(NEW)]).toEqual(['cnv_7', draft, '']);
  },
);

test('a conversation that another tab has started and ended leaves the form text alone', async () => {
  const { world, session, store } = visitor();
  const first = await world.connect({ inbox: INBOX });
  session.drafts.set(NEW, 'My tent leaks');
  visitor(store).session.drafts.set(NEW, '');
  first.drop();
  await world.pass(60_000);
  await world.connect({ inbox: INBOX, conversations: [conv({ status: 'closed' })] });
  expect(session.drafts.get(NEW)).toBe('My tent leaks');
});

test('a line for a closed conversation goes into the one that is not', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({
    inbox: INBOX,
    conversations: [conv({ conv: 'cnv_2', number: 2, status: 'resolved' }), conv({ status: 'closed' })],
  });
  session.show('cnv_1');
  session.send('One more thing', []);
  await settle();
  expect(peer.of('send')[0]!.body.conv).toBe('cnv_1');
  peer.refuse(peer.of('send')[0]!, 'conversation_open');
  await settle();
  expect(session.current).toBe('cnv_2');
  expect(peer.of('send')[1]!.body).toEqual({ conv: 'cnv_2', text: 'One more thing' });
  expect(session.outbox.items).toHaveLength(1);
});

test('another tab starts the conversation in the middle of a word, which stays whole', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX });
  session.drafts.set(NEW, 'My te');
  peer.say({ ev: 'started', conv: 'cnv_7', seq: 1, at: 1, body: { number: 7 } });
  session.drafts.set('cnv_7', 'nt ');
  peer.say({ ev: 'message', conv: 'cnv_7', seq: 2, at: 1, body: { from: { kind: 'customer' }, text: 'Hello' } });
  expect(session.drafts.get('cnv_7')).toBe('My tent ');
});

test('two tabs that have the same refused message send it to the open conversation under one key', async () => {
  const first = visitor();
  first.session.begin({ name: '', email: '' }, 'Hello');
  const keys: unknown[] = [];
  const second = visitor(first.store);
  await second.world.pass(1000);
  const third = visitor(first.store);
  const hello = { inbox: INBOX, conversations: [conv({})] };
  for (const peer of [await first.world.connect(hello), await second.world.connect(hello)]) {
    const start = peer.of('start')[0]!;
    peer.refuse(start, 'conversation_open');
    await settle();
    keys.push(...peer.of('send').map((f) => f.key));
    expect(keys).not.toContain(start.key);
  }
  expect(keys).toEqual([expect.any(String), keys[0]]);
  const late = await third.world.connect(hello);
  expect([late.of('start'), late.of('send')[0]!.key, third.session.current]).toEqual([[], keys[0], 'cnv_1']);
});

test('what was written behind a refused start stands in the form too, and begins nothing by itself', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX });
  session.begin({ name: 'Anna', email: 'x' }, 'Hello');
  session.send('are you there?', []);
  session.drafts.set('new', 'I was');
  await settle();
  peer.refuse(peer.of('start')[0]!, 'email_invalid');
  await settle();
  expect(session.drafts.get('new')).toBe('Hello\nare you there?\nI was');
  expect(session.outbox.items).toEqual([]);
  expect(peer.of('start')).toHaveLength(1);
});

test('a resolved conversation that is assigned stays resolved (T29); one that is written to while its agent is on a break waits (T15)', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'resolved', ended_at: 2 })] });
  const jonas = { id: 'agt_2', name: 'Jonas' };
  peer.say({ ev: 'assigned', conv: 'cnv_1', seq: 4, at: 1, body: { agent: jonas, how: 'by_hand' } });
  expect(session.conv).toMatchObject({ status: 'resolved', seq: 4 });
  peer.say({
    ev: 'message',
    conv: 'cnv_1',
    seq: 5,
    at: 1,
    body: { from: { kind: 'customer' }, text: 'Again' },
    set: { last: { text: 'Again', at: 1, from: 'customer' } },
  });
  peer.say({
    ev: 'reopened',
    conv: 'cnv_1',
    seq: 6,
    at: 1,
    body: { by_customer: true },
    set: { status: 'new', ended_at: null },
  });
  expect(session.conv).toMatchObject({ status: 'new', last: { text: 'Again' } });
  expect(session.conv).not.toHaveProperty('ended_at');
});

test('after a catch-up the whole view of the server counts, and one that is older than the events does not', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  peer.say({ ev: 'conv', conv: 'cnv_1', body: { conv: conv({ status: 'closed', seq: 5 }) } });
  peer.say({ ev: 'conv', conv: 'cnv_1', body: { conv: conv({ status: 'open', seq: 4 }) } });
  expect(session.conv).toMatchObject({ status: 'closed', seq: 5 });
});

test('what the page knows of its visitor stands in the form; somebody else begins with nothing of the one before', async () => {
  let reloads = 0;
  const store = memory();
  const world = new World();
  const session = new Session({
    key: 'inb_1',
    origin: 'http://x',
    host: new Host(window),
    store,
    reload: () => reloads++,
    env: world,
  });
  session.start();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv()] });
  const before = peer.frames[0]!.body.secret;
  session.setUser({ id: 'u1', name: 'Anna', email: 'anna@example.org' });
  expect(session.customer.identity).toEqual({ name: 'Anna', email: 'anna@example.org' });
  session.setUser({ id: 'u1', name: '' });
  expect(session.customer.identity.name).toBe('Anna');
  session.drafts.set('cnv_1', 'half a line');
  session.send('on its way', []);
  expect(reloads).toBe(0);
  session.setUser({ id: 'u2', name: 'Bo' });
  expect(reloads).toBe(1);
  expect(session.customer.identity).toEqual({ name: 'Bo', email: '' });
  expect(store.names('parley:inb_1:').sort()).toEqual(['parley:inb_1:secret', 'parley:inb_1:user', 'parley:inb_1:who']);
  expect(store.get('parley:inb_1:secret')).not.toBe(before);
  session.logout();
  expect(reloads).toBe(2);
  expect(store.names('parley:inb_1:')).toEqual(['parley:inb_1:secret']);
});

test('another tab that logs out takes this one along; its first secret does not', async () => {
  let reloads = 0;
  const session = new Session({
    key: 'inb_1',
    origin: 'http://x',
    host: new Host(window),
    store: memory(),
    reload: () => reloads++,
    env: new World(),
  });
  session.followOtherTabs(window);
  const told = (key: string, oldValue: string | null, newValue: string | null) =>
    window.dispatchEvent(new StorageEvent('storage', { key, oldValue, newValue }));
  told('parley:inb_1:secret', null, 'a');
  told('parley:inb_2:secret', 'a', 'b');
  told('parley:inb_1:draft:new', 'a', 'b');
  expect(reloads).toBe(0);
  told('parley:inb_1:secret', 'a', 'b');
  expect(reloads).toBe(1);
});

test('what was read in another tab is read, whichever of the two hears of it first', async () => {
  const { world, session } = visitor();
  session.host.mode.open = false;
  session.followOtherTabs(window);
  const peer = await world.connect({ inbox: INBOX });
  const says = (seq: number) =>
    peer.say({
      ev: 'message',
      conv: 'cnv_1',
      seq,
      at: seq,
      body: { from: { kind: 'agent', id: 'a', name: 'Marta' }, text: 'Hello' },
    });
  const read = (seq: number) =>
    window.dispatchEvent(new StorageEvent('storage', { key: 'parley:inb_1:read', newValue: `cnv_1 ${seq}` }));
  peer.say({ ev: 'started', conv: 'cnv_1', seq: 1, at: 1, body: { number: 1 } });
  says(2);
  expect(session.unread).toBe(1);
  read(2);
  expect(session.unread).toBe(0);
  read(3);
  says(3);
  expect(session.unread).toBe(0);
  says(4);
  expect(session.unread).toBe(1);
});

test('the page hears where its visitor stands and whether the chat can be reached, each change once', async () => {
  const { world, session } = visitor();
  const told: { type: string; data: object }[] = [];
  session.host.say = (message) =>
    void (message.parley === 'event' && told.push({ type: message.type, data: message.data }));
  const of = (type: string) => told.filter((one) => one.type === type).map((one) => one.data);
  const peer = await world.connect({ inbox: INBOX });
  peer.say({ ev: 'started', conv: 'cnv_1', seq: 1, at: 1, body: { number: 1, greeting: 'Hello' } });
  peer.say({
    ev: 'assigned',
    conv: 'cnv_1',
    seq: 2,
    at: 1,
    body: { agent: { id: 'a', name: 'Marta' }, how: 'accepted' },
    set: { status: 'open', agent: { id: 'a', name: 'Marta' } },
  });
  peer.say({ ev: 'resolved', conv: 'cnv_1', seq: 3, at: 1, body: { by: 'agent' }, set: { status: 'resolved' } });
  expect(of('customer_status_changed')).toEqual([{ status: 'queued' }, { status: 'chatting' }, { status: 'ended' }]);
  expect(of('greeting_displayed')).toEqual([{ conversation: 'cnv_1' }]);
  peer.drop();
  await world.pass(100);
  expect(of('availability_changed')).toEqual([{ available: true }]);
  await world.pass(2000);
  expect(of('availability_changed')).toEqual([{ available: true }, { available: false }]);
  await world.connect({ inbox: INBOX });
  expect(of('availability_changed').at(-1)).toEqual({ available: true });
  expect(session.outages.occurred).toBe(true);
});

test('the page hears of a chat that ended while there was no connection', async () => {
  const { world, session } = visitor();
  const told: object[] = [];
  session.host.say = (message) =>
    void (message.parley === 'event' && message.type === 'customer_status_changed' && told.push(message.data));
  const first = await world.connect({ inbox: INBOX, conversations: [conv()] });
  first.say({ ev: 'message', conv: 'cnv_1', seq: 4, at: 1, body: { from: { kind: 'agent' }, text: 'Bye' }, set: {} });
  first.drop();
  await world.pass(2000);
  const resolved = conv({ status: 'resolved', seq: 5 });
  const peer = await world.connect({ inbox: INBOX, conversations: [resolved] });
  peer.say({ ev: 'resolved', conv: 'cnv_1', seq: 5, at: 2, body: { by: 'agent' } });
  peer.say({ ev: 'conv', conv: 'cnv_1', body: { conv: resolved } });
  expect(told).toEqual([{ status: 'chatting' }, { status: 'ended' }]);
});

const tokenOf = (sub: string, n = 1) => `e30.${btoa(JSON.stringify({ sub, n })).replace(/=+$/, '')}.x`;

test('a token of the page signs in, and the history of the visitor comes along', async () => {
  const { world, session, store } = visitor();
  const before = (await world.connect({ inbox: INBOX })).frames[0]!.body.secret as string;
  session.setUser({ id: 'u1', token: tokenOf('u1') });
  const hello = (await world.connect({ inbox: INBOX, self: { id: 'ctc_1' } as never, conversations: [conv()] }))
    .frames[0]!.body;
  expect(hello).toMatchObject({ former: before, identity: tokenOf('u1') });
  expect(hello.secret).not.toBe(before);
  expect([session.customer.signedIn, session.access.authorization()]).toEqual([
    true,
    `Visitor inb_1:ctc_1.${String(hello.secret)}`,
  ]);
  session.setUser({ id: 'u1', token: tokenOf('u1', 2) }); // the next page: signed in already
  expect(world.peers).toHaveLength(2);

  const next = visitor(store);
  const again = (await next.world.connect({ inbox: INBOX })).frames[0]!.body;
  expect([again.secret, again.identity]).toEqual([`ctc_1.${String(hello.secret)}`, undefined]);
});

test('a refused token changes nothing: the visitor goes on as before', async () => {
  const { world, session } = visitor();
  const before = (await world.connect({ inbox: INBOX })).frames[0]!.body.secret;
  session.setUser({ id: 'u1', token: tokenOf('u1') });
  const peer = world.opened();
  peer.refuse(peer.of('hello')[0]!, 'identity_invalid');
  await settle();
  const again = (await world.connect({ inbox: INBOX })).frames[0]!.body;
  expect([again.secret, again.identity, session.customer.signedIn]).toEqual([before, undefined, false]);
});

test('who answers is known before the first message, by topic; a change is told to the page', async () => {
  const { world, session } = visitor();
  const events: object[] = [];
  session.host.say = (message) =>
    void (message.parley === 'event' && message.type === 'availability_changed' && events.push(message.data));
  const topics = [
    { topic: 'Returns', state: 'message' as const, ticket: true },
    { topic: 'Sizes', state: 'chat' as const },
  ];
  const peer = await world.connect({ inbox: INBOX, availability: { state: 'chat', topics } });
  expect([
    session.availabilityFor()?.state,
    session.availabilityFor('Returns')?.ticket,
    session.availabilityFor('Sizes')?.ticket,
  ]).toEqual(['chat', true, undefined]);
  peer.say({ ev: 'availability', body: { state: 'message', ticket: true } });
  expect(session.availabilityFor('Returns')).toEqual({ state: 'message', ticket: true });
  expect(events).toEqual([
    { available: true, state: 'chat' },
    { available: true, state: 'message' },
  ]);
});

test('a ticket has the availability of the agents, not that of the bot', async () => {
  const { world, session } = visitor();
  const agents = { state: 'message' as const, opens_at: 1 };
  await world.connect({ inbox: INBOX, availability: { state: 'chat', agents } });
  expect(session.availabilityFor()?.state).toBe('chat');
  session.begin({ name: '', email: 'anna@posteo.example' }, 'The poles are missing', { subject: 'Tent' });
  expect(session.availabilityFor()).toEqual(agents);
});

test('a form with a subject begins a ticket; the number is there when the server has it', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: { ...INBOX, mail: true } });
  session.begin({ name: '', email: 'anna@posteo.example' }, 'The poles are missing', { subject: 'Tent' });
  await settle();
  expect([session.ticket, waitStatus(session).title, peer.of('start')]).toEqual([true, 'Sending', []]);
  const ticket = peer.of('ticket')[0]!;
  expect(ticket.body).toMatchObject({ email: 'anna@posteo.example', subject: 'Tent', text: 'The poles are missing' });
  peer.ok(ticket, { conv: 'cnv_9', number: 4823, seq: 2, at: 1 });
  await settle();
  expect(
    [session.current, session.conv, session.ticket, waitStatus(session).title],
    'accepted, before its first event',
  ).toEqual(['cnv_9', null, true, 'Sending']);
  peer.say({
    ev: 'started',
    conv: 'cnv_9',
    seq: 1,
    at: 1,
    body: { number: 4823 },
    set: { kind: 'ticket', number: 4823, status: 'new' },
  });
  await settle();
  expect(waitStatus(session)).toEqual({
    title: 'We have your message, number 4823',
    more: 'We answer by e-mail to anna@posteo.example, and here in the chat.',
  });
});

test('a waiting customer who leaves a message: what stands in the text field goes along', async () => {
  const { world, session } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'new' })] });
  session.drafts.set('cnv_1', 'It is for the winter');
  const leaving = leaveMessage(session, 'anna@posteo.example');
  await settle();
  const asked = peer.of('ticket')[0]!;
  expect(asked.body).toEqual({ conv: 'cnv_1', email: 'anna@posteo.example', text: 'It is for the winter' });
  peer.ok(asked, { conv: 'cnv_1', number: 1, seq: 4, at: 1 });
  await leaving;
  expect([session.drafts.get('cnv_1'), session.current]).toEqual(['', 'cnv_1']);
});

test('a chat that ended while its customer asked for an answer by e-mail: the form has all of the text', async () => {
  const { world, session, store } = visitor();
  const peer = await world.connect({ inbox: INBOX, conversations: [conv({ status: 'new' })] });
  const said = (seq: number, text: string) => ({
    ev: 'message',
    conv: 'cnv_1',
    seq,
    at: 1,
    body: { from: { kind: 'customer' }, text },
  });
  peer.ok(peer.of('history')[0]!, { events: [said(2, 'Hello'), said(3, 'The poles are missing')], more: false });
  await settle();
  const leaving = leaveMessage(session, 'anna@posteo.example');
  await settle();
  const asked = peer.of('ticket')[0]!;
  expect(asked.body).toEqual({ conv: 'cnv_1', email: 'anna@posteo.example' });
  peer.say({
    re: asked.id,
    error: { code: 'conversation_ended', message: 'This conversation has ended.', do: 'stop' },
  });
  await leaving;
  expect([session.current, session.form.byMail, session.drafts.get(NEW), session.customer.identity.email]).toEqual([
    NEW,
    true,
    'Hello\nThe poles are missing',
    'anna@posteo.example',
  ]);
  expect(store.get('parley:inb_1:draft:email')).toBeNull();
});
