import { expect, test } from 'vitest';
import { type Config, same } from './config';
import { Edits } from './edits';

const QUEUE = 'queue que_1';

function config(queue: object = {}, version = 31): Config {
  return {
    version,
    settings: { name: 'Nordlicht', limit: 4 },
    pools: [{ id: 'pol_1', name: 'All' }],
    inboxes: [],
    labels: [],
    attributes: [],
    queues: [{ id: 'que_1', name: 'Support', pool: 'pol_1', ...queue }],
    agents: [
      { id: 'agt_1', name: 'Marta', login: 'marta', role: 'agent', limit: -1, queues: [{ queue: 'que_1', rank: 1 }] },
    ],
  };
}

test('a change counts until it is what the server has', () => {
  const c = config();
  const one = new Edits().type(c, QUEUE, 'offer_ms', '20');
  expect([one.count, one.edit(QUEUE, 'offer_ms')]).toEqual([1, { was: undefined, now: 20_000 }]);
  expect(one.type(c, QUEUE, 'offer_ms', '').count).toBe(0);
  expect(one.type(c, QUEUE, 'priority', '20').count).toBe(2);
  expect(one.rebase(config({ offer_ms: 20_000 })).count).toBe(0);
  expect(one.count).toBe(1);
});

test('absent, 0, false and empty are the same to the server', () => {
  expect([
    same(undefined, 0),
    same(false, undefined),
    same('', undefined),
    same([], undefined),
    same(0, 1),
    same(-1, 0),
  ]).toEqual([true, true, true, true, false, false]);
  expect(same([{ queue: 'a', rank: 0 }], [{ queue: 'a' }])).toBe(true);
  expect(
    same(
      [
        { queue: 'a', rank: 1 },
        { queue: 'b', rank: 2 },
      ],
      [
        { queue: 'b', rank: 2 },
        { queue: 'a', rank: 1 },
      ],
    ),
  ).toBe(true);
  expect(same(['lunch', 'call'], ['call', 'lunch'])).toBe(false);
});

test('the object is the newest of the server with the changes on top', () => {
  const one = new Edits().type(config(), QUEUE, 'offer_ms', '20');
  expect(one.of(config({ name: 'Support DE', priority: 7 }), QUEUE)).toEqual({
    id: 'que_1',
    name: 'Support DE',
    pool: 'pol_1',
    priority: 7,
    offer_ms: 20_000,
  });
});

test('what is no value keeps its text and can not be saved', () => {
  const c = config({ offer_ms: 25_000 });
  const one = new Edits().type(c, QUEUE, 'offer_ms', 'soo');
  expect(one.edit(QUEUE, 'offer_ms')).toMatchObject({ raw: 'soo', now: 25_000 });
  expect(one.faults(c)).toEqual([
    { key: QUEUE, name: 'offer_ms', fault: 'Enter a duration, such as 20 s, 3:00 or 2 h' },
  ]);
  expect(one.rebase(c).count).toBe(1);
  expect(one.type(c, QUEUE, 'offer_ms', '40').faults(c)).toEqual([]);
});

test('the same field saved by somebody else is a clash, another field is none', () => {
  const mine = new Edits().type(config(), QUEUE, 'offer_ms', '20');
  expect(mine.clashes(config({ priority: 3 }, 32))).toEqual([]);
  expect(mine.clashes(config({ offer_ms: 20_000 }, 32))).toEqual([]);
  const now = config({ offer_ms: 45_000 }, 32);
  const [clash] = mine.clashes(now);
  expect(clash).toEqual({ key: QUEUE, name: 'offer_ms', was: undefined, mine: 20_000, theirs: 45_000 });
  expect(mine.hold(now, clash!).clashes(now)).toEqual([]);
  expect(mine.hold(now, clash!).of(now, QUEUE)).toMatchObject({ offer_ms: 20_000 });
  expect(mine.drop(QUEUE, 'offer_ms').of(now, QUEUE)).toMatchObject({ offer_ms: 45_000 });
});

test('a value that went back and forth is measured against what was seen', () => {
  const mine = new Edits()
    .type(config(), QUEUE, 'offer_ms', '20')
    .type(config({ offer_ms: 45_000 }), QUEUE, 'offer_ms', '25');
  expect(mine.clashes(config({ offer_ms: 45_000 })).length).toBe(1);
});

test('a new object needs its fields, is one change, and is known once the server has it', () => {
  const c = config();
  const one = new Edits().begin('queue que_2', { id: 'que_2', name: '', pool: 'pol_1' });
  expect([one.count, one.faults(c)]).toEqual([
    1,
    [{ key: 'queue que_2', name: 'name', fault: 'Queue name is required' }],
  ]);
  const two = one.type(c, 'queue que_2', 'name', 'Sales');
  expect([two.count, two.faults(c), two.of(c, 'queue que_2')]).toEqual([
    1,
    [],
    { id: 'que_2', name: 'Sales', pool: 'pol_1' },
  ]);
  const saved = { ...c, queues: [...c.queues, { id: 'que_2', name: 'Sales', pool: 'pol_1' }] };
  expect(two.rebase(saved).count).toBe(0);
});

test('objects are saved in an order in which each finds what it names', () => {
  const c = config();
  const all = new Edits()
    .set(c, 'agent agt_1', 'queues', [])
    .begin('inbox inb_1', { id: 'inb_1' })
    .type(c, 'settings', 'name', 'X')
    .begin('queue que_2', { id: 'que_2' })
    .begin('pool pol_2', { id: 'pol_2' });
  expect(all.keys).toEqual(['settings', 'pool pol_2', 'queue que_2', 'inbox inb_1', 'agent agt_1']);
});

test('a refusal stands at its field until that is changed', () => {
  const c = config();
  const refused = new Edits()
    .type(c, 'agent agt_1', 'login', 'jonas')
    .refuse(c, 'agent agt_1', 'login', 'Another agent has this login name.');
  expect(refused.faults(c)).toEqual([
    { key: 'agent agt_1', name: 'login', fault: 'Another agent has this login name.' },
  ]);
  expect(refused.type(c, 'agent agt_1', 'login', 'jonas2').faults(c)).toEqual([]);
  expect(() => refused.refuse(c, QUEUE, 'nothing', 'x')).toThrow();
});

test('a queue that is forgotten takes along the pool that was begun for it, unless another new queue has it', () => {
  const two = new Edits()
    .begin('pool pol_9', { id: 'pol_9', name: 'Everybody' })
    .begin('queue que_8', { id: 'que_8', name: '', pool: 'pol_9' })
    .begin('queue que_9', { id: 'que_9', name: '', pool: 'pol_9' });
  expect(two.count).toBe(2);
  const one = two.forget('queue que_8');
  expect(one.keys).toEqual(['pool pol_9', 'queue que_9']);
  expect(one.forget('queue que_9').keys).toEqual([]);
});
