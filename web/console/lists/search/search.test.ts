import type { Hit, SearchOK } from '@parley/client';
import { describe, expect, test } from 'vitest';
import { atMatches, type Filter, Search, valuesFor, withFilter, withValue } from './search';

const hit = (conv: string) =>
  ({
    conv,
    number: 1,
    at: 1,
    snippet: '',
    contact: '',
    name: '',
    queue: { id: 'que_1', name: 'Sales' },
    status: 'open',
    kind: 'live',
  }) as Hit;

describe('pages of a search', () => {
  test('the next page follows the first, and a conversation that moved is listed once', async () => {
    const asked: object[] = [];
    const pages: SearchOK[] = [
      { hits: [hit('a'), hit('b')], total: 3, next: 'n1' },
      { hits: [hit('b'), hit('c')], total: 3 },
    ];
    const search = new Search((_, body) => (asked.push(body), Promise.resolve(pages.shift()!)), 'refund');
    await search.load();
    await search.more();
    expect(asked).toEqual([
      { query: 'refund', after: undefined },
      { query: 'refund', after: 'n1' },
    ]);
    expect(search.state().hits!.map((h) => h.conv)).toEqual(['a', 'b', 'c']);
    expect(search.state().next).toBeUndefined();
  });

  test('an error keeps what was found, and a success removes the error', async () => {
    const answers = [
      Promise.resolve({ hits: [hit('a')], total: 9, next: 'n1' }),
      Promise.reject(new Error('cut')),
      Promise.resolve({ hits: [hit('b')], total: 9 }),
    ];
    const search = new Search(() => answers.shift()!, 'refund');
    await search.load();
    await search.more();
    expect(search.state()).toMatchObject({ hits: [hit('a')], next: 'n1', error: new Error('cut') });
    await search.more();
    expect(search.state()).toEqual({ hits: [hit('a'), hit('b')], total: 9 });
  });

  test('an answer that a later one has overtaken is ignored', async () => {
    const waiting: ((page: SearchOK) => void)[] = [];
    const search = new Search(() => new Promise((resolve) => waiting.push(resolve)), 'refund');
    const both = [search.load(), search.load()];
    waiting[1]!({ hits: [hit('new')], total: 1 });
    waiting[0]!({ hits: [hit('old')], total: 1 });
    await Promise.all(both);
    expect(search.state().hits!.map((h) => h.conv)).toEqual(['new']);
  });
});

test('a snippet is cut at its matches, which are counted in code points', () => {
  expect(atMatches({ snippet: '😕 refund, Refund!', marks: [2, 8, 10, 16] })).toEqual([
    '😕 ',
    'refund',
    ', ',
    'Refund',
    '!',
  ]);
  expect(atMatches({ snippet: 'Sales' })).toEqual(['Sales']);
});

describe('filters', () => {
  const values: Record<Filter, string[]> = {
    from: ['Anna Berg', 'Jonas'],
    queue: ['Sales', 'Support DE'],
    label: [],
    status: ['open'],
    is: ['ticket', 'live'],
    before: [],
    after: [],
  };

  test.each([
    ['refund', null],
    ['from', null],
    ['queue:sales ', null],
    ['queue:', ['Sales', 'Support DE']],
    ['refund Queue:sup', ['Support DE']],
    ['queue:"support d', ['Support DE']],
    ['https://queue:sup', null],
    ['label:x', []],
  ])('%s', (query, want) => {
    expect(valuesFor(query, values)?.values ?? null).toEqual(want);
  });

  test('a value is put in quotes if it has spaces', () => {
    expect(withValue('refund queue:sup', 'Support DE')).toBe('refund queue:"Support DE" ');
    expect(withValue('refund queue:"sup', 'Sales')).toBe('refund queue:Sales ');
    expect(withFilter('refund ', 'from')).toBe('refund from:');
    expect(withFilter('', 'from')).toBe('from:');
  });
});
