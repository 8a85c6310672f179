import type { SendCommand } from '@parley/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { AGAIN_MS, Listing } from './listing';
import type { ListQuery, ListRow } from './listTypes';

const row = (n: number) =>
  ({ conv: `c${n}`, number: n, status: 'new', queue: { id: 'q', name: 'Sales' }, cursor: `${n}` }) as ListRow;

/** A server with conversations in their order. */
class Server {
  asked: { limit: number; after?: string }[] = [];
  fails = false;
  /** Those that are not in the list. */
  others: ListRow[] = [];
  constructor(public all: number[]) {}
  ask = async (cmd: string, body: object) => {
    const { limit, after, conv } = body as { limit: number; after?: string; conv?: string };
    if (cmd === 'view') return { row: this.others.find((r) => r.conv === conv) };
    this.asked.push({ limit, after });
    if (this.fails) throw new Error('offline');
    const from = this.all.filter((n) => after === undefined || n > Number(after));
    return { rows: from.slice(0, limit).map(row), more: from.length > limit, total: this.all.length };
  };
}

const upTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1);
const shown = (list: Listing) => list.state().rows?.map((r) => r.number);
const settled = () => vi.advanceTimersByTimeAsync(0);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function open(server: Server, query: ListQuery = {}) {
  const list = new Listing(server.ask as SendCommand, query, 'me', () => Date.now());
  return { list, close: list.watch(() => {}) };
}

test('pages are loaded as it is scrolled, and what is in sight is read again', async () => {
  const server = new Server(upTo(120));
  const { list } = open(server);
  await settled();
  expect(shown(list)).toEqual(upTo(50));
  list.further();
  await settled();
  list.further();
  await settled();
  expect(shown(list)).toEqual(upTo(120));
  expect(list.state().more).toBe(false);
  list.further();
  expect(server.asked).toHaveLength(3);
  server.all.shift();
  await vi.advanceTimersByTimeAsync(AGAIN_MS);
  list.refresh();
  await settled();
  expect(shown(list)).toEqual(upTo(120).slice(1));
  list.look(90, 100);
  server.all = server.all.filter((n) => n !== 95 && n !== 3);
  await vi.advanceTimersByTimeAsync(AGAIN_MS);
  expect(shown(list)).toEqual(upTo(120).filter((n) => n !== 1 && n !== 95));
  expect(server.asked.at(-1)).toEqual({ limit: 50, after: '76' });
  list.look(0, 10);
  await vi.advanceTimersByTimeAsync(AGAIN_MS);
  expect(shown(list)).toEqual(server.all);
});

test('many changes are one request in two seconds, and none when nobody watches', async () => {
  const server = new Server(upTo(3));
  const { list, close } = open(server);
  await settled();
  for (let i = 0; i < 10; i++) list.refresh();
  await vi.advanceTimersByTimeAsync(AGAIN_MS - 1);
  expect(server.asked).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(server.asked).toHaveLength(2);
  close();
  list.refresh();
  await vi.advanceTimersByTimeAsync(10 * AGAIN_MS);
  expect(server.asked).toHaveLength(2);
});

test.each<ListQuery>([{ status: 'new' }, { ended: false }, { unassigned: true }])(
  'while it is held nothing moves, and a row that went says what became of it: %j',
  async (query) => {
    const server = new Server([1, 2, 3]);
    const { list } = open(server, query);
    await settled();
    list.hold(true);
    server.all = [0, 2];
    server.others = [{ ...row(1), status: 'resolved', ended_at: 1 }, row(3)];
    await vi.advanceTimersByTimeAsync(AGAIN_MS);
    list.refresh();
    await settled();
    expect([shown(list), list.state().rows![0]!.status, [...list.state().gone]]).toEqual([
      [1, 2, 3],
      'resolved',
      ['c1'],
    ]);
    list.hold(false);
    expect([shown(list), list.state().gone.size]).toEqual([[0, 2], 0]);
  },
);

test('a request that fails leaves the rows, and is repeated', async () => {
  const server = new Server([1]);
  const { list } = open(server);
  await settled();
  server.fails = true;
  await vi.advanceTimersByTimeAsync(AGAIN_MS);
  list.refresh();
  await settled();
  expect([shown(list), list.state().failed]).toEqual([[1], true]);
  server.fails = false;
  server.all = [1, 2];
  await vi.advanceTimersByTimeAsync(AGAIN_MS);
  expect([shown(list), list.state().failed]).toEqual([[1, 2], false]);
});

test.each([
  ['not_found', ['c1']],
  ['busy', []],
])('whether a row has left the list if reading it fails with %s', async (code, left) => {
  const list = new Listing(
    () => Promise.reject(Object.assign(new Error(code), { code })),
    {},
    'me',
    () => Date.now(),
  );
  expect([...(await list.left([row(1)]))]).toEqual(left);
});

test('a list that is opened before the connection reports no failure, and loads at once when it is there', async () => {
  const server = new Server(upTo(3));
  const ask = vi.spyOn(server, 'ask').mockRejectedValueOnce({ code: 'no_connection' });
  const { list } = open(server);
  await settled();
  expect([list.state().failed, ask.mock.calls.length]).toEqual([false, 1]);
  list.refresh();
  await settled();
  expect(shown(list)).toEqual(upTo(3));
});

test('a list that is slow to read is read again after a longer pause', async () => {
  const server = new Server(upTo(3));
  const answer = server.ask;
  server.ask = (cmd, body) => new Promise((done) => setTimeout(() => done(answer(cmd, body)), 3_000));
  const { list } = open(server);
  await vi.advanceTimersByTimeAsync(3_000);
  list.refresh();
  await vi.advanceTimersByTimeAsync(14_999);
  expect(server.asked).toHaveLength(1);
  await vi.advanceTimersByTimeAsync(1);
  expect(server.asked).toHaveLength(2);
});
