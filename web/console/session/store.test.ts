import type { Row } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { Store } from './store';

const row = (conv: string) => ({ conv }) as Row;

test('a part that somebody has looked at is replaced, never changed in place', () => {
  const store = new Store();
  store.put('rows', 'a', row('a'));
  const seen = store.read().rows;
  store.put('rows', 'b', row('b'));
  expect([...seen.keys()]).toEqual(['a']);
  expect(store.read().rows).not.toBe(seen);
  expect([...store.read().rows.keys()]).toEqual(['a', 'b']);
});

test('between two looks there is one copy', () => {
  const store = new Store();
  store.put('rows', 'a', row('a'));
  const first = store.state.rows;
  store.put('rows', 'b', row('b'));
  expect(store.state.rows).toBe(first);
  store.read();
  store.put('rows', 'c', row('c'));
  expect(store.state.rows).not.toBe(first);
});

test('those who watch hear once of all that came together, and not of what changed nothing', async () => {
  const store = new Store();
  let heard = 0;
  const off = store.subscribe(() => heard++);
  const a = row('a');
  store.put('rows', 'a', a);
  store.put('unread', 'a', 1);
  store.put('unread', 'a', undefined);
  expect(heard).toBe(0);
  await Promise.resolve();
  expect([heard, store.state.unread.size]).toEqual([1, 0]);
  store.put('rows', 'a', a);
  await Promise.resolve();
  expect(heard).toBe(1);
  off();
  store.set({ stale: true });
  await Promise.resolve();
  expect(heard).toBe(1);
});

test('what happens beside the open conversation is told of at once, and then eight times a second', async () => {
  vi.useFakeTimers();
  const store = new Store();
  store.state.current = 'a';
  let heard = 0;
  store.subscribe(() => heard++);
  for (let i = 0; i < 100; i++) {
    store.put('rows', 'b', row('b'));
    await vi.advanceTimersByTimeAsync(10);
  }
  expect(heard).toBe(9);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(heard).toBe(9);
  store.put('rows', 'b', row('b'));
  await Promise.resolve();
  store.put('lines', 'a', 1);
  await Promise.resolve();
  expect(heard).toBe(11);
  vi.useRealTimers();
});
