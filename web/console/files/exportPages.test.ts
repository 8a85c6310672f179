import { expect, test } from 'vitest';
import { MOST_ROWS, type Page, readPages } from './exportPages';

const page = (keys: string, next?: string, more: Partial<Page> = {}): Page => ({
  rows: keys.split('').map((key) => ({ key, cells: [key] })),
  total: 3,
  next,
  partial: false,
  ...more,
});

function read(pages: Page[], stopAt = 0) {
  const stop = new AbortController();
  const seen: number[] = [];
  const progress = (done: number) => (seen.push(done), done === stopAt && stop.abort());
  return readPages((after) => Promise.resolve(pages[Number(after ?? 0)]!), progress, stop.signal).then((got) => ({
    got,
    seen,
  }));
}

test('all pages are read, with progress, and a row that has moved is saved once', async () => {
  expect(await read([page('ab', '1'), page('bc')])).toEqual({ got: [['a'], ['b'], ['c']], seen: [2, 3] });
});

test('there is no file of a list that is incomplete, too long or stopped', async () => {
  expect((await read([page('ab', '1'), page('c', undefined, { partial: true })])).got).toBe('partial');
  expect(await read([page('ab', '1', { total: MOST_ROWS + 1 })])).toEqual({ got: 'tooLong', seen: [] });
  expect((await read([page('ab', '1'), page('c')], 2)).got).toBe('stopped');
});
