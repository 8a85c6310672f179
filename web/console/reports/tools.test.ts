import { expect, test } from 'vitest';
import { csvLines, namer } from './columns';
import { choiceOf, queryOf } from './report';

const chosen = (address: string) => choiceOf(new URLSearchParams(address), Date.UTC(2027, 0, 2), 'UTC');

test('a report about tools begins by tool, and no other report has that grouping', () => {
  expect(queryOf(chosen('figure=tool_failures&agent=agt_1'), 'UTC')).toMatchObject({ by: 'tool' });
  expect(chosen('figure=tool_failures&agent=agt_1').agent).toBe('');
  expect(chosen('figure=volume&by=tool').by).toBe('day');
});

test('the file of failures has the calls of each tool', () => {
  const report = {
    definition: { metric: 'tool_failures', unit: 'share' as const, text: '', zone: 'UTC' },
    rows: [{ from: 0, key: 'refund', count: 1, of: 4 }],
  };
  expect(csvLines(report, chosen('figure=tool_failures'))).toEqual([
    ['Tool', 'Share', 'Failed or unknown', 'Calls'],
    ['refund', 0.25, 1, 4],
  ]);
});

test('a call that has failed is not named as a bot that has failed', () => {
  const nameOf = (address: string) => namer(chosen(address), 'UTC', undefined)({ from: 0, key: 'failed', count: 1 });
  expect(nameOf('figure=tool_calls&by=reason')).toBe('Failed');
  expect(nameOf('figure=bot_handovers&by=reason')).toBe('The bot failed');
});
