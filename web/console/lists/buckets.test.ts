import type { Row } from '@parley/client';
import { expect, test } from 'vitest';
import { allPath, bucketOf, convPath, filtered, listPath } from './buckets';
import type { Group } from './groups';

const row = (conv: string, queue: string) => ({ conv, queue: { id: queue, name: queue } }) as Row;
const groups: Group[] = [
  { name: 'reply', title: 'needsReply', rows: [row('a', 'q1'), row('b', 'q2')] },
  { name: 'customer', title: 'withCustomer', rows: [row('c', 'q1')] },
  { name: 'done', title: 'doneToday', rows: [row('d', 'q2')] },
];
const convs = (list: Group[]) => list.flatMap((g) => g.rows.map((r) => r.conv)).join('');

test.each([
  [undefined, undefined, 'abcd'],
  ['reply', undefined, 'ab'],
  ['active', undefined, 'c'],
  ['done', 'q1', ''],
  [undefined, 'q1', 'ac'],
  ['new', undefined, ''],
] as const)('%s in %s', (bucket, queue, want) => expect(convs(filtered(groups, bucket, queue))).toBe(want));

test('addresses carry the filters', () => {
  expect([listPath(undefined, undefined), listPath('reply', 'q1')]).toEqual(['/work', '/work/reply?queue=q1']);
  expect([convPath(7, undefined, undefined), convPath(7, 'done', 'q1', 'cnv_1')]).toEqual([
    '/c/7',
    '/c/7?id=cnv_1&in=done&queue=q1',
  ]);
  const at = new URLSearchParams('status=open&card=1&id=cnv_1');
  expect([allPath(at), allPath(at, { number: 7, conv: 'cnv_2' })]).toEqual([
    '/all?status=open',
    '/c/7?id=cnv_2&in=all&status=open',
  ]);
  const further = 'inbox=inb_1&channel=email&priority=high&sla=breached&by=inbox';
  expect(allPath(new URLSearchParams(further))).toBe(`/all?${further}`);
  expect([bucketOf('reply'), bucketOf('nonsense'), bucketOf(null)]).toEqual(['reply', undefined, undefined]);
});
