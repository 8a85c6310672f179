import { expect, test } from 'vitest';
import { changeTo, referenceFaults } from '../rules/restore';
import type { Rule } from '../rules/rule';
import type { Entry } from '../settings/model/audit';
import type { Config } from '../settings/model/config';
import { restoredFields, versionAt } from './versions';

const id = (prefix: string, n: number) => `${prefix}_${String(n).padStart(32, '0')}`;
const [support, old, shop, ana] = [id('que', 1), id('que', 2), id('inb', 3), id('agt', 4)];
const config = {
  queues: [
    { id: support, name: 'Support', offer_ms: 45_000, hours: { week: { mon: ['09:00-17:00'] } } },
    { id: old, name: 'Christmas', archived: true },
  ],
  inboxes: [{ id: shop, name: 'Shop', queue: support }],
  agents: [{ id: ana, name: 'Ana', deactivated: true }],
  labels: [],
  attributes: [{ key: 'order', name: 'Order number', archived: true }],
} as unknown as Config;

test('a version also clears what was set after it', () => {
  const fields = restoredFields(config, `queue ${support}`, { id: support, name: 'Support', priority: 7 });
  expect(Object.fromEntries(fields.map((f) => [f.name, f.value]))).toStrictEqual({
    priority: 7,
    offer_ms: undefined,
    hours: {},
  });
});

test.each([
  ['queue', old, /“Christmas” is archived/],
  ['topics', [{ name: 'Gifts', queue: old }], /“Christmas” is archived/],
  ['bot', id('bot', 9), /deleted/],
  ['proactive_agent', ana, /Ana is deactivated/],
  ['form', ['name', 'order'], /“Order number” is archived/],
])('%s of a version keeps what is gone, and gets a fault', (name, value, fault) => {
  const version = { ...config.inboxes[0], [name]: value };
  expect(restoredFields(config, `inbox ${shop}`, version)).toEqual([
    { name, value, fault: expect.stringMatching(fault) },
  ]);
});

test('a version names the secrets that were changed since, and the present one cannot be restored', () => {
  const entry = (kind: string, version: object | undefined, field: string, secret = false) =>
    ({ at: 1, object: { kind }, version, changes: [{ field, secret }] }) as unknown as Entry;
  const entries = [
    entry('mail', undefined, 'smtp.password', true),
    entry('inbox', { name: 'B' }, 'name'),
    entry('inbox', { name: 'A' }, 'name'),
  ];
  expect(entries.map((_, i) => versionAt(entries, i))).toEqual([
    undefined,
    undefined,
    { at: 1, value: { name: 'A' }, secrets: ['smtp.password'] },
  ]);
});

test('a version of a rule keeps the place of the rule, and has faults at its conditions and actions', () => {
  const now: Rule = { id: 'r', order: 5, name: 'New', on: 'status', after_ms: 1_000, actions: [] };
  const version: Rule = {
    id: 'r',
    order: 1,
    name: 'Old',
    on: 'started',
    any: [{ field: 'attribute.order', op: 'present' }],
    actions: [
      { do: 'transfer', value: support },
      { do: 'transfer', value: old },
    ],
  };
  expect({ ...now, ...changeTo(now, version) }).toEqual({ ...version, order: 5 });
  expect(referenceFaults(config, version)).toEqual([
    { field: 'any', index: 0, text: expect.stringContaining('Order number') },
    { field: 'actions', index: 1, text: expect.stringContaining('Christmas') },
  ]);
});
