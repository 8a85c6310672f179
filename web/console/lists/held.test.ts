import type { Row } from '@parley/client';
import { describe, expect, test } from 'vitest';
import type { Group } from './groups';
import { held, reason, withCurrent } from './held';

const row = (conv: string, more: Partial<Row> = {}) =>
  ({ conv, number: 1, status: 'open', owner: { id: 'me', name: 'Marta' }, ...more }) as Row;
const group = (name: string, convs: string) => ({ name, title: name, rows: [...convs].map((c) => row(c)) }) as Group;
const all = (...groups: Group[]) => new Map(groups.flatMap((g) => g.rows.map((r) => [r.conv, r] as const)));
const shape = (groups: Group[]) => groups.map((g) => `${g.name}:${g.rows.map((r) => r.conv).join('')}`);
const look = (frozen: Group[], fresh: Group[], rows = all(...frozen, ...fresh)) => {
  const h = held(frozen, fresh, rows, 'me');
  return [shape(h.shown), h.changes, Object.fromEntries(h.marks)];
};

describe('while somebody points at the list', () => {
  test.each([
    ['nothing changes', [group('reply', 'ab')], [group('reply', 'ab')], ['reply:ab'], 0, {}],
    [
      'one moves to the end: only that one is marked',
      [group('reply', 'abc')],
      [group('reply', 'bca')],
      ['reply:abc'],
      1,
      { a: '' },
    ],
    [
      'one goes to another group',
      [group('reply', 'ab')],
      [group('reply', 'b'), group('customer', 'a')],
      ['reply:ab'],
      1,
      { a: '' },
    ],
    ['one comes', [group('reply', 'a')], [group('reply', 'ab')], ['reply:a'], 1, {}],
    ['two change places', [group('reply', 'ab')], [group('reply', 'ba')], ['reply:ab'], 1, { a: '' }],
  ])('%s', (_, frozen, fresh, shown, n, marks) => {
    const [s, c, m] = look(frozen, fresh);
    expect([s, c]).toEqual([shown, n]);
    expect(Object.keys(m as object)).toHaveLength(Object.keys(marks).length);
  });

  test('one that leaves stays, with the reason', () => {
    const rows = all(group('reply', 'ab'));
    rows.set('a', row('a', { owner: { id: 'other', name: 'Jonas' } }));
    expect(look([group('reply', 'ab')], [group('reply', 'b')], rows)).toEqual([['reply:ab'], 1, { a: 'with Jonas' }]);
  });

  test('an empty list has no place that could move under the hand', () => {
    expect(look([], [group('reply', 'a')])).toEqual([['reply:a'], 0, {}]);
    expect(held(null, [group('reply', 'a')], new Map(), 'me').changes).toBe(0);
  });
});

test.each([
  ['closed', row('a', { status: 'closed' }), 'closed'],
  ['resolved', row('a', { status: 'resolved' }), 'resolved'],
  ['given back', row('a', { status: 'new', owner: undefined }), 'back in the queue'],
  ['unknown', undefined, 'gone'],
])('why it left: %s', (_, r, want) => expect(reason(r, 'me')).toBe(want));

describe('the selected row', () => {
  const last = [group('reply', 'abc'), group('customer', 'd')];
  test('stays where it stood', () => {
    expect(shape(withCurrent([group('reply', 'ac')], last, 'b', all(...last)).groups)).toEqual(['reply:abc']);
  });
  test('brings its group back', () => {
    expect(shape(withCurrent([group('customer', 'd')], last, 'b', all(...last)).groups)).toEqual([
      'reply:b',
      'customer:d',
    ]);
  });
  test('that is there is left alone, and so is one that never was', () => {
    expect(withCurrent(last, last, 'b', all(...last)).kept).toBe(false);
    expect(withCurrent(last, last, 'x', new Map([['x', row('x')]])).kept).toBe(false);
  });
});
