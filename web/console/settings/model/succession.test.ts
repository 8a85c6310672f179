import { expect, test } from 'vitest';
import type { Config } from './config';
import { Edits } from './edits';
import { Succession } from './succession';

const member = (id: string, ...queues: string[]) => ({ id, name: id, queues: queues.map((queue) => ({ queue })) });
const config = {
  queues: ['sales', 'billing', 'repairs'].map((id) => ({ id, name: id })),
  inboxes: [{ id: 'shop', queue: 'sales', topics: [{ name: 'Invoices', queue: 'billing' }] }],
  agents: [member('ana', 'billing'), member('bo', 'sales'), member('cy', 'repairs'), member('di', 'repairs')],
} as unknown as Config;
const leave = (...agents: string[]) =>
  agents.reduce((edits, id) => edits.set(config, `agent ${id}`, 'queues', []), new Edits());
const goesTo = (edits: Edits, agent: string, queue: string, topic?: string) =>
  new Succession(config, edits, 'boss', agent).destination(agent, { queue, inbox: 'shop', topic })?.id;

test('the last member keeps a conversation that no other queue would serve', () => {
  expect(goesTo(leave('ana'), 'ana', 'billing', 'Invoices')).toBeUndefined();
});

test('a conversation follows the overflow, else the fallback, else its inbox', () => {
  const fallback = leave('ana').set(config, 'queue billing', 'fallback', 'repairs');
  const overflow = (step: object) => fallback.set(config, 'queue billing', 'overflow', [{ queue: 'sales', ...step }]);
  expect(goesTo(leave('ana'), 'ana', 'billing')).toBe('sales');
  expect(goesTo(fallback, 'ana', 'billing')).toBe('repairs');
  expect(goesTo(overflow({ when: 'unstaffed' }), 'ana', 'billing')).toBe('sales');
  expect(goesTo(overflow({ when: 'unstaffed', after_ms: 60_000 }), 'ana', 'billing')).toBe('repairs');
});

test('a member of the fallback queue keeps the conversation', () => {
  const edits = new Edits()
    .set(config, 'agent ana', 'queues', [{ queue: 'repairs' }])
    .set(config, 'queue billing', 'fallback', 'repairs');
  expect(goesTo(edits, 'ana', 'billing')).toBeUndefined();
});

test('of two members who leave, the one who is written first gives conversations back', () => {
  const edits = leave('cy', 'di');
  expect([goesTo(edits, 'cy', 'repairs'), goesTo(edits, 'di', 'repairs')]).toEqual(['repairs', 'sales']);
});
