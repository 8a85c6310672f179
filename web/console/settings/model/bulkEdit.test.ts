import { expect, test } from 'vitest';
import { common, pressed, shareOf, spared, valueAfter } from './bulkEdit';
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
  const was = [3, undefined];
  const share = (ranks: unknown[]) => shareOf(ranks.filter(Boolean).length, 2);
  const press = (now: unknown[]) => was.map((rank) => valueAfter(pressed(share(now), share(was)), rank, 1));
  expect([press(was), press(press(was)), press(press(press(was)))]).toEqual([
    [3, 1],
    [null, null],
    [3, null],
  ]);
});

test('a change for several leaves out the own account and the last administrator', () => {
  const [boss, deputy] = [agent('boss', 1, { role: 'administrator' }), agent('deputy', 1, { role: 'administrator' })];
  const [ana, hr] = [agent('ana'), agent('hr', 1, { role: 'administrator', custom_role: 'rol_1' })];
  const left = (...args: Parameters<typeof spared>) => spared(...args).map((s) => `${s.agent.id} ${s.last}`);
  expect(left([ana, deputy, boss], [ana, deputy, boss, hr], 'boss')).toEqual(['boss true']);
  expect(left([ana, boss], [ana, boss, deputy], 'boss')).toEqual(['boss false']);
  expect(left([ana, boss], [ana, boss, { ...deputy, deactivated: true }], 'boss')).toEqual(['boss true']);
  expect(left([hr, boss], [boss, hr], 'hr')).toEqual(['boss true', 'hr false']);
  expect(left([ana, boss], undefined, 'boss')).toEqual(['boss false']);
  expect(left([ana, deputy], [ana, boss, deputy], 'boss')).toEqual([]);
});

test('where all or none were in it there are two states', () => {
  expect([pressed('all', 'all'), pressed('none', 'all'), pressed('all', 'none'), pressed('none', 'none')]).toEqual([
    'none',
    'all',
    'none',
    'all',
  ]);
});
