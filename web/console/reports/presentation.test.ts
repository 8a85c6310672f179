import { expect, test } from 'vitest';
import { ticksOf } from './axis';
import { cellText, columnsOf, csvLines, longestIn, namer } from './columns';
import { measured } from './CountedFacts';
import { PAGES } from './pages';
import { choiceOf, type Counted, METRICS, queryOf, type Report } from './report';
import { NAME, sorted, sortOf, toggled } from './sorting';

const choice = (search: string) => choiceOf(new URLSearchParams(search), 0, 'UTC');

test('the list has each report once', () => expect(Object.values(PAGES).flat().toSorted()).toEqual(METRICS.toSorted()));

test.each([
  [0, 'count', [0, 1]],
  [3, 'count', [0, 1, 2, 3]],
  [827, 'count', [0, 200, 400, 600, 800, 1000]],
  [0, 'share', [0, 0.2, 0.4, 0.6, 0.8, 1]],
  [1, 'share', [0, 0.2, 0.4, 0.6, 0.8, 1]],
  [0.07, 'share', [0, 0.02, 0.04, 0.06, 0.08]],
  [5, 'duration', [0, 1000]],
  [401_000, 'duration', [0, 120_000, 240_000, 360_000, 480_000]],
  [300_000_000, 'duration', [0, 86_400_000, 172_800_000, 259_200_000, 345_600_000]],
] as const)('an axis up to %d (%s) has round marks', (highest, unit, want) =>
  expect(ticksOf(highest, unit)).toEqual(want),
);

test('a table sorts in both directions, with missing values last', () => {
  const usual = { column: NAME, descending: false };
  const order = (text: string) => sorted([2, undefined, 10, 0], sortOf(text, ['share'], usual), (n) => n);
  expect([order('share'), order('-share')]).toEqual([
    [0, 2, 10, undefined],
    [10, 2, 0, undefined],
  ]);
  expect(sortOf('-colour', ['share'], usual)).toBe(usual);
  expect([toggled(usual, 'share'), toggled(usual, NAME)]).toEqual(['-share', '-name']);
  expect(toggled(usual, 'share', ['share'])).toBe('share');
});

test('all durations of a table have the format of the longest', () => {
  const cells = (longest_ms: number) => {
    const before = { from: 0, count: 1, median_ms: 48_000 };
    const row = { from: 0, count: 9, median_ms: 60_000, mean_ms: 1_946_000, p90_ms: 999, longest_ms, before };
    const columns = columnsOf(choice('figure=waiting&by=queue'), 'duration', [row]);
    return columns.map((c) => cellText(c, row, longestIn(columns, [row])));
  };
  expect(cells(3_599_999)).toEqual(['1:00', '0:48', '+25%', '32:26', '0:00', '59:59', '9']);
  expect(cells(26_820_000)).toEqual(['0:01:00', '0:00:48', '+25%', '0:32:26', '0:00:00', '7:27:00', '9']);
});

test.each([
  [3_900_000, 3_900_000, '1:05:00, '],
  [65_000, 3_900_000, '0:01:05, '],
  [65_000, 65_000, '1:05, '],
])('a conversation of %d ms in a list of up to %d ms is written as in the tables', (took_ms, longest, want) =>
  expect(measured({ took_ms } as Counted, false, longest)).toBe(want),
);

test('the months of an axis have their year', () =>
  expect(
    namer({ metric: 'volume', by: 'month' }, 'UTC', undefined, 'label')({ from: Date.UTC(2017, 4), count: 0 }),
  ).toBe('May 2017'));

test('a period of ten years is shown by month', () =>
  expect(choice('figure=volume&period=days&first=2017-01-01&last=2026-12-31').by).toBe('month'));

test('the inbox filters and groups every report of conversations', () => {
  const asked = (figure: string) => queryOf(choice(`figure=${figure}&inbox=inb_1&by=inbox`), 'UTC');
  expect(asked('volume')).toMatchObject({ inbox: 'inb_1', by: 'inbox' });
  for (const figure of ['deflected', 'occupancy', 'states']) expect(JSON.stringify(asked(figure))).not.toContain('inb');
});

test('the file of the service level has the goal and the threshold of each queue', () => {
  const report = {
    definition: { unit: 'share', zone: 'UTC' },
    rows: [{ from: 0, key: 'q', name: 'Sales', count: 2, of: 3, goal: 90, within_ms: 20_000 }],
  } as Report;
  expect(csvLines(report, choice('figure=service_level&by=queue'))).toEqual([
    ['Queue', 'Share', 'Within threshold', 'Late or abandoned', 'Total', 'Goal', 'Threshold (s)'],
    ['Sales', 0.6667, 2, 1, 3, 0.9, 20],
  ]);
});
