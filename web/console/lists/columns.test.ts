import { expect, test } from 'vitest';
import type { Attribute } from '../settings/model/config';
import { columnsIn, columnsOf, gridOf } from './columns';

const attributes = [{ key: 'order', name: 'Order', subject: 'conversation' }] as Attribute[];

test.each([
  ['', [], 'name,email,served,started,duration,idle'],
  ['', ['idle', 'name'], 'idle,name'],
  ['columns=started,idle', ['email'], 'name,started,idle'],
  ['columns=idle,phone,idle,name', [], 'idle,name'],
  ['columns=', ['idle'], 'name,email,served,started,duration,idle'],
  ['kind=ticket', [], 'name,subject,due,served,idle'],
  ['kind=ticket', ['attribute.order', 'attribute.gone'], 'name,attribute.order'],
])('address %s, chosen %j: %s', (address, chosen, want) => {
  const columns = columnsOf(new URLSearchParams(address), chosen, attributes);
  expect(columns.map((c) => c.id).join()).toBe(want);
});

test('the columns stand in a row in their order', () => {
  expect(gridOf(columnsOf(new URLSearchParams(), ['idle', 'name'], []))).toBe(
    '"av id name st" auto "av id last st" auto / 32px 84px minmax(180px, 1fr) 110px',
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
