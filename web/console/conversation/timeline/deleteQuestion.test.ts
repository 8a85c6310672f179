import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { deleteQuestion } from './deleteQuestion';

/** Returns the events of e-mails from seq 1 on. Each is given by its kind and its state. */
const mails = (...all: string[]) =>
  all.map((one, i) => {
    const [kind, state] = one.split(' ');
    return { ev: 'mail', seq: i + 1, body: { kind, state } } as Event;
  });

test.each([
  ['is not mailed yet', 0, mails(), 'deleteMessageAsk'],
  ['is on its way', 0, mails('unread requested'), 'deleteMailedAsk'],
  ['has left', 0, mails('unread requested', 'unread delayed', 'unread sent'), 'deleteMailedAsk'],
  ['is in a transcript', 0, mails('transcript requested', 'transcript sent'), 'deleteMailedAsk'],
  ['was refused by the mail server', 0, mails('unread requested', 'unread failed'), 'deleteMessageAsk'],
  ['was read in the chat first', 0, mails('unread requested', 'unread needless'), 'deleteMessageAsk'],
  ['was written while an earlier e-mail left', 1, mails('unread requested', 'unread sent'), 'deleteMessageAsk'],
  ['is followed by a request for a rating', 0, mails('rating requested', 'rating sent'), 'deleteMessageAsk'],
])('the question about a reply that %s', (_, seq, events, want) => {
  expect(deleteQuestion({ seq, side: 'out' }, events)).toBe(want);
});

test('the sender of an e-mail and a third party keep their e-mails, and a note is in none', () => {
  const sent = mails('unread requested', 'unread sent');
  expect(deleteQuestion({ seq: 0, side: 'in', via: 'email' }, [])).toBe('deleteMailedAsk');
  expect(deleteQuestion({ seq: 0, side: 'in' }, sent)).toBe('deleteMessageAsk');
  expect(deleteQuestion({ seq: 0, side: 'note', thread: { id: 1, subject: 'Parcel' } }, [])).toBe('deleteSideMailAsk');
  expect(deleteQuestion({ seq: 0, side: 'note' }, sent)).toBe('deleteMessageAsk');
});
