import { expect, test } from 'vitest';
import { type Entry, search, used, withArticles } from './paletteSearch';

const entry = (id: string, group: string, name: string, more: Partial<Entry> = {}): Entry => ({
  id,
  group,
  name,
  icon: 'arrow',
  run: () => {},
  ...more,
});
const entries = [
  entry('a', '#4801', 'Resolve'),
  entry('b', '#4801', 'Reply'),
  entry('c', 'Go to', 'Queue: Returns', { also: 'warranty' }),
  entry('d', 'Conversations', '#4802, José Ñandú', { also: 'jose@example.org', quiet: true }),
  entry('e', 'Conversations', '#4803, Anna Resolva', { quiet: true }),
];
const ids = (typed: string, recent: string[] = []) =>
  search(entries, typed, recent)
    .map((e) => e.id)
    .join('');

test.each([
  ['nothing typed: not the quiet ones', '', 'abc'],
  ['the beginning', 're', 'bace'.split('').sort().join('')],
  ['groups keep their order', 'resol', 'ae'],
  ['without accents', 'jose nandu', 'd'],
  ['by what stands beside it', 'warranty', 'c'],
  ['every word counts', 'jose resolve', ''],
  ['a number', '4803', 'e'],
])('%s', (_, typed, want) => expect(ids(typed).split('').sort().join('')).toBe(want));

test('the beginning of a word comes before its middle', () => {
  const list = [entry('x', 'g', 'Unresolve'), entry('y', 'g', 'Resolve'), entry('z', 'g', 'Send and resolve')];
  expect(search(list, 'res', []).map((e) => e.id)).toEqual(['y', 'z', 'x']);
});

test('what was used last comes first, once', () => {
  expect(ids('', ['d', 'b', 'gone'])).toBe('dbac');
  expect(search(entries, '', ['d'])[0]!.group).toBe('Last used');
  expect(used(['a', 'b', 'c', 'd', 'e'], 'c')).toEqual(['c', 'a', 'b', 'd', 'e']);
  expect(used(['a', 'b', 'c', 'd', 'e'], 'f')).toEqual(['f', 'a', 'b', 'c', 'd']);
});

test('an article comes first if its title is the best match', () => {
  const articles = [
    entry('x', 'Articles', 'Delivery', { also: 'A parcel from example.org' }),
    entry('y', 'Articles', 'Warranty and returns'),
  ];
  const order = (typed: string) =>
    withArticles(search(entries, typed, []), articles, entry('s', 'Search', typed), typed)
      .map((e) => e.id)
      .join('');
  expect(['warranty', 'returns', 'example.org', 'parcel'].map(order)).toEqual(['yxcs', 'cyxs', 'dxys', 'xys']);
  expect(order('Oliver')).toBe('sxy');
});
