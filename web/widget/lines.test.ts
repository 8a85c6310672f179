import type { Conv, Event, Item } from '@parley/client';
import { expect, test } from 'vitest';
import { type Line, lines, unanswered } from './lines';

const now = new Date(2026, 0, 5, 15).getTime();
const MARTA = { kind: 'agent', id: 'agt_1', name: 'Marta' };
const ME = { kind: 'customer', id: 'ctc_1', name: 'Anna' };
const conv = { conv: 'c', number: 1, status: 'open', seq: 9, started_at: now, delivered: 4, seen: 2 } as Conv;
const event = (seq: number, ev: string, body: object, at = now - 60_000): Event =>
  ({ ev, conv: 'c', seq, at, body }) as Event;
const said = (seq: number, from: object, text: string, at?: number) =>
  event(seq, 'message', { from, text, key: `k${seq}` }, at);
const item = (over: Partial<Item>): Item => ({
  key: 'x',
  conv: 'c',
  text: 'x',
  at: now,
  state: 'waiting',
  tried: false,
  ...over,
});
const given = { events: [] as Event[], echoes: [], items: [] as Item[], conv, online: true, now };
const only = (all: ReturnType<typeof lines>) => all.filter((l): l is Line => l.kind === 'line');

test('lines of one sender stand together, and apart after a while', () => {
  const all = only(
    lines({
      ...given,
      events: [said(1, ME, 'a'), said(2, ME, 'b'), said(3, MARTA, 'c'), said(4, MARTA, 'd', now + 200_000)],
    }),
  );
  expect(all.map((l) => [l.text, l.first, l.last])).toEqual([
    ['a', true, false],
    ['b', false, true],
    ['c', true, true],
    ['d', true, true],
  ]);
});

test('how far an own line has come, and which is the newest', () => {
  const all = only(
    lines({
      ...given,
      events: [said(2, ME, 'a'), said(4, ME, 'b'), said(5, ME, 'c')],
      items: [item({ key: 'f', state: 'failed' }), item({ key: 's', state: 'sending' })],
    }),
  );
  expect(all.map((l) => l.progress)).toEqual(['seen', 'delivered', 'sent', 'failed', 'sending']);
  expect(all.map((l) => l.newest ?? false)).toEqual([false, false, false, false, true]);
});

test('while nobody has it a line is kept; without a connection it goes out later', () => {
  expect(
    only(lines({ ...given, conv: { ...conv, status: 'new', delivered: 0, seen: 0 }, events: [said(5, ME, 'a')] }))[0]!
      .progress,
  ).toBe('kept');
  expect(only(lines({ ...given, online: false, items: [item({})] }))[0]!.progress).toBe('offline');
});

test('an agent owes an answer since the first message that has reached them, and not for the time in the queue', () => {
  const since = (events: Event[]) => unanswered(lines({ ...given, conv: { ...conv, delivered: 5, seen: 0 }, events }));
  const talk = event(3, 'assigned', { agent: MARTA, how: 'accepted' }, now - 50_000);
  const first = said(2, ME, 'a');
  expect(since([first, talk])).toBe(talk.at);
  expect(since([first, talk, said(4, ME, 'b', now)])).toBe(talk.at);
  expect(since([talk, said(4, ME, 'b', now - 9), said(5, ME, 'c', now)])).toBe(now - 9);
  expect(since([first, talk, said(4, MARTA, 'b')])).toBe(undefined);
  expect(since([talk, said(6, ME, 'not delivered')])).toBe(undefined);
});

test('it is not said that the agent has a message below one that is unsent, refused or not delivered', () => {
  const events = [said(4, ME, 'a')];
  expect(unanswered(lines({ ...given, events }))).toBe(events[0]!.at);
  expect(unanswered(lines({ ...given, events, items: [item({})], online: false }))).toBe(undefined);
  expect(unanswered(lines({ ...given, events, items: [item({ state: 'failed' })] }))).toBe(undefined);
  expect(unanswered(lines({ ...given, events: [...events, said(5, ME, 'b')] }))).toBe(undefined);
});

test('what happened is told in words; what changes nothing is not', () => {
  const all = lines({
    ...given,
    events: [
      event(1, 'started', { greeting: 'Hello' }),
      event(2, 'assigned', { agent: MARTA, how: 'accepted' }),
      event(3, 'other', {}),
      event(4, 'resolved', { by: 'agent', agent_id: MARTA.id }),
      event(5, 'reopened', { by_customer: true }),
      event(6, 'closed', { reason: 'max_wait' }),
    ],
  });
  expect(all.map((l) => (l.kind === 'note' ? l.text : ''))).toEqual([
    'Today',
    'Hello',
    'You are talking to Marta',
    'Marta marked this as solved',
    'Nobody was free in time. Write again, and you are back in line',
  ]);
});

test('the agent is not named if somebody else has resolved the conversation', () => {
  const events = [
    event(1, 'assigned', { agent: MARTA, how: 'accepted' }),
    event(2, 'resolved', { by: 'agent', agent_id: 'agt_administrator' }),
  ];
  expect(lines({ ...given, events }).at(-1)).toMatchObject({ text: 'This was marked as solved' });
});

test('who is assigned after the end is not announced: nobody talks to the customer', () => {
  const events = [
    event(1, 'assigned', { agent: MARTA, how: 'accepted' }),
    event(2, 'resolved', { by: 'agent', agent_id: MARTA.id }),
    event(3, 'assigned', { agent: ME, how: 'by_hand' }),
  ];
  const notes = lines({ ...given, events })
    .filter((l) => l.kind === 'note' && l.at > 0)
    .map((l) => 'text' in l && l.text);
  expect(notes).toEqual(['You are talking to Marta', expect.stringContaining('Marta')]);
});

test('an agent who had set the conversation aside is not announced again', () => {
  const back = [event(2, 'reopened', { by_customer: true }), event(3, 'assigned', { agent: MARTA, how: 'returned' })];
  const notes = (events: Event[]) => lines({ ...given, events }).filter((l) => l.kind === 'note' && l.at > 0).length;
  const taken = event(1, 'assigned', { agent: MARTA, how: 'accepted' });
  expect(notes([taken, ...back])).toBe(1);
  expect(notes([taken, event(2, 'resolved', { by: 'agent' }), ...back])).toBe(3);
});

test.each([
  [MARTA, 'Marta is back with you'],
  [{ id: 'agt_2', name: 'Ines' }, 'You are talking to Ines'],
])('only the former agent is back when a conversation is reopened: %j', (agent, text) => {
  const events = [
    event(1, 'assigned', { agent: MARTA, how: 'accepted' }),
    event(2, 'resolved', { by: 'agent' }),
    event(3, 'reopened', {}),
    event(4, 'assigned', { agent, how: 'reopened' }),
  ];
  expect(lines({ ...given, events }).at(-1)).toMatchObject({ text });
});

test('a customer whom an agent gives back to the bot is not told to wait', () => {
  const back = event(6, 'bot_assigned', { bot: { id: 'bot_1', name: 'Robin' }, returned: true });
  const notes = (...events: Event[]) => lines({ ...given, events }).flatMap((l) => (l.kind === 'note' ? l.key : []));
  expect(notes(event(5, 'unassigned', {}))).toContain('note 5');
  expect(notes(event(5, 'unassigned', {}), back)).not.toContain('note 5');
});

test('an undone merge does not repeat the resolution', () => {
  const events = [
    event(1, 'resolved', { by: 'customer' }),
    event(2, 'closed', { reason: 'merged' }),
    event(3, 'resolved', { by: 'customer', unmerged: true }),
  ];
  const notes = lines({ ...given, events }).flatMap((l) => (l.kind === 'note' ? [l.text] : []));
  expect(new Set(notes).size).toBe(notes.length);
  expect(notes.at(-1)).toContain('continues here');
});
