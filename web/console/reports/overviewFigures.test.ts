import { expect, test } from 'vitest';
import type { Answer } from './load';
import { COLUMNS, groupsOf, heatDays, heatOf, metricsOf, tableColumns } from './overviewFigures';
import { choiceOf } from './report';

const at = Date.parse;

test('the heat map has the mean of each hour of the week, by the clocks of the centre', () => {
  const mondays = [
    { from: at('2026-01-04T23:00Z'), count: 1, of: 2 },
    { from: at('2026-01-11T23:00Z'), count: 5, of: 6 },
  ];
  expect(heatOf(mondays, 'count', 'Europe/Berlin')[0]!.slice(0, 2)).toEqual([3, undefined]);
  expect(heatOf(mondays, 'share', 'UTC')[6]![23]).toBe(0.75);
  expect(heatDays({ first: '2026-01-01', last: '2026-12-31' }).first).toBe('2026-11-27');
});

test('a table has the groups in the order of the server, each with a value for every column', () => {
  const answer = {
    groups: [{ key: 'b', name: 'Bo' }, { key: 'a', name: 'Ada' }, {}],
    reports: [
      { definition: { metric: 'handling' }, rows: [{ key: 'a', count: 2, median_ms: 9 }] },
      { definition: { metric: 'sla_attainment' }, rows: [{ count: 0, of: 1 }] },
      { definition: { metric: 'occupancy' }, rows: [{ key: 'b', count: 0, of: 5 }] },
    ],
  } as Answer;
  expect(groupsOf(COLUMNS.agent, answer)).toEqual([
    { key: 'b', name: 'Bo', values: [0, undefined, undefined, undefined, undefined, 0] },
    { key: 'a', name: 'Ada', values: [2, undefined, undefined, 9, undefined, undefined] },
    { key: '', name: '', values: [0, 0, undefined, undefined, undefined, undefined] },
  ]);
});

test('a request names each metric once, and none that its filters do not work with', () => {
  const metrics = (search: string) => metricsOf(tableColumns('agent', choiceOf(new URLSearchParams(search), 0, 'UTC')));
  const ofConversations = ['handling', 'sla_attainment', 'first_response', 'satisfaction'];
  expect(metrics('where=reason')).toEqual([...ofConversations, 'occupancy']);
  expect([metrics('where=reason:'), metrics('inbox=inb_1')]).toEqual([ofConversations, ofConversations]);
});
