import { expect, test } from 'vitest';
import { columnsIn, columnsOf, gridOf } from './columns';

test.each([
  [null, [], 'name,email,served,started,duration,idle'],
  [null, ['idle', 'name'], 'idle,name'],
  ['started,idle', ['email'], 'name,started,idle'],
  ['idle,phone,idle,name', [], 'idle,name'],
  ['', ['idle'], 'name,email,served,started,duration,idle'],
])('address %s, chosen %j: %s', (address, chosen, want) => {
  expect(
    columnsOf(address, chosen)
      .map((c) => c.id)
      .join(),
  ).toBe(want);
});

test('the columns stand in a row in their order', () => {
  expect(gridOf(columnsOf('idle,name', []))).toBe(
    '"av id name st" auto "av id last st" auto / 32px 84px minmax(160px, 1fr) 110px',
  );
});

test.each([
  ['status=open', null],
  ['score=bad', 'name,rating,comment,served,started'],
  ['status=rated', 'name,rating,comment,served,started'],
  ['comment=yes&columns=name,idle', 'name,idle'],
])('the columns of %s', (address, want) => {
  expect(columnsIn(new URLSearchParams(address))).toBe(want);
});
