import { expect, test } from 'vitest';
import type { AgentView, QueueView } from '../session/me';
import { type Backlog, queuesOfInbox, withBreaches } from './backlog';
import { inboxRows } from './Inboxes';
import { statusOf, worstFirst } from './status';
import { summarize } from './summary';
import { stateOf } from './Tables';
import { tilesOf, type WallState } from './tiles';

const NOW = 1_000_000;
const queue = (id: string, more: Partial<QueueView> = {}) =>
  ({
    id,
    name: id,
    waiting: 0,
    reply_ms: 180_000,
    accepting: 2,
    free: 1,
    service_level_goal: 80,
    service_level_ms: 20_000,
    ...more,
  }) as QueueView;
const counts = (of: string, inbox: string, more: Partial<Backlog>): Backlog => ({
  queue: of,
  inbox,
  total: 1,
  waiting: 0,
  tickets: 0,
  assigned: 0,
  overdue: 0,
  ...more,
});
const service = (within: number, all: number) => {
  const today = { within, all, abandoned: 0 };
  return { today, lately: today, queues: new Map([['q', today]]) };
};

/** Returns the value, the tone and the lines of each tile, by its name. */
function tiles(more: Partial<WallState>) {
  const state: WallState = {
    scope: undefined,
    inbox: undefined,
    queues: [queue('q')],
    access: 'all',
    backlog: [],
    backlogFailed: false,
    withTeam: undefined,
    summary: summarize([], {}),
    ratings: { all: 0, good: 0, bad: [], lately: { within: 0, all: 0 } },
    service: service(0, 0),
    exceeded: [],
    now: NOW,
    ...more,
  };
  const texts = tilesOf(state, '').map((t) => [t.name, [t.value, t.tone, ...t.lines, t.caveat].filter(Boolean)]);
  return Object.fromEntries(texts) as Record<string, string[]>;
}

test('two waiting chats that have breached their SLA are in the tiles and in the row of their queue', () => {
  const backlog = [counts('q', 'shop', { waiting: 2, overdue: 2 })];
  const queues = withBreaches([queue('q', { waiting: 2, oldest_since: NOW - 30_000 })], backlog);
  expect(tiles({ queues, backlog, service: service(5, 5) })).toMatchObject({
    Waiting: ['2'],
    'SLA breached': ['2', 'bad', 'reply or resolution overdue'],
    'Service level': ['100%', 'goal: 80% in 20 secs', 'last 30 min: 100%', 'excludes chats that still wait'],
  });
  expect(statusOf(queues, NOW)).toMatchObject({ tone: 'bad', icon: 'oct', word: 'breachedChip' });
});

test.each([
  ['chats and nobody online', { waiting: 1, accepting: 0, breached: 0 }, 'oct'],
  ['tickets and nobody online', { tickets: 1, accepting: 0, breached: 0 }, 'warn'],
  ['chats in a closed queue', { waiting: 1, accepting: 0, closed: true, breached: 0 }, 'moon'],
  ['a breach in a closed queue', { accepting: 0, closed: true, breached: 1 }, 'oct'],
  ['breaches are not known', {}, 'dots'],
  ['chats and somebody online', { waiting: 1, breached: 0 }, 'check'],
])('the mark of a queue: %s', (_, more, icon) => expect(statusOf([{ ...queue('q'), ...more }], NOW).icon).toBe(icon));

test('the worst queues come first, and healthy ones keep their order', () => {
  const waits = (ms: number) => ({ waiting: 1, oldest_since: NOW - ms });
  const queues = [
    queue('healthy'),
    queue('healthy, with a wait', waits(60_000)),
    queue('at risk', waits(170_000)),
    queue('late', waits(200_000)),
    queue('later', waits(300_000)),
    queue('nobody online', { ...waits(1_000), accepting: 0 }),
    { ...queue('breached'), breached: 1 },
  ];
  expect(worstFirst(queues, (q) => statusOf([q], NOW)).map((q) => q.name)).toEqual([
    'breached',
    'nobody online',
    'later',
    'late',
    'at risk',
    'healthy',
    'healthy, with a wait',
  ]);
});

test('the service level is compared with the goal in effect', () => {
  const level = (within: number, queues: QueueView[]) =>
    tiles({ queues, service: service(within, 10) })['Service level'];
  expect(level(8, [queue('q')])).toContain('goal: 80% in 20 secs');
  expect(level(7, [queue('q')])).toContain('below the goal of 80% in 20 secs');
  expect(level(8, [queue('q', { service_level_goal: 90 }), queue('r')])).toContain('1 queue below its goal');
});

test('the service level does not say that there are no chats while the first one waits', () => {
  const tile = tiles({ queues: [queue('q', { waiting: 1 })] })['Service level'];
  expect(tile!.at(-1)).toBe('excludes chats that still wait');
});

test('the tiles claim nothing about queues that the reader may not see', () => {
  const none = tiles({ queues: [], access: 'none' });
  for (const name of ['Waiting', 'Longest wait', 'Service level', 'Abandoned', 'Tickets', 'Satisfaction'])
    expect(none[name], name).toEqual(['–', 'no access']);
  expect(tiles({ access: 'some' })['Service level']!.slice(-2)).toEqual(['no chats today', 'in your queues']);
});

test('"With agents" counts the chats of its list, and not the slots that agents use', () => {
  const summary = summarize([{ id: 'a', name: 'Ana', workload: 7, limit: 9 } as AgentView], {});
  const backlog = [counts('q', 'shop', { assigned: 2 })];
  expect(tiles({ summary, backlog })['With agents']![0]).toBe('2');
  const scope = { name: 'Owls', team: 't', queues: new Set(['q']), query: { team: 't' } };
  expect(tiles({ summary, backlog, scope, withTeam: 3 })['With agents']![0]).toBe('3');
});

test('two inboxes that share a queue have their own numbers', () => {
  const queues = [queue('q', { waiting: 3, oldest_since: 1 }), queue('r')];
  const shop = counts('q', 'shop', { waiting: 1, oldest_since: 5, overdue: 1 });
  const backlog = [
    shop,
    counts('q', 'outlet', { waiting: 2, oldest_since: 1 }),
    counts('r', 'outlet', { assigned: 4 }),
  ];
  expect(queuesOfInbox(queues, [shop])).toMatchObject([
    { id: 'q', waiting: 1, oldest_since: 5, breached: 1, accepting: 2 },
  ]);
  const inboxes = ['shop', 'outlet'].map((id) => ({ id, name: id }));
  expect(inboxRows(inboxes, { queues, backlog }, undefined)).toMatchObject([
    { id: 'shop', waiting: 1, oldest_since: 5, assigned: 0, overdue: 1 },
    { id: 'outlet', waiting: 2, oldest_since: 1, assigned: 4, overdue: 0 },
  ]);
});

test('the time in a state has its unit', () => {
  const agent = { presence: 'accepting', connected: true, since: 1 } as AgentView;
  expect([40, 660, 7500].map((s) => stateOf(agent, 1 + s * 1000))).toEqual([
    'Online, 40 secs',
    'Online, 11 mins',
    'Online, 2 hrs 5 mins',
  ]);
});
