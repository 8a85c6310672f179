import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { deleteQuestion } from './deleteQuestion';

const reply = (seq: number) => ({ ev: 'message', seq, body: { public_seq: seq } }) as Event;

/** Returns two replies, and the events of e-mails with the second. Each is given by its kind and its state. */
const mails = (...all: string[]) => [
  reply(1),
  reply(2),
  ...all.map((one, i) => {
    const [kind, state] = one.split(' ');
    return { ev: 'mail', seq: i + 3, body: { kind, state, after: 1, upto: 2 } } as Event;
  }),
];
const bounce = { ev: 'reply_failed', seq: 5, body: { after: 1, upto: 2 } } as Event;

test.each([
  ['is not mailed yet', 2, mails(), 'deleteMessageAsk'],
  ['is on its way', 2, mails('unread requested'), 'deleteMailedAsk'],
  ['has left', 2, mails('unread requested', 'unread delayed', 'unread sent'), 'deleteMailedAsk'],
  ['is in a transcript', 2, mails('transcript requested', 'transcript sent'), 'deleteMailedAsk'],
  ['was refused by the mail server', 2, mails('unread requested', 'unread failed'), 'deleteMessageAsk'],
  ['was read in the chat first', 2, mails('unread requested', 'unread needless'), 'deleteMessageAsk'],
  ['was written while an earlier e-mail left', 3, mails('unread requested', 'unread sent'), 'deleteMessageAsk'],
  ['is older than those in the e-mail', 1, mails('unread requested', 'unread sent'), 'deleteMessageAsk'],
  ['has bounced', 2, [...mails('unread requested', 'unread sent'), bounce], 'deleteMessageAsk'],
  ['is followed by a request for a rating', 2, mails('rating requested', 'rating sent'), 'deleteMessageAsk'],
])('the question about a reply that %s', (_, seq, events, want) => {
  expect(deleteQuestion({ seq, side: 'out' }, events)).toBe(want);
});

test('the sender of an e-mail and a third party keep their e-mails, and a note is in none', () => {
  const sent = mails('unread requested', 'unread sent');
  expect(deleteQuestion({ seq: 0, side: 'in', via: 'email' }, [])).toBe('deleteMailedAsk');
  expect(deleteQuestion({ seq: 2, side: 'in' }, sent)).toBe('deleteMessageAsk');
  expect(deleteQuestion({ seq: 0, side: 'note', thread: { id: 1, subject: 'Parcel' } }, [])).toBe('deleteSideMailAsk');
  expect(deleteQuestion({ seq: 0, side: 'note' }, sent)).toBe('deleteMessageAsk');
});
