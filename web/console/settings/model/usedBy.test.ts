import { expect, test } from 'vitest';
import { usesOf } from './usedBy';

test('a queue is used by inboxes, topics, overflow, fallback, rules and policies', () => {
  const config = {
    inboxes: [
      { id: 'a', name: 'Shop', queue: 'q' },
      { id: 'b', name: 'Blog', queue: 'x', topics: [{ name: 'Orders', queue: 'q' }] },
      { id: 'c', name: 'Other', queue: 'x' },
    ],
    queues: [
      { id: 'x', name: 'Sales', overflow: [{ queue: 'q' }], fallback: 'q' },
      { id: 'y', name: 'Christmas', overflow: [{ queue: 'q' }], archived: true },
    ],
  };
  const automation = {
    rules: [
      { id: 'r', name: 'Route', actions: [{ do: 'transfer', value: 'q' }] },
      { id: 's', name: 'Elsewhere', actions: [{ do: 'transfer', value: 'x' }] },
    ],
    policies: [{ id: 'p', name: 'Gold', any: [{ field: 'queue', op: 'is', value: 'q' }] }],
  };
  expect(usesOf('q', config as never, automation as never).map((use) => `${use.name}: ${use.how}`)).toEqual([
    'Shop: Inbox',
    'Blog: Topic “Orders”',
    'Sales: Overflow, Fallback',
    'Route: Rule',
    'Gold: SLA policy',
  ]);
});
