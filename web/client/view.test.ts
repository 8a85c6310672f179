import { expect, test } from 'vitest';
import { event, row } from './fake';
import { lineText, take } from './view';

const marta = { id: 'agt_1', name: 'Marta' };

test('an event assigns the fields that its set names, and removes those that are null', () => {
  const owned = row({ seq: 4, status: 'open', owner: marta, unanswered_since: 5 });
  const next = take(owned, event('queued', 5, {}, { set: { status: 'new', owner: null, queued_at: 9 } }));
  expect(next).toEqual(row({ seq: 5, status: 'new', unanswered_since: 5, queued_at: 9 }));
  expect('owner' in next).toBe(false);
});

test('an event counts once', () => {
  const r = row({ seq: 5 });
  expect(take(r, event('closed', 5, {}, { set: { status: 'closed' } }))).toBe(r);
});

test('an event from the log changes only seq', () => {
  expect(take(row({ seq: 4 }), event('assigned', 5, { agent: marta }))).toEqual(row({ seq: 5 }));
});

test('a message of files alone is shown by their name or number', () => {
  const file = { hash: 'x', name: 'box.png', size: 1, type: 'image/png' };
  expect([lineText('', [file]), lineText('', [file, file]), lineText('Look', [file])]).toEqual([
    'box.png',
    '2 files',
    'Look',
  ]);
});
