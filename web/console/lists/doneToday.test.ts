import type { Row } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { Store } from '../session/store';
import { DoneToday, unloaded } from './doneToday';
import { groups } from './groups';

const TODAY = 1_000;

/** A page, and a server at which the agent has ended `n` conversations today. */
function desk(n: number) {
  const server = new Map<string, Row>();
  for (let i = 0; i < n; i++) {
    const status = i % 2 ? 'closed' : 'resolved';
    const row = { conv: `c${i}`, status, owner: { id: 'me' }, started_at: 1, ended_at: TODAY + i };
    server.set(row.conv, row as Row);
  }
  const store = new Store();
  let listener = (_: unknown) => {};
  const ask = vi.fn(async (_: string, { limit, after = '0' }: { limit: number; after?: string }) => {
    const rows = [...server.values()].map((row, i) => ({ ...row, cursor: String(i + 1) }));
    const end = Number(after) + limit;
    return { rows: rows.slice(Number(after), end), more: end < rows.length };
  });
  const subscribe = (_cmd: string, _body: unknown, given: typeof listener) => {
    listener = given;
    return { close() {} };
  };
  const view = async (conv: string) => store.put('rows', conv, server.get(conv));
  const done = new DoneToday({ self: 'me', store, subscriptions: { subscribe }, ask, view } as never);
  done.follow(TODAY, false);
  const shown = () => groups(store.state.rows.values(), 'me', null, TODAY)[0]?.rows ?? [];
  /** Pushes the server's number, and waits for so many rows and for the count. */
  const pushShows = (rows: number, count: number) => {
    listener({ value: { total: server.size } });
    return vi.waitFor(() => {
      expect(shown()).toHaveLength(rows);
      expect(rows + unloaded(store.state).length).toBe(count);
    });
  };
  return { server, store, done, ask, shown, pushShows };
}

test.each([92, 230])('all of %i conversations are counted, and loaded page by page', async (n) => {
  const { done, store, shown, pushShows } = desk(n);
  await pushShows(50, n);
  expect(shown()[0]!.conv).toBe(`c${n - 1}`);
  for (let loaded = 50; loaded < n; loaded += 50) await done.more();
  expect(shown()).toHaveLength(n);
  expect(unloaded(store.state)).toEqual([]);
});

test('a deleted conversation leaves the list, and comes back when it is restored', async () => {
  const { server, pushShows } = desk(3);
  await pushShows(3, 3);
  const row = server.get('c1')!;
  server.delete('c1');
  await pushShows(2, 2);
  server.set('c1', row);
  await pushShows(3, 3);
});

test('a deletion is counted also if the row is not loaded', async () => {
  const { server, pushShows } = desk(60);
  await pushShows(50, 60);
  server.delete('c0');
  await pushShows(50, 59);
});

test('the list is not read again after a reconnect', async () => {
  const { server, store, ask, pushShows } = desk(60);
  await pushShows(50, 60);
  const ended = { ...server.get('c59')!, conv: 'c60' };
  server.set('c60', ended);
  store.put('rows', 'c60', ended);
  await pushShows(51, 61);
  expect(ask).toHaveBeenCalledTimes(1);
});

test('the next day begins empty', async () => {
  const { done, store, pushShows } = desk(60);
  await pushShows(50, 60);
  done.follow(2 * TODAY, false);
  expect(unloaded(store.state)).toEqual([]);
});

test('a merged conversation is not finished work', async () => {
  const { server, store, ask, pushShows } = desk(3);
  await pushShows(3, 3);
  expect(ask.mock.lastCall![1]).toMatchObject({ merged: false });
  store.put('rows', 'c1', { ...server.get('c1')!, merged_into: 'c0' });
  server.delete('c1');
  await pushShows(2, 2);
});
