import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import { tableOf } from './conversationTables';

test.each([
  { metric: 'waiting', unit: 'duration', head: ['Duration (s)'], want: [0] },
  { metric: 'volume', unit: 'count', head: ['Duration (s)'], want: [''] },
  { metric: 'service_level', missed: true, unit: 'share', head: ['Duration (s)', 'Abandoned'], want: [0, 1] },
])('a conversation without a wait in the report of $metric', async ({ metric, missed, unit, head, want }) => {
  await loadNamespace('files');
  const conversations = [{ conv: 'c', number: 1, name: 'Anna', at: 1, abandoned: missed }];
  const live = { connection: { call: async () => ({ definition: { unit }, conversations }) } };
  const table = tableOf({ report: { metric, missed } as never, total: 1 }, live as never, 'UTC');
  const { rows } = await table.load(undefined);
  expect([table.head.slice(3), rows[0]!.cells.slice(3)]).toEqual([head, want]);
});
