import { expect, test } from 'vitest';
import { type Answer, type Ask, loadGroups, loadReport } from './load';

/** A server with groups in the order of their names. It refuses more than 10,000 rows, as the real one does. */
function server(keys: string[], served: (page: number) => { partial?: boolean } | void = () => {}) {
  let pages = 0;
  const ask: Ask = async ({ metrics, previous, limit = keys.length, offset = 0 }) => {
    if (limit * metrics.length * (previous ? 2 : 1) > 10_000) throw new Error('too many rows');
    const groups = keys.slice(offset, offset + limit).map((key) => ({ key, name: key }));
    const total = keys.length;
    const more = served(pages++);
    const reports = (count: number) =>
      metrics.map((metric) => ({
        ...more,
        definition: { metric, unit: 'count' },
        rows: groups.map((group) => ({ ...group, from: 0, count })),
      }));
    return { reports: reports(2), previous: previous && reports(1), groups, total } as Answer;
  };
  return { ask, pages: () => pages };
}

const agents = (n: number) => Array.from({ length: n }, (_, i) => `agent ${i}`);
const time = { since: 5, until: 9 };

test.each([
  [0, 1],
  [5000, 1],
  [5001, 2],
])('a report on %d agents has them all with their previous values, after %d requests', async (n, requests) => {
  const { ask, pages } = server(agents(n));
  const { rows } = await loadReport(ask, { metric: 'transfers', by: 'agent', ...time }, { since: 1, until: 5 });
  expect(rows.map((row) => [row.key, row.count, row.before?.count])).toEqual(agents(n).map((key) => [key, 2, 1]));
  expect(pages()).toBe(requests);
});

test('a group that a new one moves to the next page is kept once, and one partial page makes all partial', async () => {
  const keys = agents(6000);
  const { ask } = server(keys, (page) => (page === 0 ? void keys.unshift('Ada') : { partial: true }));
  const { groups, reports } = await loadGroups(ask, { metrics: ['handling', 'satisfaction'], by: 'agent', ...time });
  expect(groups!.map(({ key }) => key)).toEqual(agents(6000));
  expect(reports.map(({ rows, partial }) => [rows.length, partial])).toEqual([
    [6000, true],
    [6000, true],
  ]);
});
