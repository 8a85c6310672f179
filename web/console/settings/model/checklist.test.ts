import { expect, test } from 'vitest';
import { look, steps } from './checklist';
import type { Config } from './config';

type Parts = Pick<Config, 'queues' | 'agents' | 'inboxes'>;
const agent = (id: string): Config['agents'][number] => ({
  id,
  name: id,
  login: id,
  role: 'agent',
  queues: [{ queue: 'q' }],
});
const empty: Parts = { queues: [], inboxes: [], agents: [agent('me')] };
const whole: Parts = {
  queues: [{ id: 'q', name: 'Support', pool: 'p' }],
  inboxes: [{ id: 'i', name: 'Shop', style: 'live', queue: 'q' }],
  agents: [agent('me'), agent('marta')],
};
const done = (parts: Parts, talked = false) => steps(parts, 'me', talked).map((s) => s.done);

test('what is there is done, and each leads to where it is made once that can be', () => {
  expect(done(empty)).toEqual([false, false, false, false]);
  expect(steps(empty, 'me', false).map((s) => s.to)).toEqual(['/settings/queues', '/settings/agents', '', '']);
  expect(done(whole)).toEqual([true, true, true, false]);
  expect(steps(whole, 'me', false).at(-1)!.to).toBe('/settings/inboxes/i/install');
  expect(done(whole, true)).toEqual([true, true, true, true]);
});

test('the list begins with an empty centre and ends for good with its first conversation', () => {
  const begun = look(null, steps(empty, 'me', false));
  expect(begun).toBe('begun');
  expect(look(begun, steps(whole, 'me', false))).toBe('begun');
  expect(look(begun, steps(whole, 'me', true))).toBe('over');
  expect(look('over', steps(empty, 'me', false))).toBe('over');
});

test('a centre that is whole at the first look has none, as the demo', () => {
  expect(look(null, steps(whole, 'me', false))).toBe('over');
});
