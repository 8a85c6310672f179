import { describe, expect, test } from 'vitest';
import type { ListRow } from '../lists/listTypes';
import type { AgentView, QueueView } from '../session/me';
import {
  answeredOf,
  byNeed,
  hints,
  ratedBad,
  satisfaction,
  serviceLevel,
  totals,
  unattended,
  todayByQueue,
} from './alerts';
import { summarize } from './summary';

const NOW = 1_000_000;
const LIMIT = 180_000;
const queue = (id: string, more: Partial<QueueView> = {}): QueueView => ({
  id,
  name: id,
  waiting: 0,
  reply_ms: LIMIT,
  late: 0,
  accepting: 2,
  free: 1,
  assigned: 0,
  ended: 0,
  first: [],
  ...more,
});
const agent = (id: string, more: Partial<AgentView> = {}): AgentView => ({
  id,
  name: id,
  presence: 'accepting',
  connected: true,
  since: 0,
  workload: 0,
  limit: 4,
  ...more,
});
const row = (conv: string, more: Partial<ListRow> = {}) =>
  ({
    conv,
    number: 1,
    name: conv,
    status: 'open',
    queue: { id: 'q', name: 'q' },
    owner: { id: 'a', name: 'a' },
    ...more,
  }) as ListRow;
const waits = (conv: string, since: number) => row(conv, { status: 'new', owner: undefined, unanswered_since: since });

test.each([
  [
    'all is well',
    queue('q'),
    [waits('x', NOW - LIMIT + 1), row('y', { unanswered_since: NOW - LIMIT + 1 }), row('answered')],
    [],
  ],
  [
    'late for an agent and for an answer, the breach first',
    queue('q'),
    [row('y', { unanswered_since: NOW - LIMIT, reply_due: NOW }), waits('x', NOW - 2 * LIMIT)],
    ['y', 'x'],
  ],
  [
    'the limit of the queue',
    queue('q', { reply_ms: 10_000 }),
    [
      waits('x', NOW - 10_000),
      row('y', { unanswered_since: NOW - 10_000, reply_due: NOW }),
      row('no limit', { unanswered_since: 1 }),
    ],
    ['y', 'x'],
  ],
  ['nobody accepts', queue('q', { accepting: 0, free: 0 }), [waits('x', NOW)], ['x']],
  [
    'back in the queue after an answer',
    queue('q'),
    [row('x', { status: 'new', owner: undefined, queued_at: NOW - LIMIT })],
    ['x'],
  ],
  [
    'the agent is away',
    queue('q'),
    [row('x', { owner: { id: 'b', name: 'b' }, unanswered_since: NOW }), row('y', { owner: { id: 'b', name: 'b' } })],
    ['x'],
  ],
  [
    'old tickets, and no others',
    queue('q'),
    [
      row('old', { kind: 'ticket', unanswered_since: NOW - 86_400_000 }),
      row('y', { kind: 'ticket', unanswered_since: NOW - 86_399_999 }),
    ],
    ['old'],
  ],
  [
    'closed, and nobody accepts',
    queue('q', { closed: true, accepting: 0 }),
    [
      waits('x', 0),
      { ...waits('t', NOW - 90_000_000), kind: 'ticket' },
      row('y', { owner: { id: 'b', name: 'b' }, unanswered_since: 1 }),
    ],
    [],
  ],
  ['closed, and somebody accepts', queue('q', { closed: true }), [waits('x', 0)], ['x']],
  [
    'not resolved in time, also while parked',
    queue('q'),
    [row('x', { status: 'pending', resolve_due: NOW }), row('y', { resolve_due: NOW + 1 })],
    ['x'],
  ],
  [
    'parked or ended',
    queue('q'),
    [row('x', { status: 'pending', unanswered_since: 1 }), row('y', { status: 'closed', unanswered_since: 1 })],
    [],
  ],
] as const)('%s', (_, q, rows, want) => {
  const agents = [agent('a'), agent('b', { presence: 'break', reason: 'lunch' })];
  expect(unattended(rows, [q], agents, NOW).map((n) => n.key)).toEqual(want);
});

test.each(['new', 'open', 'pending', 'on_hold', 'snoozed'] as const)(
  'a breach shows in the status %s, once',
  (status) => {
    const vip = { status, policy: 'VIP', unanswered_since: NOW - 20_000 };
    const rows = [
      row('chat', { ...vip, reply_due: NOW, resolve_due: NOW }),
      row('ticket', { ...vip, kind: 'ticket', reply_due: NOW }),
      row('in time', { ...vip, reply_due: NOW + 1 }),
    ];
    for (const q of [queue('q'), queue('q', { closed: true, accepting: 0 })])
      expect(unattended(rows, [q], [], NOW).map((n) => [n.key, n.tone, n.breached])).toEqual([
        ['chat', 'bad', 'SLA breached: VIP'],
        ['ticket', 'bad', 'SLA breached: VIP'],
      ]);
  },
);

test('queues without a free slot, agents who missed offers or were cut off', () => {
  const agents = [
    agent('b', { presence: 'break', reason: 'missed_offers', since: 5 }),
    agent('a', { presence: 'break', reason: 'lunch' }),
    agent('c', { connected: false, workload: 1, since: 3 }),
  ];
  expect(hints([queue('q', { waiting: 1, free: 0 }), queue('empty', { free: 0 })], agents).map((n) => n.key)).toEqual([
    'missed-b',
    'cut-c',
    'full-q',
  ]);
});

test.each([
  [1, '{name} is offline and has 1 open conversation.'],
  [2, '{name} is offline and has 2 open conversations.'],
])('an offline agent has %d conversations', (workload, words) => {
  expect(hints([], [agent('a', { presence: 'offline', connected: false, workload })])[0]!.words).toBe(words);
});

test('a closed queue in which somebody waits is one line at the end, without an alarm', () => {
  const night = queue('night', {
    waiting: 8,
    tickets: 2,
    closed: true,
    accepting: 0,
    free: 0,
    oldest_since: 1,
    oldest_ticket: 1,
  });
  const all = hints([night, queue('day', { waiting: 1, free: 0 }), queue('empty', { closed: true, accepting: 0 })], []);
  expect(all.map((n) => [n.key, n.tone])).toEqual([
    ['full-day', 'warn'],
    ['closed-night', ''],
  ]);
  expect(totals([night], summarize([], {}))).toMatchObject({
    waiting: 8,
    attendable: 0,
    oldest: undefined,
    tickets: 2,
    oldestTicket: night,
  });
});

test('agents by need', () => {
  const list = [
    agent('off', { presence: 'offline', connected: false }),
    agent('idle'),
    agent('full', { workload: 4 }),
    agent('missed', { presence: 'break', reason: 'missed_offers' }),
    agent('call', { presence: 'call' }),
  ];
  expect(byNeed(list).map((a) => a.id)).toEqual(['missed', 'full', 'idle', 'call', 'off']);
});

describe('totals', () => {
  test('the service level of several queues is that of all their chats', () => {
    const both = answeredOf([
      { count: 1, of: 2 },
      { count: 8, of: 8 },
    ]);
    expect(both).toEqual({ within: 9, all: 10 });
    expect([serviceLevel(both), serviceLevel(answeredOf([])), serviceLevel(undefined)]).toEqual([
      0.9,
      undefined,
      undefined,
    ]);
  });

  test('of nothing', () =>
    expect(totals([], summarize([], {}))).toMatchObject({
      waiting: 0,
      oldest: undefined,
      free: 0,
      limit: 0,
    }));
  test('whoever is cut off accepts nothing', () => {
    const t = totals([], summarize([agent('x'), agent('cut', { connected: false, workload: 1 })], {}));
    expect(t).toMatchObject({ accepting: 1, here: 1, free: 4, limit: 4 });
  });
  test('slots are those of who accepts; more than the limit is no room below nothing', () => {
    const t = totals(
      [
        queue('a', { waiting: 3, oldest_since: NOW - LIMIT, assigned: 5, ended: 2 }),
        queue('b', { waiting: 1, oldest_since: NOW - 1 }),
      ],
      summarize(
        [agent('x', { workload: 6 }), agent('y', { workload: 1 }), agent('z', { presence: 'break', workload: 2 })],
        {},
      ),
    );
    expect(t).toMatchObject({
      waiting: 4,
      accepting: 2,
      here: 3,
      free: 3,
      limit: 8,
    });
    expect(t.oldest?.id).toBe('a');
  });
});

test('bad ratings, the newest first', () => {
  const rows = [
    row('early', { rated_at: 5, active_at: 9 }),
    row('late', { rated_at: 7, active_at: 1, name: '', number: 12 }),
  ];
  expect(ratedBad(rows).map(({ key, about, since }) => [key, about, since])).toEqual([
    ['late', '#12', 7],
    ['early', 'early', 5],
  ]);
});

test('satisfaction is the share of good ratings, and unknown without any', () => {
  expect([
    satisfaction({ all: 8, good: 6 }),
    satisfaction({ all: 3, good: 0 }),
    satisfaction({ all: 0, good: 0 }),
    satisfaction(null),
  ]).toEqual([0.75, 0, undefined, undefined]);
});

test('the figures of today fit together if a chat has ended between the two reports', () => {
  const level = [{ key: 'q', count: 5, of: 5 }];
  for (const abandoned of [
    { count: 0, of: 4 },
    { count: 1, of: 6 },
  ])
    expect(todayByQueue(level, [{ key: 'q', ...abandoned }]).get('q')).toEqual({ within: 5, abandoned: 0, all: 5 });
});
