import { memory } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { Drafts } from './drafts';

/** Two tabs that show the conversation c. */
function tabs() {
  const store = memory();
  const open = () => new Drafts(store, 'parley:');
  const [one, two] = [open(), open()];
  expect([one.get('c'), two.get('c')]).toEqual(['', '']);
  return { one, two, open, store };
}

test('sending in one tab leaves the draft of another for its next page', () => {
  const { one, two, open } = tabs();
  one.set('c', 'My address is');
  for (const text of ['O', 'OK', '']) two.set('c', text);
  expect([one.get('c'), two.get('c'), open().get('c')]).toEqual(['My address is', '', 'My address is']);
});

test('a text that was sent does not return when another tab sends', () => {
  const { one, two, store } = tabs();
  one.set('c', 'First');
  two.set('c', 'Second');
  one.set('c', '');
  two.set('c', '');
  expect(store.names('')).toEqual([]);
});

test('a draft that the next page continues and sends is gone', () => {
  const { one, open, store } = tabs();
  one.set('c', 'My address');
  const next = open();
  next.set('c', `${next.get('c')} is new`);
  next.set('c', '');
  expect(store.names('')).toEqual([]);
});

test('an erasure removes the drafts of all tabs', () => {
  const { one, two, store } = tabs();
  one.set('c', 'First');
  two.set('c', 'Second');
  two.erase('c');
  expect([two.get('c'), store.names('')]).toEqual(['', []]);
});

test('a page that has not shown a draft removes it, as when the start of the previous page is answered', () => {
  const { one, open, store } = tabs();
  one.set('form', '{"name":"Anna"}');
  open().set('form', '');
  expect(store.names('')).toEqual([]);
});

test.each([
  ['replaces', ['O', 'OK'], 'My address'],
  ['deletes', ['My addres', 'M', '', 'OK'], 'My address'],
  ['overwrites', ['M', 'Maybe'], 'My address'],
  ['continues', ['My address is new'], ''],
  ['does not change', [], ''],
])('a later tab %s the draft of an open one, and sends', (_, edits, left) => {
  const { one, open, store } = tabs();
  one.edit('c', 'My address');
  const set = store.set.bind(store);
  vi.spyOn(store, 'set').mockImplementation((key, value) => {
    one.changed(key, value);
    return set(key, value);
  });
  const later = open();
  for (const text of edits) later.edit('c', text);
  later.set('c', '');
  expect(open().get('c')).toBe(left);
});
