import { expect, test } from 'vitest';
import type { Config } from './config';
import { Edits } from './edits';
import { isInert, overruled } from './overruled';

const config: Config = {
  version: 1,
  settings: { name: 'Nordlicht' },
  pools: [{ id: 'pol_1', name: 'All' }],
  labels: [],
  attributes: [],
  queues: [{ id: 'que_1', name: 'Support', pool: 'pol_1', greeting: 'Hello' }],
  inboxes: [{ id: 'inb_1', name: 'Shop', style: 'live', queue: 'que_1' }],
  agents: [{ id: 'agt_1', name: 'Marta', login: 'marta', role: 'supervisor', limit: 6, access: 'own_queues' }],
};

test('a setting says that another one takes its effect, as soon as the form has both', () => {
  const none = new Edits();
  const said = (edits: Edits, key: string, name: string) => overruled(config, edits, key, name);
  // The centre's default limit is 4.
  expect(said(none, 'agent agt_1', 'limit')).toBe('No effect above 4, the centre’s capacity.');
  expect(said(none.set(config, 'settings', 'limit', 6), 'agent agt_1', 'limit')).toBe('');
  expect(said(none.set(config, 'agent agt_1', 'limit', -1), 'agent agt_1', 'limit')).toBe('');
  expect(said(none, 'queue que_1', 'limit')).toBe('');
  expect(said(none.set(config, 'queue que_1', 'limit', 5), 'queue que_1', 'limit')).toBe(
    'No effect above 4, the centre’s capacity.',
  );

  expect(said(none, 'agent agt_1', 'access')).toBe('');
  expect(said(none.set(config, 'settings', 'open_conversations', true), 'agent agt_1', 'access')).not.toBe('');

  expect(said(none, 'queue que_1', 'offer_ms')).toBe('');
  expect(said(none.set(config, 'queue que_1', 'pull_only', true), 'queue que_1', 'offer_ms')).not.toBe('');
  expect(said(none.set(config, 'queue que_1', 'pull_only', true), 'queue que_1', 'greeting')).toBe('');

  const tickets = none.set(config, 'queue que_1', 'nobody', 'ticket');
  expect(said(none, 'queue que_1', 'nobody')).toBe('');
  expect(said(tickets, 'queue que_1', 'nobody')).toContain('Shop');
  expect(
    overruled(
      { ...config, mail: { inb_1: { smtp: { host: 'mail', from: 'a@b.example' } } } } as never,
      tickets,
      'queue que_1',
      'nobody',
    ),
  ).toBe('');

  expect(said(none, 'inbox inb_1', 'greeting')).toContain('Support');
  expect(said(none.set(config, 'queue que_1', 'greeting', ''), 'inbox inb_1', 'greeting')).toBe('');
  expect(said(none, 'inbox inb_1', 'proactive_pages')).not.toBe('');
  expect(said(none.set(config, 'inbox inb_1', 'proactive', 'Hi'), 'inbox inb_1', 'proactive_pages')).toBe('');
});

test('ratings by e-mail warn of a missing account and public URL, and their switch stays', () => {
  const on = new Edits().set(config, 'inbox inb_1', 'rating_by_email', true);
  const said = (more: object, edits = on) => overruled({ ...config, ...more }, edits, 'inbox inb_1', 'rating_by_email');
  const mail = { inb_1: { smtp: { host: 'mail', from: 'a@b.example' } } };
  expect(said({ no_public_url: true }, new Edits())).toBe('');
  expect(said({})).toContain('account');
  expect(said({ mail, no_public_url: true })).toContain('public_url');
  expect(said({ mail })).toBe('');
  expect(isInert(config, on, 'inbox inb_1', 'rating_by_email')).toBe(false);
});

test('the closing time of the inbox’s own conversation type is hidden unless it is the one that applies', () => {
  const hidden = (edits: Edits) => isInert(config, edits, 'inbox inb_1', 'close_live_ms');
  const own = new Edits().set(config, 'inbox inb_1', 'close_live_ms', 60_000);
  expect([new Edits(), own, own.set(config, 'inbox inb_1', 'close_after_ms', 1000)].map(hidden)).toEqual([
    true,
    false,
    true,
  ]);
});
