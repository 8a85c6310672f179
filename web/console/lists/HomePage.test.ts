import { expect, test } from 'vitest';
import { waits } from './HomePage';
import type { ListRow } from './listTypes';

const row = (conv: string, at: number, more: Partial<ListRow>): ListRow => ({
  conv,
  number: at,
  status: 'new',
  route: 'queued',
  contact: 'c',
  inbox: 'i',
  queue: { id: 'q', name: 'Support' },
  name: conv,
  started_at: at,
  active_at: at,
  queued_at: at,
  cursor: '',
  ...more,
});

test('tickets, customers who came back to this agent and unread mentions, the oldest first', () => {
  const me = { id: 'me', name: 'Me' };
  const rows = [
    row('ticket', 5, { kind: 'ticket', subject: 'Boots' }),
    row('answered', 1, { kind: 'ticket', status: 'open' }),
    row('back', 2, { kind: 'live', returns_to: me }),
    row('elsewhere', 3, { kind: 'ticket', queue: { id: 'theirs', name: 'Sales' } }),
    row('other', 3, { kind: 'live', returns_to: { id: 'other', name: 'Other' } }),
  ];
  const mention = { conv: 'noted', number: 4, by: { id: 'other', name: 'Other' }, at: 4, unread: true };
  expect(
    waits(
      rows,
      [mention, { ...mention, conv: 'read', unread: false }] as never,
      'me',
      [{ id: 'q' }, { id: 'theirs', read_only: true }] as never,
      new Map(),
      0,
    ).map((w) => w.conv),
  ).toEqual(['back', 'noted', 'ticket']);
});

test('what came during the absence is first, and what needs no answer only until the agent has looked at it', () => {
  const held = { kind: 'ticket', status: 'on_hold', owner: { id: 'me', name: 'Me' } } as const;
  const rows = [
    row('old', 1, { kind: 'ticket' }),
    row('second', 7, { kind: 'ticket' }),
    row('first', 6, { kind: 'ticket' }),
    row('held', 5, { ...held }),
    row('again', 2, { ...held, active_at: 9 }),
  ];
  expect(
    waits(
      rows,
      [],
      'me',
      null,
      new Map([
        ['held', 8],
        ['again', 8],
        ['second', 8],
      ]),
      4,
    ).map((w) => w.conv),
  ).toEqual(['first', 'second', 'old', 'again']);
});

test('a customer who waits for the end of the break stays after the agent has looked', () => {
  const back = { kind: 'live', returns_to: { id: 'me', name: 'Me' } } as const;
  const rows = [row('alone', 1, { ...back, route: 'idle' }), row('queued', 2, { ...back })];
  expect(
    waits(
      rows,
      [],
      'me',
      null,
      new Map([
        ['alone', 8],
        ['queued', 8],
      ]),
      0,
    ).map((w) => w.conv),
  ).toEqual(['alone']);
});
