import { expect, test } from 'vitest';
import { columnsOf, gridOf } from './columns';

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
