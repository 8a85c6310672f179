import { expect, test } from 'vitest';
import type { AgentView } from '../session/me';
import { assignable, obstacle } from './obstacle';

test('somebody is asked about who is away, takes nothing, or has no room for all of it', () => {
  const why = (part: Partial<AgentView>, more = 1, tickets = 0) =>
    obstacle(
      { id: 'agt_1', name: 'Jonas', presence: 'accepting', since: 0, connected: true, workload: 3, limit: 4, ...part },
      more,
      tickets,
    );
  expect([why({ workload: 4, tickets: 1, ticket_limit: 2 }, 0, 1), why({ tickets: 1, ticket_limit: 2 }, 0, 2)]).toEqual(
    [null, 'full'],
  );
  expect([why({}), why({}, 2), why({ workload: 4 }), why({ workload: 4 }, 0), why({ workload: 5 }, 0)]).toEqual([
    null,
    'full',
    'full',
    null,
    null,
  ]);
  expect([
    why({ presence: 'not_accepting', workload: 4 }),
    why({ presence: 'break' }),
    why({ connected: false }),
    why({ presence: 'call' }, 0),
  ]).toEqual(['not_accepting', 'break', 'offline', 'call']);
});

test('conversations are assigned to members of their queues, or to anybody if a queue has none', () => {
  const members = { sales: ['marta'], support: ['jonas'] };
  const may = (...queues: string[]) => assignable(members, 'jonas', queues);
  expect([may('sales'), may('support'), may('sales', 'support'), may('empty')]).toEqual([false, true, true, true]);
});
