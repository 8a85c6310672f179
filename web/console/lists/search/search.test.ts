import type { Hit } from '@parley/client';
import { describe, expect, test } from 'vitest';
import { fakeSubscriptions } from '../../session/fakeSubscriptions';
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
  /** Returns a search that has loaded two pages of two hits. Each letter of `server.all` is a conversation. */
  async function loaded(all: string) {
    const server = { all, fails: false };
    const { subscriptions, push, open } = fakeSubscriptions(({ after }: { after?: string }) => {
      if (server.fails && after) throw new Error('refused');
      const rest = server.all.slice(after ? server.all.indexOf(after) + 1 : 0).split('');
      return { hits: rest.slice(0, 2).map(hit), total: server.all.length, next: rest[2] && rest[1] };
    });
    const search = new Search(subscriptions, 'refund');
    const close = search.watch(() => {});
    await push();
    search.more();
    const shown = async () => (await push(), search.state().hits!.reduce((text, h) => text + h.conv, ''));
    await push();
    return { server, search, shown, open, close };
  }

  test('a conversation that moved is listed once', async () => {
    expect(await (await loaded('abbc')).shown()).toBe('abc');
  });

  test('a removed conversation leaves any page, and the others keep their order', async () => {
    const { server, shown, open, close } = await loaded('abcdef');
    expect(await shown()).toBe('abcd');
    server.all = 'abdef';
    expect(await shown()).toBe('abde');
    server.all = 'edbf';
    expect(await shown()).toBe('bdef');
    expect(open().map((body) => body.after)).toEqual([undefined, 'd']);
    close();
    expect(open()).toEqual([]);
  });

  test('an error keeps the pages before it, and a success removes the error', async () => {
    const { server, search, shown } = await loaded('abc');
    server.fails = true;
    expect([await shown(), search.state().error]).toEqual(['ab', new Error('refused')]);
    server.fails = false;
    expect([await shown(), search.state().error]).toEqual(['abc', undefined]);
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
    inbox: [],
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
