import { Refusal } from '@parley/client';
import { expect, test } from 'vitest';
import { loadNamespace } from '../i18n';
import { tableOf } from './conversationTables';
import { csv } from './csv';
import { grouped } from './exportPages';

test.each([
  { metric: 'waiting', unit: 'duration', head: ['Duration (s)'], want: [0] },
  { metric: 'volume', unit: 'count', head: ['Duration (s)'], want: [''] },
  { metric: 'service_level', missed: true, unit: 'share', head: ['Duration (s)', 'Abandoned'], want: [0, 1] },
])('a conversation without a wait in the report of $metric', async ({ metric, missed, unit, head, want }) => {
  await loadNamespace('files');
  const conversations = [{ conv: 'c', number: 1, name: 'Anna', at: 1, abandoned: missed }];
  const live = { store: { state: {} }, connection: { call: async () => ({ definition: { unit }, conversations }) } };
  const table = tableOf({ report: { metric, missed } as never, total: 1 }, live as never, 'UTC');
  const { rows } = await table.load(undefined);
  expect([table.head.slice(3), rows[0]!.cells.slice(3)]).toEqual([head, want]);
});

test.each([
  { names: ['Outlet', 'Shop'], head: 'Inbox', want: ['2,Outlet', '3,Shop', '1,Shop'] },
  { names: ['Shop'], head: 'SLA breached', want: ['3,1', '2,0', '1,0'] },
])('a list that is grouped by inbox, with the inboxes $names', async ({ names, head, want }) => {
  await Promise.all([loadNamespace('files'), loadNamespace('lists')]);
  const rows = [
    { number: 3, inbox: 'Shop', breached: true },
    { number: 2, inbox: 'Outlet' },
    { number: 1, inbox: 'Shop' },
  ].map((row) => ({ ...row, status: 'open', queue: { name: 'Sales' } }));
  const state = { properties: { labels: [], inboxes: names.map((name) => ({ id: name, name })) } };
  const live = { store: { state }, countLimit: () => ({}), connection: { call: async () => ({ rows }) } };
  const table = tableOf({ list: { column: 'inbox' } }, live as never, 'UTC');
  const cells = (await table.load(undefined)).rows.map((row) => row.cells);
  const last = table.head.indexOf('Wait time (s)') - 1;
  expect(table.head[last]).toBe(head);
  expect(grouped(cells, table.groupBy).map((row) => `${row[0]},${row[last]}`)).toEqual(want);
});

test('the conversations behind a metric have their inbox in a centre with several', async () => {
  await loadNamespace('files');
  const state = { properties: { inboxes: ['Outlet', 'Shop'].map((name) => ({ id: name, name })) } };
  const answer = { definition: { unit: 'count' }, conversations: [{ conv: 'c', number: 1, at: 1, inbox: 'Shop' }] };
  const live = { store: { state }, connection: { call: async () => answer } };
  const table = tableOf({ report: { metric: 'volume' } as never, total: 1 }, live as never, 'UTC');
  expect([table.head.at(-1), (await table.load(undefined)).rows[0]!.cells.at(-1)]).toEqual(['Inbox', 'Shop']);
});

async function exported(call: (command: string, body: { details?: boolean }) => Promise<object>): Promise<string[]> {
  await Promise.all([loadNamespace('files'), loadNamespace('lists')]);
  const attributes = [
    { key: 'reason', name: '=Reason', subject: 'conversation' },
    { key: 'gift', name: 'Gift', subject: 'conversation', archived: true },
    { key: 'constructor', name: 'Size', subject: 'conversation' },
    { key: 'plan', name: 'Plan', subject: 'contact' },
  ];
  const state = { properties: { labels: [], inboxes: [], attributes } };
  const table = tableOf(
    { list: {} },
    { store: { state }, countLimit: () => ({}), connection: { call } } as never,
    'UTC',
  );
  const { rows } = await table.load(undefined);
  const lines = [table.head, ...rows.map((row) => row.cells)].map((cells) => cells.slice(17));
  return csv(lines, { separator: ',', decimal: '.' }).trimEnd().split('\r\n');
}

const open = { status: 'open', queue: { name: 'Sales' } };

test('a list has the durations, the topic and the attributes of its conversations', async () => {
  const rows = [
    { waiting_ms: 0, first_response_ms: 7_900, handling_ms: 60_000, topic: 'Billing', attributes: { reason: '=1+1' } },
    {
      abandoned_ms: 3_000,
      attributes: { gift: false, constructor: -1.5 },
      ticket_reply_ms: 9_000,
      ticket_reply_business_ms: 0,
    },
  ].map((details, i) => ({ ...open, details, merged_into_number: i === 1 ? 7 : undefined }));
  expect(await exported(async () => ({ rows }))).toEqual([
    "SLA breached,Wait time (s),Abandoned after (s),First reply (s),Handle time (s),Topic,'=Reason,Gift,Size,Merged into," +
      'Ticket first reply (s),"Ticket first reply, business hours (s)"',
    "0,0,,7,60,Billing,'=1+1,,,,,",
    '0,,3,,,,,0,-1.5,7,9,0',
  ]);
});

test.each(['cluster_version', 'unknown_field'])('during an upgrade the file lacks these columns: %s', async (code) => {
  const lines = await exported(async (_, { details }) => {
    if (details) throw new Refusal({ code, message: '' } as never);
    return { rows: [open] };
  });
  expect(lines).toEqual(['SLA breached', '0']);
});
