import type { SendCommand } from '@parley/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { fakeSubscriptions } from '../session/fakeSubscriptions';
import { Listing, SCROLL_MS } from './listing';
import type { ListQuery, ListRow } from './listTypes';

const row = (n: number) =>
  ({ conv: `c${n}`, number: n, status: 'new', queue: { id: 'q', name: 'Sales' }, cursor: `${n}` }) as ListRow;

/** A server with conversations in their order. */
class Server {
  refusal: object | undefined;
  /** Those that are not in the list. */
  others: ListRow[] = [];
  constructor(public all: number[]) {}
  read = (body: object, cmd: string) => {
    if (this.refusal) throw this.refusal;
    const { limit, after, conv } = body as { limit: number; after?: string; conv?: string };
    if (cmd === 'view') return { row: this.others.find((r) => r.conv === conv) };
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
  const { subscriptions, push, open: windows } = fakeSubscriptions(server.read);
  const ask = (async (cmd: string, body: object) => server.read(body, cmd)) as SendCommand;
  const list = new Listing({ ask, subscriptions, query, counted: true, now: () => 0, self: 'me' });
  return { list, push, windows, close: list.watch(() => {}) };
}

test('pages are loaded as it is scrolled, and what is in sight stays current', async () => {
  const server = new Server(upTo(120));
  const { list, push, windows, close } = open(server);
  await settled();
  expect(shown(list)).toEqual(upTo(50));
  list.further();
  await settled();
  list.further();
  await settled();
  expect(shown(list)).toEqual(upTo(120));
  expect(list.state().more).toBe(false);
  server.all.shift();
  await push();
  expect(shown(list)).toEqual(upTo(120).slice(1));
  list.look(90, 100);
  server.all = server.all.filter((n) => n !== 95 && n !== 3);
  await vi.advanceTimersByTimeAsync(SCROLL_MS);
  expect(shown(list)).toEqual(upTo(120).filter((n) => n !== 1 && n !== 95));
  expect(windows()).toMatchObject([{ limit: 50, after: '76' }]);
  list.look(0, 10);
  await vi.advanceTimersByTimeAsync(SCROLL_MS);
  expect(shown(list)).toEqual(server.all);
  list.look(90, 100);
  close();
  await vi.advanceTimersByTimeAsync(SCROLL_MS);
  expect(windows()).toEqual([]);
});

test('a page that is loaded while the list is held does not lose the held changes', async () => {
  const server = new Server(upTo(60));
  const { list, push } = open(server);
  await settled();
  list.hold(true);
  server.all.shift();
  await push();
  list.further();
  await settled();
  expect(shown(list)).toEqual(upTo(60));
  list.hold(false);
  expect(shown(list)).toEqual(server.all);
});

test.each<ListQuery>([{ status: 'new' }, { ended: false }, { unassigned: true }])(
  'while it is held nothing moves, and a row that went says what became of it: %j',
  async (query) => {
    const server = new Server([1, 2, 3]);
    const { list, push } = open(server, query);
    await settled();
    list.hold(true);
    server.all = [0, 2];
    server.others = [{ ...row(1), status: 'resolved', ended_at: 1 }, row(3)];
    await push();
    expect([shown(list), list.state().rows![0]!.status, [...list.state().gone]]).toEqual([
      [1, 2, 3],
      'resolved',
      ['c1'],
    ]);
    list.hold(false);
    expect([shown(list), list.state().gone.size]).toEqual([[0, 2], 0]);
  },
);

test.each([
  ['retry', [1]],
  ['stop', undefined],
])('a refusal with the advice to %s leaves the rows %j until the next answer', async (advice, rows) => {
  const server = new Server([1]);
  const { list, push } = open(server);
  await settled();
  server.refusal = { do: advice };
  await push();
  expect([shown(list), list.state().failed]).toEqual([rows, true]);
  server.refusal = undefined;
  server.all = [1, 2];
  await push();
  expect([shown(list), list.state().failed]).toEqual([[1, 2], false]);
});

test.each([
  ['not_found', ['c1']],
  ['busy', []],
])('whether a row has left the list if reading it fails with %s', async (code, left) => {
  const server = new Server([]);
  server.refusal = { code };
  const { list } = open(server);
  expect([...(await list.left([row(1)]))]).toEqual(left);
});
