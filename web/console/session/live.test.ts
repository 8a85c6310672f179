import type { Row } from '@parley/client';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { memory } from '../../client/env';
import { event as anyEvent, row as made, settle, World } from '../../client/fake';

vi.mock('@parley/client', () => import('../../client'));
const { Live } = await import('./live');
const { keepCard } = await import('../contacts/keepCard');

const me = { id: 'agt_1', name: 'Marta', role: 'agent' as const };
const customer = { kind: 'customer', id: 'ctc_1', name: 'Anna' };

const row = (seq: number, more: Partial<Row> = {}) =>
  made({ status: 'open', route: 'assigned', owner: me, seq, ...more });
const event = (seq: number, ev = 'message', body: object = { from: customer, text: `line ${seq}` }) =>
  anyEvent(ev, seq, body, { at: seq });

let world: World;
let live: InstanceType<typeof Live>;

beforeEach(() => {
  world = new World();
  live = new Live({ token: 'pst_x', agent: me }, memory(), 'ws://x', world);
  live.connection.start();
});

const seqs = () => live.thread('cnv_1').events.map((e) => e.seq);
const answer = async (cmd: string, ok: object) => {
  world.peer.ok(world.peer.of(cmd).at(-1)!, ok);
  await settle();
};

test('work that arrives brings its lines, counts what is unread, and says it was delivered', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(3, { my_seen: 1 }) } });
  await settle();
  await answer('history', { events: [event(1), event(2), event(3)], more: false });
  expect([seqs(), live.store.state.unread.get('cnv_1')]).toEqual([[1, 2, 3], 2]);
  await world.pass(500);
  expect(peer.of('marks').map((f) => f.body)).toEqual([{ conv: 'cnv_1', delivered: 3, seen: 0 }]);
});

test('a done conversation that was erased counts as answered', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'me', body: { presence: 'accepting', offers: [], work: [], done: [{ conv: 'cnv_1', at: 1 }] } });
  await vi.waitFor(() => expect(peer.of('view')).toHaveLength(1), 5_000);
  peer.refuse(peer.of('view')[0]!, 'not_found');
  await settle();
  expect(live.store.state.notFound.has('cnv_1')).toBe(true);
});

test('the row of a done conversation is asked for again if the server is busy', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'me', body: { presence: 'accepting', offers: [], work: [], done: [{ conv: 'cnv_1', at: 1 }] } });
  await vi.waitFor(() => expect(peer.of('view')).toHaveLength(1), 5_000);
  peer.refuse(peer.of('view')[0]!, 'busy');
  await settle();
  const meanwhile = live.view('cnv_1');
  await world.pass(2_000);
  await answer('view', { row: row(1, { status: 'resolved' }) });
  expect((await meanwhile)?.conv).toBe('cnv_1');
  expect([peer.of('view').length, live.store.state.rows.has('cnv_1')]).toEqual([2, true]);
});

test('a refused reply is shown when its conversation is gone and no longer open', async () => {
  const peer = await world.connect();
  live.outbox.post('cnv_1', { text: 'Refunded.' });
  await settle();
  peer.refuse(peer.of('send')[0]!, 'not_found');
  await settle();
  expect(live.store.state.toast?.words).toMatch(/was not sent: .?Refunded/);
});

test('a row that overtakes its events leaves no gap in what was said', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(1) } });
  await settle();
  await answer('history', { events: [event(1)], more: false });
  peer.say({ ev: 'row', body: { row: row(3) } });
  peer.say(event(2));
  peer.say(event(3));
  await settle();
  expect([seqs(), live.store.state.rows.get('cnv_1')?.seq]).toEqual([[1, 2, 3], 3]);
});

test('a reconnect resumes own work, and nothing that was only looked at', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(4) } });
  peer.say({ ev: 'row', body: { row: row(9, { conv: 'cnv_2', owner: { id: 'agt_2', name: 'Jonas' } }) } });
  await settle();
  peer.drop();
  await world.pass(2_000);
  await world.connect();
  expect(world.peer.of('hello')[0]!.body.resume).toEqual([{ conv: 'cnv_1', seq: 4 }]);
});

test.each([
  { name: 'has fewer events', seq: 2, hello: { resumed: [{ conv: 'cnv_1', too_old: true }] } },
  { name: 'has used the numbers again', seq: 3, hello: { epoch: 'b', resumed: [{ conv: 'cnv_1', seq: 3 }] } },
])('the state of a restored centre that $name replaces what was shown', async ({ seq, hello }) => {
  const peer = await world.connect({ epoch: 'a' });
  peer.say({ ev: 'row', body: { row: row(3) } });
  await settle();
  await answer('history', { events: [event(1), event(2), event(3, 'message', { from: me })], more: false });
  live.conversations.saw('cnv_1', 3);
  peer.drop();
  await world.pass(2_000);
  await world.connect(hello);
  const events = [event(1), event(2), event(3)].slice(0, seq);
  await answer('history', { events, more: false });
  await answer('view', { row: row(seq, { my_seen: 1, status: 'resolved' }) });
  await world.pass(500);
  expect(live.thread('cnv_1').events).toEqual(events);
  expect(live.store.state.rows.get('cnv_1')).toMatchObject({ seq, status: 'resolved' });
  expect(live.conversations.seen('cnv_1')).toBe(1);
  expect(world.peer.of('marks').filter((f) => f.body.seen)).toEqual([]);
});

test('what was said during a cut in a conversation of somebody else that is open here stands there afterwards', async () => {
  const others = { owner: { id: 'agt_2', name: 'Jonas' } };
  await world.connect();
  live.conversations.follow('cnv_1');
  await answer('open', { row: row(2, others) });
  await answer('history', { events: [event(1), event(2)], more: false });
  world.peer.drop();
  await world.pass(2_000);
  await world.connect();
  await answer('open', { row: row(4, others) });
  expect(world.peer.of('history').map((f) => f.body)).toMatchObject([{ conv: 'cnv_1', after: 2 }]);
  await answer('history', { events: [event(3), event(4)], more: false });
  expect([seqs(), live.store.state.rows.get('cnv_1')?.seq]).toEqual([[1, 2, 3, 4], 4]);
});

test('the card of an own chat stays subscribed until the chat ends', async () => {
  const peer = await world.connect();
  const chat = row(1);
  peer.say({ ev: 'row', body: { row: chat } });
  await settle();
  const cards = () => peer.of('subscribe').filter((frame) => (frame.body as { cmd: string }).cmd === 'card');
  for (const _ of ['shown', 'shown again']) {
    const card = live.subscriptions.subscribe('card', { contact: chat.contact }, () => {});
    keepCard(live, chat.conv, chat.contact);
    card.close();
    await settle();
  }
  expect([cards().length, peer.of('unsubscribe').length]).toEqual([1, 0]);
  live.store.put('rows', chat.conv, { ...chat, status: 'closed' });
  await vi.waitFor(() => expect(peer.of('unsubscribe')).toHaveLength(1));
});

test('viewing is sent only after the server has answered open, also on a new connection', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void (vi.unstubAllGlobals(), live.stop(), vi.useRealTimers()));
  live.start();
  vi.stubGlobal('document', { visibilityState: 'visible', hasFocus: () => true, querySelector: () => null });
  live.store.set({ current: 'cnv_1' });
  live.conversations.follow('cnv_1');
  for (const connection of ['first', 'second']) {
    const peer = await world.connect();
    vi.advanceTimersByTime(1_000);
    expect(peer.of('viewing'), connection).toEqual([]);
    await answer('open', { row: row(2, { owner: { id: 'agt_2', name: 'Jonas' } }) });
    vi.advanceTimersByTime(1_000);
    expect(peer.of('viewing'), connection).toMatchObject([{ body: { conv: 'cnv_1', on: true } }]);
    peer.drop();
    vi.advanceTimersByTime(1_000);
    await world.pass(2_000);
  }
});

test('what was read beside long ago is loaded anew when its customer is back', async () => {
  const peer = await world.connect();
  void live.conversations.older('cnv_1');
  await settle();
  await answer('history', { events: [event(1), event(2)], more: false });
  peer.say({ ev: 'row', body: { row: row(6) } });
  await settle();
  await answer('history', { events: [4, 5, 6].map((n) => event(n)), more: true });
  expect(seqs()).toEqual([4, 5, 6]);
});

test('a queue that gets another name has it everywhere', async () => {
  const peer = await world.connect();
  live.store.set({ centre: { name: 'Shop', queues: [{ id: 'que_1', name: 'Sales' }], agents: [], break_reasons: [] } });
  peer.say({ ev: 'row', body: { row: row(1, { queue: { id: 'que_1', name: 'Sales' } }) } });
  await settle();
  for (const name of ['Sales', 'Orders'])
    peer.say({ ev: 'queues', body: { queues: [{ id: 'que_1', name, waiting: 0, first: [] }] } });
  await settle();
  const { centre, rows } = live.store.state;
  expect([centre?.queues[0]?.name, rows.get('cnv_1')?.queue.name]).toEqual(['Orders', 'Orders']);
});

test('an offer comes with me, and its end with the events of the conversation', async () => {
  const peer = await world.connect();
  const until = world.time + 30_000;
  peer.say({
    ev: 'me',
    body: {
      presence: 'accepting',
      since: 0,
      connected: true,
      workload: 1,
      limit: 4,
      offers: [{ conv: 'cnv_1', offer: 'off_1', until }],
      work: [],
      done: [],
    },
  });
  expect(live.store.state.offers.map((o) => o.state)).toEqual(['open']);
  peer.say(event(5, 'assigned', { agent: { id: 'agt_2', name: 'Jonas Berger' }, how: 'picked' }));
  await settle();
  expect(live.store.state.offers.map((o) => o.end?.words)).toEqual(['Taken by Jonas Berger']);
  live.bell.ring(false);
});

const offered = {
  presence: 'accepting',
  since: 0,
  connected: true,
  workload: 1,
  limit: 4,
  misses: 0,
  work: [],
  done: [],
};

test('an offer that is accepted opens; one that somebody else has says who', async () => {
  const peer = await world.connect();
  const gone: string[] = [];
  live.go = (to) => void gone.push(to);
  const until = world.time + 30_000;
  peer.say({ ev: 'row', body: { row: row(4, { conv: 'cnv_2', number: 2, status: 'new', owner: undefined }) } });
  peer.say({ ev: 'me', body: { ...offered, offers: [{ conv: 'cnv_2', offer: 'off_1', until, miss_limit: 2 }] } });
  await settle();
  void live.answer(live.store.state.offers[0]!, 'accept');
  await settle();
  expect(live.store.state.offers[0]!.state).toBe('accepting');
  await answer('accept', { seq: 5 });
  expect([gone, live.store.state.offers]).toEqual([['/c/2?id=cnv_2'], []]);

  peer.say({ ev: 'me', body: { ...offered, offers: [{ conv: 'cnv_3', offer: 'off_2', until }] } });
  void live.answer(live.store.state.offers[0]!, 'accept');
  await settle();
  peer.say({ re: peer.of('accept').at(-1)!.id, error: { code: 'offer_taken', message: 'Taken by Jonas Berger' } });
  await settle();
  expect(live.store.state.offers.map((o) => o.end?.words)).toEqual(['Taken by Jonas Berger']);
  live.bell.ring(false);
});

test('an offer to take over that lapses was missed, although the page learns only then who had got the conversation', async () => {
  const peer = await world.connect();
  const until = world.time + 30_000;
  const jonas = { id: 'agt_2', name: 'Jonas Berger' };
  peer.say({
    ev: 'row',
    body: { row: row(1, { status: 'new', route: 'offered', owner: undefined, offered_to: me, offer: 'off_1' }) },
  });
  await settle();
  await answer('history', { events: [event(1)], more: false });
  // Events 2 and 3, in which Jonas gets it, are not for this agent.
  peer.say({
    ev: 'row',
    body: {
      row: row(4, {
        owner: jonas,
        invited: [{ agent: me, by: jonas, transfer: true, unattended: true, offer: 'off_2', until }],
      }),
    },
  });
  peer.say({ ev: 'me', body: { ...offered, offers: [{ conv: 'cnv_1', offer: 'off_2', until, miss_limit: 3 }] } });
  peer.say({ ...event(5), set: {} });
  await settle();
  await answer('history', {
    events: [
      event(2, 'offer_ended', { offer: 'off_1', agent: me, why: 'lapsed' }),
      event(3, 'assigned', { agent: jonas, how: 'accepted' }),
      event(4, 'invited', { agent: me }),
      event(5),
    ],
    more: false,
  });
  expect([seqs(), live.store.state.offers.map((o) => o.state)]).toEqual([[1, 2, 3, 4, 5], ['open']]);
  peer.say({ ...event(6, 'invitation_ended', { agent: me, transfer: true, why: 'lapsed' }), set: { invited: null } });
  peer.say({ ev: 'me', body: { ...offered, misses: 1, offers: [] } });
  await settle();
  expect(live.store.state.offers[0]!.end).toMatchObject({ words: 'Missed', means: '1 of 3 before a break' });
  live.bell.ring(false);
});

test('a lapse is counted against the limit that its offer told', async () => {
  const peer = await world.connect();
  const until = world.time + 30_000;
  peer.say({ ev: 'row', body: { row: row(4, { status: 'new', owner: undefined }) } });
  peer.say(event(5, 'offered', { offer: 'off_1', agent: me, until }));
  peer.say({ ev: 'me', body: { ...offered, offers: [{ conv: 'cnv_1', offer: 'off_1', until, miss_limit: 3 }] } });
  peer.say(event(6, 'offer_ended', { offer: 'off_1', agent: me, why: 'lapsed' }));
  await settle();
  expect(live.store.state.offers[0]!.end).toMatchObject({ words: 'Missed', means: '' });
  peer.say({ ev: 'me', body: { ...offered, misses: 1, offers: [] } });
  expect(live.store.state.offers[0]!.end?.means).toBe('1 of 3 before a break');
  live.bell.ring(false);
});

test('a line to a conversation that had closed takes draft and person along to the new one', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(3) } });
  await settle();
  live.drafts.set('cnv_1', 'reply', 'half a line');
  live.outbox.post('cnv_1', { text: 'hello' });
  await settle();
  await answer('send', { seq: 2, at: 9, moved: { conv: 'cnv_9', number: 9 } });
  expect([live.drafts.get('cnv_1', 'reply'), live.drafts.get('cnv_9', 'reply')]).toEqual(['', 'half a line']);
  expect(live.store.state.toast?.words).toBe('That conversation was closed. Your message started #9');
});

test('what has no number: typing of others, a peek, how far the customer has read', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(3, { delivered: 1, seen: 1 }) } });
  peer.say({ ev: 'typing', conv: 'cnv_1', body: { who: { kind: 'agent', ...me }, on: true } });
  peer.say({ ev: 'peek', conv: 'cnv_1', body: { text: 'half' } });
  peer.say({ ev: 'marks', conv: 'cnv_1', body: { of: 'customer', delivered: 3, seen: 2 } });
  peer.say({ ev: 'marks', conv: 'cnv_1', body: { of: 'customer', delivered: 2, seen: 1 } });
  peer.say({ ev: 'online', conv: 'cnv_1', body: { on: true } });
  await settle();
  const { typing, peek, rows } = live.store.state;
  expect([typing.size, peek.get('cnv_1')?.text]).toEqual([0, 'half']);
  expect(rows.get('cnv_1')).toMatchObject({ delivered: 3, seen: 2, customer_online: true });
  peer.say({ ev: 'typing', conv: 'cnv_1', body: { who: { kind: 'agent', id: 'agt_2', name: 'Jonas' }, on: true } });
  peer.say({
    ev: 'viewing',
    conv: 'cnv_1',
    body: { who: { kind: 'agent', id: 'agt_3', name: 'Ines' }, on: true, tab: 'a' },
  });
  const viewers = () => live.store.state.viewers.get('cnv_1')?.map((v) => `${v.name} ${v.does}`);
  expect(viewers()).toEqual(['Jonas writesReply', 'Ines isViewing']);
  peer.say({
    ev: 'viewing',
    conv: 'cnv_1',
    body: { who: { kind: 'agent', id: 'agt_3', name: 'Ines' }, on: false, tab: 'a' },
  });
  expect(viewers()).toEqual(['Jonas writesReply']);
});

test('a conversation that somebody gave by hand says who, once; what one took oneself says nothing', async () => {
  const peer = await world.connect();
  const ines = { id: 'agt_9', name: 'Ines Carvalho' };
  const work = (...convs: string[]) =>
    peer.say({ ev: 'me', body: { ...offered, work: convs.map((conv) => ({ conv, since: 0 })) } });
  const comes = async (conv: string, number: number, how: object) => {
    peer.say({ ev: 'row', body: { row: row(2, { conv, number }) } });
    work('cnv_1', conv);
    await settle();
    // The event stands in the lines: nobody tells it to whom the conversation is new.
    await answer('history', {
      events: [event(1), event(2, 'assigned', { agent: me, ...how })].map((e) => ({ ...e, conv })),
      more: false,
    });
  };
  const said = () => live.store.state.toast?.words;
  await comes('cnv_1', 1, { how: 'by_hand', by: ines });
  expect(said()).toBe(undefined); // it was there when the page was opened
  await comes('cnv_2', 2, { how: 'accepted' });
  expect(said()).toBe(undefined);
  const gone: string[] = [];
  live.go = (to) => void gone.push(to);
  await comes('cnv_3', 3, { how: 'by_hand', by: ines });
  expect(said()).toMatch(/^Ines assigned you .* #3$/);
  live.store.state.toast!.action!.run();
  expect(gone).toEqual(['/c/3?id=cnv_3']);
  live.store.set({ toast: null });
  peer.say({ ...event(3), conv: 'cnv_3' });
  await settle();
  expect(said()).toBe(undefined);
});

test('a parked conversation that a colleague has assigned is found in the list, and says who, once', async () => {
  const peer = await world.connect();
  const held = row(2, { status: 'on_hold' });
  const { sub } = peer.of('subscribe').find((f) => f.body.cmd === 'list')!.body;
  const list = (rows: Row[]) => (peer.say({ ev: 'result', body: { sub, value: { rows } } }), settle());
  await list([]);
  await list([held, row(1, { conv: 'cnv_2' })]);
  await answer('view', { row: held });
  peer.say({ ev: 'me', body: offered });
  await answer('history', {
    events: [event(1), event(2, 'assigned', { agent: me, how: 'by_hand', by: { id: 'agt_9', name: 'Ines Carvalho' } })],
    more: false,
  });
  expect([...live.store.state.rows.keys()]).toEqual(['cnv_1']);
  expect(live.store.state.toast?.words).toMatch(/^Ines assigned you /);
  live.store.set({ toast: null });
  await list([held]);
  expect([peer.of('view').length, live.store.state.toast]).toEqual([1, null]);
});

test('one that was open is given by its event, also behind the picture of oneself', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'me', body: offered });
  peer.say({ ev: 'row', body: { row: row(1) } });
  await settle();
  await answer('history', { events: [event(1, 'assigned', { agent: me, how: 'accepted' })], more: false });
  peer.say(event(2, 'unassigned', {}));
  peer.say({ ev: 'me', body: { ...offered, work: [{ conv: 'cnv_1', since: 0 }] } });
  await settle();
  expect(live.store.state.toast).toBe(null);
  peer.say(event(3, 'assigned', { agent: me, how: 'by_hand' }));
  expect(live.store.state.toast?.words).toMatch(/^You were assigned .* #1$/);
});

test('one that a queue has accepted for the agent is heard and said, and not opened', async () => {
  const peer = await world.connect();
  const heard: string[] = [];
  live.bell.chime = () => void heard.push('chime');
  live.go = (to) => void heard.push(to);
  peer.say({ ev: 'me', body: offered });
  peer.say({ ev: 'row', body: { row: row(1) } });
  peer.say({ ev: 'me', body: { ...offered, work: [{ conv: 'cnv_1', since: 0 }] } });
  await settle();
  await answer('history', {
    events: [event(1, 'assigned', { agent: me, how: 'accepted', automatic: true })],
    more: false,
  });
  expect(live.store.state.toast?.words).toMatch(/^New conversation for you: .* #1$/);
  expect(heard).toEqual(['chime']);
});

test('a customer who comes back with a new line is heard, though the line was nobody’s when it came', async () => {
  const peer = await world.connect();
  let ticks = 0;
  live.bell.tick = () => void ticks++;
  peer.say({ ev: 'me', body: offered });
  peer.say({ ev: 'row', body: { row: row(1, { status: 'resolved' }) } });
  await settle();
  peer.say(event(2));
  peer.say(event(3, 'reopened', { by_customer: true }));
  peer.say(event(4, 'assigned', { agent: me, how: 'returned' }));
  peer.say({ ev: 'me', body: { ...offered, work: [{ conv: 'cnv_1', since: 0 }] } });
  await settle();
  expect([ticks, live.store.state.toast]).toEqual([1, null]);
});

test('how agents stood when somebody last looked is not how they stand', async () => {
  const peer = await world.connect();
  const jonas = { id: 'agt_2', name: 'Jonas', presence: 'accepting', connected: true, workload: 0, limit: 4 };
  const away = live.watch('agents');
  peer.say({ ev: 'agents', body: { agents: [jonas] } });
  expect(live.store.state.agents?.size).toBe(1);
  away();
  await settle();
  peer.say({ ev: 'agents', body: { agents: [jonas] } });
  expect(live.store.state.agents).toBe(null);
});

test('an agent who was deactivated leaves the wall', async () => {
  const peer = await world.connect();
  const agent = (n: number, workload = 0) => ({
    id: `agt_${n}`,
    name: `Agent ${n}`,
    presence: 'accepting',
    connected: true,
    workload,
    limit: 4,
  });
  live.watch('agents');
  peer.say({ ev: 'agents', body: { agents: [agent(2), agent(3)], all: true } });
  peer.say({ ev: 'agents', body: { agents: [agent(3, 1)] } });
  expect([...live.store.state.agents!.values()].map((a) => a.workload)).toEqual([0, 1]);
  peer.say({ ev: 'agents', body: { agents: [agent(3, 1)], all: true } });
  expect([...live.store.state.agents!.keys()]).toEqual(['agt_3']);
  peer.say({ ev: 'agents', body: { agents: [agent(4)], gone: ['agt_3'] } });
  expect([...live.store.state.agents!.keys()]).toEqual(['agt_4']);
});

test('changed queues keep their places, and a node of an older release sends all of them each time', async () => {
  const queue = (id: string, waiting: number) => ({ id, name: id, waiting, first: [] });
  const waiting = () => live.store.state.queues?.map((q) => q.waiting);
  let peer = await world.connect();
  peer.say({ ev: 'queues', body: { queues: [queue('a', 1), queue('b', 2)], all: true } });
  peer.say({ ev: 'queues', body: { queues: [queue('a', 3)] } });
  expect(waiting()).toEqual([3, 2]);

  peer.drop();
  await world.pass(2_000);
  world.opened();
  await settle();
  const [refused] = world.peer.of('hello');
  world.peer.say({ re: refused!.id, error: { code: 'unknown_field', message: '' } });
  await settle();
  peer = await world.connect();
  expect([refused!.body.short, peer.of('hello')[0]!.body.short]).toEqual([true, undefined]);
  peer.say({ ev: 'queues', body: { queues: [queue('b', 4)] } });
  expect(waiting()).toEqual([4]);
});

test('menus and the wall share one watch', async () => {
  const peer = await world.connect();
  const endFirst = live.watch('agents', { agents: ['agt_1'] });
  live.watch('agents', { agents: ['agt_2'] });
  const endWall = live.watch('agents', { wall: { team: 'tem_1' } });
  endFirst();
  endWall();
  await settle();
  expect(peer.of('watch').map((f) => f.body)).toEqual([
    { view: 'agents', agents: ['agt_1'] },
    { view: 'agents', agents: ['agt_1', 'agt_2'] },
    { view: 'agents', agents: ['agt_1', 'agt_2'], wall: { team: 'tem_1' } },
    { view: 'agents', agents: ['agt_2'] },
  ]);
});

test('a summary without lists keeps those of the one before', async () => {
  const peer = await world.connect();
  live.watch('agents', { wall: {} });
  const wall = { free: 1, page: ['agt_1'], alerts: ['agt_2'], more_alerts: 3 };
  peer.say({ ev: 'agents', body: { agents: [], all: true, wall } });
  peer.say({ ev: 'agents', body: { agents: [], wall: { free: 2, alerts: [] } } });
  peer.say({ ev: 'agents', body: { agents: [] } });
  expect(live.store.state.wall).toEqual({ free: 2, page: ['agt_1'], alerts: [] });
});

test('a line just written goes before the command that gives the conversation away; one that is refused stops it', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(1) } });
  live.outbox.post('cnv_1', { text: 'Refunded.' });
  live.outbox.post('cnv_1', { text: 'Have a good day!' });
  const resolved = live.command('resolve', { conv: 'cnv_1' });
  await settle();
  expect([peer.of('send').length, peer.of('resolve').length]).toEqual([1, 0]);
  await answer('send', { seq: 2, at: 2 });
  await answer('send', { seq: 3, at: 3 });
  await answer('resolve', {});
  await resolved;
  live.outbox.post('cnv_1', { text: 'One more' });
  const refused = expect(live.command('resolve', { conv: 'cnv_1' })).rejects.toMatchObject({ code: 'line_refused' });
  await settle();
  peer.refuse(peer.of('send')[2]!, 'too_long');
  await refused;
  expect(peer.of('resolve')).toHaveLength(1);
});

test('a line that is refused while its writer is elsewhere says so there', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(1) } });
  live.outbox.post('cnv_1', { text: 'Refunded.' });
  await settle();
  peer.refuse(peer.of('send')[0]!, 'not_owner');
  await settle();
  expect(live.store.state.toast).toMatchObject({ bad: true, action: { name: 'Open' } });
  expect(live.store.state.toast?.words).toMatch(/#1: your message was not sent/);
});

test('a line that finds no way holds the command up for a while, and not for ever', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(1) } });
  peer.drop();
  live.outbox.post('cnv_1', { text: 'Refunded.' });
  vi.useFakeTimers();
  try {
    const waits = expect(live.command('resolve', { conv: 'cnv_1' })).rejects.toMatchObject({ code: 'line_waits' });
    await vi.advanceTimersByTimeAsync(8_000);
    await waits;
  } finally {
    vi.useRealTimers();
  }
});

test('a resolved conversation that a supervisor assigns stays resolved (T29), one whose customer writes during the break of its owner is new (T15)', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(3, { status: 'resolved', route: 'idle', ended_at: 3 }) } });
  await settle();
  peer.say({ ...event(4, 'assigned', { agent: me, how: 'by_hand' }), set: {} });
  const now = () => live.store.state.rows.get('cnv_1');
  expect(now()).toMatchObject({ status: 'resolved', route: 'idle', seq: 4 });
  peer.say({ ...event(5), set: { last: { text: 'line 5', at: 5, from: 'customer' }, unanswered_since: 5 } });
  peer.say({ ...event(6, 'reopened', { by_customer: true }), set: { status: 'new', owner: null, ended_at: null } });
  peer.say({ ...event(7, 'return_waits', { until: 9 }) });
  expect(now()).toMatchObject({ status: 'new', unanswered_since: 5, seq: 7 });
  expect(now()?.owner).toBeUndefined();
});

test('a conversation that was offered again and accepted at once has its deadlines, although the page reads the events in between', async () => {
  const peer = await world.connect();
  const asked = (seq: number, offer: string) =>
    row(seq, { status: 'new', route: 'offered', owner: undefined, offered_to: me, offer });
  peer.say({ ev: 'row', body: { row: asked(3, 'off_1') } });
  await settle();
  await answer('history', {
    events: [event(1), event(2), event(3, 'offered', { agent: me, offer: 'off_1' })],
    more: false,
  });
  peer.say({
    ...event(4, 'offer_ended', { offer: 'off_1', agent: me, why: 'lapsed' }),
    set: { route: 'queued', offered_to: null, offer: null },
  });
  // Events 5 and 6 are those of a colleague's offer.
  peer.say({ ev: 'row', body: { row: asked(7, 'off_2') } });
  peer.say({
    ...event(8, 'assigned', { agent: me, how: 'accepted' }),
    set: { status: 'open', route: 'assigned', owner: me, reply_due: 99 },
  });
  await settle();
  await answer('history', {
    events: [5, 6, 7, 8, 9].map((seq) =>
      seq === 8 ? event(8, 'assigned', { agent: me, how: 'accepted' }) : event(seq),
    ),
    more: false,
  });
  peer.say({ ...event(9), set: { reply_warn: 50 } });
  expect([seqs(), live.store.state.rows.get('cnv_1')]).toMatchObject([
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
    { seq: 9, reply_due: 99, reply_warn: 50 },
  ]);
});

/**
 * The server's side of one conversation: each event changes a field that does not follow from the event. The agent's
 * part of it ends and begins again. Answers are as new as the log, which is ahead of the events that were sent; a row
 * that is pushed in between is not.
 */
test('a row that is older than the loaded history waits for the live events', async () => {
  const peer = await world.connect();
  peer.say({ ev: 'row', body: { row: row(1) } });
  await settle();
  await answer('history', { events: [event(1), event(2)], more: false });
  peer.say({ ev: 'row', body: { row: row(1) } });
  peer.say({ ...event(2), set: { reply_due: 99 } });
  expect(live.store.state.rows.get('cnv_1')).toMatchObject({ seq: 2, reply_due: 99 });
});

test('whatever the order of events, rows and answers, the row is as the server has it', async () => {
  for (let seed = 1; seed <= 200; seed++) {
    let dice = seed;
    const roll = (n: number) => (dice = (dice * 48_271) % 2_147_483_647) % n;
    world = new World();
    live = new Live({ token: 'pst_x', agent: me }, memory(), 'ws://x', world);
    live.connection.start();
    const peer = await world.connect();
    const log: Partial<Row>[] = [{}];
    let sent = 0;
    let mine = false;
    const state = (seq = log.length - 1) => row(seq, log[seq]);
    const fieldOf = (seq: number) =>
      (['page', 'email', 'topic', 'subject', 'language', 'comment', 'score'] as const)[seq % 7]!;
    const past = (seq: number) => event(seq, 'message', { from: customer, text: `line ${seq}` });
    const send = () => {
      sent++;
      if (mine) peer.say({ ...past(sent), set: { [fieldOf(sent)]: `${sent}` } });
    };
    const begin = () => {
      sent = log.length - 1;
      mine = true;
      peer.say({ ev: 'row', body: { row: state() } });
    };
    let answered = 0;
    const reply = async () => {
      const asked = peer.frames.filter((f) => f.cmd === 'history' || f.cmd === 'view')[answered];
      if (!asked) return false;
      answered++;
      const { after = 0, before = log.length } = asked.body as { after?: number; before?: number };
      const asks = log.map((_, seq) => seq).filter((seq) => seq > after && seq < before);
      peer.ok(asked, asked.cmd === 'view' ? { row: state() } : { events: asks.map(past), more: false });
      await settle();
      return true;
    };
    for (let i = 0; i < 60; i++) {
      const what = roll(12);
      if (what < 4) log.push({ ...log.at(-1), [fieldOf(log.length)]: `${log.length}` });
      else if (what < 7 && sent < log.length - 1) send();
      else if (what === 7) void live.view('cnv_1').catch(() => {});
      else if (what < 10 && mine) peer.say({ ev: 'row', body: { row: state(sent) } });
      else if (what < 10) begin();
      else if (what === 10 && roll(3) === 0) mine = false;
      else await reply();
      if (roll(2) === 0) await settle();
    }
    if (!mine) begin();
    while (sent < log.length - 1) send();
    await settle();
    while (await reply());
    expect([seed, live.store.state.rows.get('cnv_1')]).toMatchObject([seed, { seq: log.length - 1, ...log.at(-1) }]);
  }
});

test('queues are in the order of their names, also one that comes later', async () => {
  const peer = await world.connect();
  const queues = (...names: string[]) => names.map((name) => ({ id: name, name }));
  peer.say({ ev: 'queues', body: { all: true, queues: queues('Queue 1', 'Queue 10', 'Queue 2') } });
  peer.say({ ev: 'queues', body: { queues: queues('Queue 3') } });
  await settle();
  expect(live.store.state.queues!.map((q) => q.name)).toEqual(['Queue 1', 'Queue 2', 'Queue 3', 'Queue 10']);
});

test.each([
  { what: 'a move to another node', bye: true, awayMs: 20, reported: false },
  { what: 'a move that took long', bye: true, awayMs: 3_000, reported: true },
  { what: 'a lost connection', bye: false, awayMs: 600, reported: true },
])('after $what, "Connected again" is shown: $reported', async ({ bye, awayMs, reported }) => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const peer = await world.connect();
  if (bye) peer.say({ ev: 'bye', body: { why: 'draining', reconnect_ms: 1 } });
  peer.drop(1001);
  await world.pass(awayMs);
  await world.connect();
  vi.advanceTimersByTime(600);
  expect(live.store.state.back !== null).toBe(reported);
});
