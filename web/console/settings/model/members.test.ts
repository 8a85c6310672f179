import { expect, test } from 'vitest';
import { type Agent, type Config, keyOf } from './config';
import { Edits } from './edits';
import { countsWith, emptied, leavers, membersOf, rankOf, withRank } from './members';

const agent = (name: string, queues: Agent['queues'], deactivated = false): Agent => ({
  id: name,
  name,
  login: name,
  role: 'agent',
  queues,
  deactivated,
});

test('members stand in the order in which they are asked', () => {
  const all = [
    agent('Zoe', [{ queue: 'q' }]),
    agent('Ana', [{ queue: 'q', rank: 2 }]),
    agent('Bo', [{ queue: 'q', rank: 1 }]),
    agent('Off', [{ queue: 'q' }], true),
    agent('Else', [{ queue: 'x' }]),
  ];
  expect(membersOf(all, 'q').map((a) => a.name)).toEqual(['Bo', 'Zoe', 'Ana']);
  expect(rankOf(all[0]!, 'q')).toBe(1);
});

test('a rank is put, kept within its bounds, and taken out', () => {
  const queues = [
    { queue: 'a', rank: 3 },
    { queue: 'b', rank: 1 },
  ];
  expect(withRank(queues, 'b', 2)).toEqual([
    { queue: 'a', rank: 3 },
    { queue: 'b', rank: 2 },
  ]);
  expect(withRank(queues, 'c', 1)).toEqual([...queues, { queue: 'c', rank: 1 }]);
  expect(withRank(queues, 'a', 0)[0]).toEqual({ queue: 'a', rank: 1 });
  expect(withRank(queues, 'a', 1_000)[0]).toEqual({ queue: 'a', rank: 100 });
  expect(withRank(queues, 'a', Number.NaN)[0]).toEqual({ queue: 'a', rank: 1 });
  expect(withRank(queues, 'a', null)).toEqual([{ queue: 'b', rank: 1 }]);
});

test('a queue that loses its last member is named with the queues that can serve its customers', () => {
  const queues = ['a', 'b', 'c'].map((id) => ({ id, name: id, pool: 'p' }));
  const agents = [agent('Ana', [{ queue: 'a' }, { queue: 'b' }]), agent('Bo', [{ queue: 'b' }])];
  const config = { version: 1, settings: {}, pools: [], queues, inboxes: [], agents } as unknown as Config;
  const found = (edits: Edits) => emptied(config, edits).map((e) => [e.queue.id, e.others.map((q) => q.id)]);
  const [ana, bo] = [keyOf('agent', 'Ana'), keyOf('agent', 'Bo')];

  expect(found(new Edits()), 'c had no members before').toEqual([]);
  expect(found(new Edits().set(config, bo, 'queues', [])), 'b still has Ana').toEqual([]);
  expect(found(new Edits().set(config, ana, 'queues', [{ queue: 'b' }]))).toEqual([['a', ['b']]]);
  const off = new Edits().set(config, ana, 'deactivated', true);
  expect(found(off)).toEqual([['a', ['b']]]);
  expect(found(off.set(config, keyOf('queue', 'a'), 'fallback', 'c')), 'a choice that was made stays').toEqual([
    ['a', ['b', 'c']],
  ]);
  expect(found(off.set(config, bo, 'queues', []))).toEqual([
    ['a', []],
    ['b', []],
  ]);
  expect(
    found(off.begin(keyOf('agent', 'Cy'), { ...agent('Cy', [{ queue: 'a' }]) })),
    'a new agent takes over',
  ).toEqual([]);
});

test('who leaves a queue is named, unless the account is deactivated', () => {
  const queues = ['a', 'b'].map((id) => ({ id, name: id, pool: 'p' }));
  const agents = [agent('Ana', [{ queue: 'a' }, { queue: 'b' }]), agent('Bo', [{ queue: 'b' }])];
  const config = { version: 1, settings: {}, pools: [], queues, inboxes: [], agents } as unknown as Config;
  const edits = new Edits().set(config, keyOf('agent', 'Ana'), 'queues', [{ queue: 'b', rank: 2 }]);
  const found = (e: Edits) => leavers(config, e).map((l) => [l.agent.id, l.queue.id]);
  expect(found(edits)).toEqual([['Ana', 'a']]);
  expect(found(edits.set(config, keyOf('agent', 'Ana'), 'deactivated', true))).toEqual([]);
});

test('the counts of members, of whom only some are loaded, follow a saved agent', () => {
  const config = { agents: [agent('Ana', [{ queue: 'a' }])], member_counts: { a: 7 } } as unknown as Config;
  expect(countsWith(config, agent('Ana', [{ queue: 'b' }]))).toEqual({ a: 6, b: 1 });
  expect(countsWith(config, agent('Ana', [{ queue: 'a' }], true))).toEqual({ a: 6 });
  expect(countsWith(config, agent('Bo', [{ queue: 'a' }]))).toEqual({ a: 8 });
});
