import { expect, test } from 'vitest';
import { common, pressed, rankBy, shareOf } from './bulkEdit';
import type { Agent } from './config';

const agent = (id: string, rank?: number, more: Partial<Agent> = {}): Agent => ({
  id,
  name: id,
  login: id,
  role: 'agent',
  queues: rank === undefined ? [] : [{ queue: 'q', rank }],
  ...more,
});

test('what all have, or nothing', () => {
  const two = [agent('a'), agent('b')];
  expect(common(two, (a) => a.role)).toBe('agent');
  expect(common([...two, agent('c', 1, { role: 'supervisor' })], (a) => a.role)).toBeUndefined();
});

test('a press puts all in, then none, then as it was; ranks come back', () => {
  const was = [agent('a', 3), agent('b')];
  const press = (now: Agent[]) => {
    const share = pressed(shareOf(now, 'q'), shareOf(was, 'q'));
    return now.map((a, i) => agent(a.id, rankBy(share, 'q', a, was[i]) ?? undefined));
  };
  const ranks = (list: Agent[]) => list.map((a) => a.queues?.[0]?.rank);
  const all = press(was);
  expect(ranks(all)).toEqual([3, 1]);
  const none = press(all);
  expect(ranks(none)).toEqual([undefined, undefined]);
  expect(ranks(press(none))).toEqual([3, undefined]);
});

test('where all or none were in it there are two states', () => {
  expect([pressed('all', 'all'), pressed('none', 'all'), pressed('all', 'none'), pressed('none', 'none')]).toEqual([
    'none',
    'all',
    'none',
    'all',
  ]);
  expect(rankBy('all', 'q', agent('a'), agent('a', 7))).toBe(7);
});
