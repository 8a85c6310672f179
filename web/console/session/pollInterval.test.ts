import { expect, test } from 'vitest';
import { pollInterval } from './pollInterval';

test('the consoles of a large centre ask less often', () => {
  const of = (agents: number) => pollInterval({ centre: { agent_count: agents } as never }, 15_000, 100);
  expect([pollInterval({ centre: null }, 15_000, 100), of(1_500), of(5_000)]).toEqual([15_000, 15_000, 50_000]);
});
