import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import type { Queue } from '../settings/model/config';
import { signOutImpact } from './signOutImpact';

test('who signs out leaves their conversations by the rules of the queues', () => {
  const queues: Queue[] = [
    { id: 'a', name: 'A', pool: 'p' },
    { id: 'b', name: 'B', pool: 'p', agent_lost: 'on_next_message' },
    { id: 'c', name: 'C', pool: 'p', agent_lost: 'keep' },
  ];
  const row = (queue: string, unanswered?: number, online = true) =>
    ({ queue: { id: queue, name: queue }, unanswered_since: unanswered, customer_online: online }) as Row;
  expect(
    signOutImpact([row('a', 1), row('a'), row('a', 1, false), row('b', 1), row('c', 1), row('gone', 1)], queues),
  ).toEqual({
    now: 2,
    later: 3,
    stay: 1,
  });
});
