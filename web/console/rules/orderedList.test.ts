import { Refusal } from '@parley/client';
import { expect, test } from 'vitest';
import { EditConflict, OrderedList } from './orderedList';
import type { Entry } from './rule';

/** A server with the entries a, b, c, … in these orders, and a list that has loaded them. */
async function centre(...orders: number[]) {
  const server = {
    version: 1,
    puts: 0,
    entries: orders.map((order, i): Entry => ({ id: 'abcde'[i], name: 'abcde'[i]!, order })),
    write(entry: Entry) {
      const order = entry.order ?? this.entries.find((e) => e.id === entry.id)!.order;
      this.entries = [...this.entries.filter((e) => e.id !== entry.id), { ...entry, id: entry.id ?? 'new', order }];
      this.entries.sort((x, y) => x.order! - y.order! || x.id!.localeCompare(y.id!));
      return { version: ++this.version };
    },
    names: () => server.entries.map((e) => e.name).join(''),
  };
  const list = new OrderedList<Entry>({
    load: async () => ({
      version: server.version,
      fields: [],
      rows: server.entries.map((entry) => ({ entry, problems: [] })),
    }),
    put: async (entry, version) => {
      if (entry.id && !server.entries.some((e) => e.id === entry.id))
        throw new Refusal({ code: 'not_found', message: '' });
      if (version !== server.version) throw new Refusal({ code: 'config_changed', message: '' });
      server.puts++;
      return server.write(entry);
    },
    remove: async (id) => ((server.entries = server.entries.filter((e) => e.id !== id)), server.version++),
  });
  await list.load();
  return { server, list };
}

test.each([
  { orders: [1, 2, 3, 4], id: 'c', to: 1, names: 'acbd', puts: 2 },
  { orders: [1, 2, 3, 4], id: 'a', to: 1, names: 'bacd', puts: 2 },
  { orders: [1, 2, 3, 4], id: 'd', to: 0, names: 'dabc', puts: 4 },
  { orders: [1, 2, 3, 4], id: 'a', to: 99, names: 'bcda', puts: 1 },
  { orders: [500, 1000, 1500, 2000], id: 'd', to: 0, names: 'dabc', puts: 1 },
  { orders: [5, 5, 5, 5], id: 'c', to: 1, names: 'acbd', puts: 2 },
  { orders: [999_999, 1_000_000], id: 'a', to: 1, names: 'ba', puts: 2 },
  { orders: [1, 2], id: 'a', to: -1, names: 'ab', puts: 0 },
])('$id moves to $to among the orders $orders', async ({ orders, id, to, names, puts }) => {
  const { server, list } = await centre(...orders);
  await list.move(id, () => to);
  expect([server.names(), server.puts]).toEqual([names, puts]);
});

test('quick presses move an entry one place each', async () => {
  const { server, list } = await centre(1, 2, 3, 4);
  await Promise.all([list.move('d', (at) => at - 1), list.move('d', (at) => at - 1)]);
  expect(server.names()).toBe('adbc');
});

test('switching an entry off keeps what a colleague has changed in it', async () => {
  const { server, list } = await centre(1);
  server.write({ id: 'a', name: 'renamed' });
  await list.setOff('a', true);
  expect(server.entries).toEqual([{ id: 'a', name: 'renamed', order: 1, off: true }]);
});

test('a save is refused only if the same entry was changed or deleted, and keeps its new place', async () => {
  const { server, list } = await centre(1, 2);
  const [a, b] = server.entries as [Entry, Entry];
  server.write({ ...a, order: 3 });
  await list.save({ ...a, name: 'A' }, a);
  expect(server.names()).toBe('bA');

  server.write({ ...b, name: 'theirs' });
  await expect(list.save({ ...b, name: 'B' }, b)).rejects.toEqual(new EditConflict({ ...b, name: 'theirs' }));
  const theirs = server.entries.shift();
  await expect(list.save({ ...b, name: 'B' }, theirs)).rejects.toEqual(new EditConflict(undefined));
  await list.save({ ...b, name: 'B' }, undefined);
  expect(server.names()).toBe('AB');
});

test.each([
  { code: 'unknown_field', result: 'saved' },
  { code: 'invalid', result: 'refused' },
])('an entry is $result if refuse_costly is answered with $code', async ({ code, result }) => {
  const list = new OrderedList<Entry>({
    load: async () => ({ version: 1, fields: [], rows: [] }),
    put: async (entry) => {
      if (JSON.stringify(entry).includes('refuse_costly')) throw new Refusal({ code, message: '' });
      return { version: 2 };
    },
    remove: async () => {},
  });
  await list.load();
  expect(
    await list.save({ name: 'a' }, undefined).then(
      () => 'saved',
      () => 'refused',
    ),
  ).toBe(result);
});
