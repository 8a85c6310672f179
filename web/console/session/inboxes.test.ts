import { expect, test } from 'vitest';
import type { Properties } from './centre';
import { sourceOf } from './inboxes';

const row = { inbox: 'Shop', queue: { id: 'q', name: 'Sales' } };

test.each([
  [['Outlet', 'Shop'], 'Shop · Sales'],
  [['Shop'], 'Sales'],
  [undefined, 'Sales'],
])('with the inboxes %j an offer comes from %s', (names, want) => {
  const inboxes = names?.map((name) => ({ id: name, name, queue: 'q' })) as Properties['inboxes'];
  expect(sourceOf({ properties: { inboxes } as Properties }, row)).toBe(want);
});
