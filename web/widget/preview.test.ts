import type { Socket } from '@parley/client';
import { expect, test } from 'vitest';
import { type Look, stage } from './preview';

const ORIGIN = 'https://chat.example';
const LOOK: Look = {
  parley: 'preview',
  greeting: 'Ahoy',
  place: { left: false, x: 24, y: 24 },
  inbox: {
    id: 'inb_1',
    name: 'Shop',
    anonymous: false,
    peek: false,
    rating: true,
    brand: '#8a1538',
    centre: 'Nordlicht',
  },
};

/** Creates a preview frame that can receive messages, and the socket of its session. */
function frame(state: string) {
  let hear: (e: object) => void = () => {};
  const parent = {};
  const self = {
    parent,
    location: { origin: ORIGIN },
    addEventListener: (_: string, listener: never) => (hear = listener),
    document: { documentElement: { style: { removeProperty: () => {} } } },
  };
  const { env, direct } = stage(state, self as unknown as Window);
  direct({ inbox: null } as never);
  const heard: Record<string, never>[] = [];
  const socket: Socket = env.open('', '');
  socket.onmessage = ({ data }) => void heard.push(JSON.parse(data as string));
  const say = (cmd: string) => socket.send(JSON.stringify({ id: heard.length + 1, cmd, body: {} }));
  return {
    say,
    heard,
    tell: (data: object, from: { source?: object; origin?: string } = {}) =>
      hear({ source: parent, origin: ORIGIN, data, ...from }),
  };
}

const ok = (f: ReturnType<typeof frame>) =>
  (f.heard[0] as unknown as { ok: { inbox: object; conversations: { status: string; agent?: object }[] } }).ok;

test('says nothing before it knows how it shall look, and listens to the settings alone', () => {
  const f = frame('form');
  f.say('hello');
  f.tell(LOOK, { origin: 'https://evil.example' });
  f.tell(LOOK, { source: {} });
  f.tell({ parley: 'mode' });
  expect(f.heard).toEqual([]);
  f.tell(LOOK);
  expect(ok(f)).toMatchObject({ inbox: LOOK.inbox, conversations: [] });
});

test('a message is the form for a ticket, while nobody is there', () => {
  const f = frame('message');
  f.tell(LOOK);
  f.say('hello');
  expect(ok(f)).toMatchObject({ availability: { state: 'message', ticket: true }, conversations: [] });
});

test.each([
  ['waiting', 'new'],
  ['chat', 'open'],
  ['rating', 'resolved'],
  ['offline', 'open'],
])('%s is a conversation that is %s', (state, status) => {
  const f = frame(state);
  f.tell(LOOK);
  f.say('hello');
  expect(ok(f).conversations).toMatchObject([{ status }]);
  expect(f.heard.some((h) => (h as { ev?: string }).ev === 'queue')).toBe(state === 'waiting');
});

test('the talk begins with the greeting', () => {
  const f = frame('chat');
  f.tell(LOOK);
  f.say('history');
  const { events } = (f.heard[0] as unknown as { ok: { events: { ev: string; body: { greeting?: string } }[] } }).ok;
  expect(events[0]).toMatchObject({ ev: 'started', body: { greeting: 'Ahoy' } });
});
