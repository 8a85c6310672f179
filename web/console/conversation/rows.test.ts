import type { Row } from '@parley/client';
import { describe, expect, test } from 'vitest';
import { event, row } from '../../client/fake';
import { groups } from '../lists/groups';
import type { Me } from '../session/me';
import { writer } from './rows';
import { unread } from './unread';

const marta = { id: 'agt_1', name: 'Marta' };
const jonas = { id: 'agt_2', name: 'Jonas' };
const customer = { kind: 'customer', id: 'ctc_1', name: 'Anna' };
const agent = { kind: 'agent', id: 'agt_1', name: 'Marta' };

test.each([
  [{ from: 'customer' }, ''],
  [{ from: 'agent', by: marta }, 'You: '],
  [{ from: 'agent' }, ''],
  [{ from: 'agent', by: { ...jonas, name: 'Jonas Berger' } }, 'Jonas: '],
  [{ from: 'agent', by: { ...jonas, name: 'Dr. Jonas Berger' } }, 'Jonas: '],
  [{ from: 'agent', by: marta, note: true }, 'Note: '],
] as const)('before a line of %o stands "%s"', (last, want) =>
  expect(writer({ text: 'x', at: 0, ...last }, 'agt_1')).toBe(want),
);

describe('groups say whose move it is', () => {
  const me = { done: [{ conv: 'd', at: 50 }] } as unknown as Me;
  const held = (conv: string, more: Partial<Row>) =>
    row({ conv, owner: marta, status: 'open', route: 'assigned', ...more });

  test('the longest unanswered first, then those with the customer, then done', () => {
    const rows = [
      held('a', { unanswered_since: 20 }),
      held('b', { unanswered_since: 10 }),
      held('c', { last: { text: '', at: 5, from: 'agent' } }),
      held('c2', { last: { text: '', at: 7, from: 'agent' } }),
      held('d', { status: 'closed', ended_at: 50 }),
      held('x', { owner: jonas }),
      row({ conv: 'w' }),
    ];
    const shape = groups(rows, marta.id, me).map((g) => [g.name, g.rows.map((r) => r.conv)]);
    expect(shape).toEqual([
      ['reply', ['b', 'a']],
      ['customer', ['c2', 'c']],
      ['done', ['d']],
    ]);
  });

  test('what was reopened is no longer done, what has just been resolved is', () => {
    expect(groups([held('d', { unanswered_since: 1 })], marta.id, me).map((g) => g.name)).toEqual(['reply']);
    expect(groups([held('e', { status: 'resolved', ended_at: 9 })], marta.id, null).map((g) => g.name)).toEqual([
      'done',
    ]);
  });

  test('what was done before today is not among it', () => {
    const ended = held('e', { status: 'closed', ended_at: 9 });
    const told = { work: [], done: [{ conv: 'e', at: 9 }] } as unknown as Me;
    expect([9, 10].map((today) => groups([ended], marta.id, told, today).length)).toEqual([1, 0]);
  });
});

describe('unread', () => {
  const message = (seq: number, from: object) => event('message', seq, { from });
  const events = [message(1, customer), event('assigned', 2), message(3, customer), message(4, agent)];

  test('counts customer lines behind seen', () => {
    expect(unread(row({ seq: 4 }), events, 0)).toBe(2);
    expect(unread(row({ seq: 4 }), events, 2)).toBe(1);
    expect(unread(row({ seq: 4 }), events, 4)).toBe(0);
  });

  test('nothing in what has ended', () => {
    expect(unread(row({ seq: 4, status: 'resolved' }), events, 0)).toBe(0);
    expect(unread(row({ seq: 4, status: 'closed', last: { text: 'x', at: 1, from: 'customer' } }), [], 2)).toBe(0);
  });

  test('a row alone counts one', () => {
    expect(unread(row({ seq: 4, last: { text: 'x', at: 1, from: 'customer' } }), [], 2)).toBe(1);
    expect(unread(row({ seq: 4, last: { text: 'x', at: 1, from: 'agent' } }), [], 2)).toBe(0);
  });
});
