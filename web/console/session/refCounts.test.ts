import { expect, test } from 'vitest';
import { RefCounts } from './refCounts';

test('the first look begins, the last one ends, and it can begin again', () => {
  const uses = new RefCounts<string>();
  const did: string[] = [];
  const look = () =>
    uses.look(
      'a',
      () => void did.push('begin'),
      () => void did.push('end'),
    );
  const [one, two] = [look(), look()];
  one();
  expect([did, uses.has('a'), uses.keys()]).toEqual([['begin'], true, ['a']]);
  two();
  expect([did, uses.has('a')]).toEqual([['begin', 'end'], false]);
  look();
  expect(did).toEqual(['begin', 'end', 'begin']);
});
