import { expect, test } from 'vitest';
import {
  begins,
  behind,
  choiceOf,
  heightOf,
  newestFirst,
  openedOf,
  periodOf,
  queryOf,
  rowId,
  todayOf,
  wholeOf,
} from './report';

const iso = (at: number) => new Date(at).toISOString();
const at = Date.parse('2026-12-20T23:30:00Z');
const choice = (search: string, zone = 'UTC') => choiceOf(new URLSearchParams(search), at, zone);

test('a day begins at midnight of the centre, also where the clocks skip it', () => {
  expect(iso(begins('2026-03-29', 'Europe/Berlin'))).toBe('2026-03-28T23:00:00.000Z');
  expect(iso(begins('2026-03-30', 'Europe/Berlin'))).toBe('2026-03-29T22:00:00.000Z');
  expect(iso(begins('2026-04-24', 'Africa/Cairo'))).toBe('2026-04-23T22:00:00.000Z');
});

test('today is the day of the centre', () => {
  expect(['Europe/Berlin', 'America/Los_Angeles'].map((zone) => iso(todayOf(at, zone)))).toEqual([
    '2026-12-20T23:00:00.000Z',
    '2026-12-20T08:00:00.000Z',
  ]);
});

test('an address names the open list, whatever a group is called', () => {
  const query = { metric: 'waiting' as const, since: 0, until: 9 };
  const row = { from: 3, count: 1, key: 'total' };
  expect([
    rowId(query, row),
    rowId({ ...query, interval: 'day' }, row),
    rowId({ ...query, by: 'topic' }, row),
    rowId({ ...query, by: 'topic' }, { from: 3, count: 1 }),
  ]).toEqual(['total', '3', 'of.total', 'of.']);
  expect(['', 'pages=3', 'pages=-1', 'pages=x'].map((s) => openedOf(new URLSearchParams(s)).pages)).toEqual([
    1, 3, 1, 1,
  ]);
});

test('periods are those of the centre’s clocks', () => {
  expect(choice('period=today', 'Europe/Berlin')).toMatchObject({
    first: '2026-12-21',
    last: '2026-12-21',
    by: 'hour',
  });
  expect(choice('')).toMatchObject({ metric: 'overview', first: '2026-12-14', last: '2026-12-20', by: 'day' });
  expect(choice('by=queue').metric).toBe('volume');
  expect(choice('period=year')).toMatchObject({ first: '2026-01-01', last: '2026-12-20', by: 'month' });
  expect(choice('period=days&first=2026-01-02&last=2026-13-45')).toMatchObject({
    first: '2026-01-02',
    last: '2026-12-20',
  });
});

test.each([
  ['last_week', '2026-12-20T23:30Z', 'UTC', '2026-12-07', '2026-12-13'], // a Sunday
  ['last_week', '2026-12-20T23:30Z', 'Europe/Berlin', '2026-12-14', '2026-12-20'], // already Monday there
  ['last_week', '2027-01-01T12:00Z', 'UTC', '2026-12-21', '2026-12-27'],
  ['this_month', '2026-12-31T23:30Z', 'UTC', '2026-12-01', '2026-12-31'],
  ['this_month', '2026-12-31T23:30Z', 'Europe/Berlin', '2027-01-01', '2027-01-01'],
  ['last_month', '2027-01-31T12:00Z', 'UTC', '2026-12-01', '2026-12-31'],
  ['last_month', '2028-03-31T12:00Z', 'UTC', '2028-02-01', '2028-02-29'],
])('%s at %s in %s is from %s to %s', (period, now, zone, first, last) =>
  expect(periodOf(new URLSearchParams({ period }), Date.parse(now), zone)).toEqual({ period, first, last }),
);

test('what no agent has is not grouped by agent', () =>
  expect(choice('figure=volume&by=agent&agent=a')).toMatchObject({ by: 'day', agent: '' }));

test('solved questions have only a time and a queue', () => {
  expect(choice('figure=deflected&by=topic&agent=a')).toMatchObject({ by: 'day', agent: '' });
  expect(choice('figure=deflected&by=queue').by).toBe('queue');
});

test('only the service level has a limit', () => {
  expect(
    ['figure=service_level&within=20', 'figure=service_level&within=x', 'figure=waiting&within=20'].map(
      (s) => queryOf(choice(s), 'UTC').within_ms,
    ),
  ).toEqual([20_000, undefined, undefined]);
});

test('the query covers the whole last day', () => {
  expect(queryOf(choice('figure=waiting&period=yesterday&by=hours&queue=q'), 'UTC')).toEqual({
    metric: 'waiting',
    by: 'hour',
    queue: 'q',
    since: Date.parse('2026-12-19'),
    until: Date.parse('2026-12-20'),
  });
});

test('a share of nothing has no height', () =>
  expect([
    heightOf({ from: 0, count: 0, of: 0 }, 'share'),
    heightOf({ from: 0, count: 1, of: 4 }, 'share'),
    heightOf({ from: 0, count: 0 }, 'duration'),
  ]).toEqual([undefined, 0.25, undefined]));

test('a table by time begins with the present, and ends where something happened first', () => {
  const rows = [0, 0, 2, 0, 0].map((count, from) => ({ from, count }));
  expect(newestFirst(rows)).toEqual([4, 3, 2]);
  expect(
    newestFirst([
      { from: 0, count: 0 },
      { from: 1, count: 0, of: 1 },
    ]),
  ).toEqual([1]);
  expect(
    newestFirst([
      { from: 0, count: 0 },
      { from: 1, count: 0, incomplete: true },
    ]),
  ).toEqual([1]);
});

test('behind a row are the conversations of its interval or group', () => {
  const query = { metric: 'waiting' as const, since: 0, until: 9 };
  expect(behind({ ...query, interval: 'day' }, { from: 3, count: 1 }, { from: 6, count: 0 })).toEqual({
    metric: 'waiting',
    since: 3,
    until: 6,
    conversations: 50,
  });
  expect(behind({ ...query, interval: 'day' }, { from: 6, count: 1 }, undefined)).toMatchObject({ since: 6, until: 9 });
  expect(behind({ ...query, by: 'topic' }, { from: 0, count: 1 }, { from: 0, key: 'order', count: 1 })).toEqual({
    ...query,
    by: 'topic',
    key: '',
    conversations: 50,
  });
  expect(behind(wholeOf({ ...query, by: 'topic' }), { from: 0, count: 1 }, undefined)).toEqual({
    ...query,
    conversations: 50,
  });
});

test('the agent who was chosen for another figure does not hide the runs of rules', () => {
  expect(['handling', 'rule_runs'].map((figure) => choice(`figure=${figure}&agent=a`).agent)).toEqual(['a', '']);
});
