import { type EventOf, Refusal, type Row } from '@parley/client';
import { expect, test } from 'vitest';
import { transcript } from '../conversation/transcript';
import { loadNamespace } from '../i18n';
import { parseAddresses, readRecipients } from './addresses';
import { deliveryOf } from './delivery';
import { errorsOf, initialForm, NOTHING, readForm, withMessages } from './forwardForm';
import { forwardable } from './useMessages';
import { threadWithNews } from './threads';

await loadNamespace('side');

test.each([
  'a@x.example,b@y.example,',
  ' a@x.example  b@y.example',
  'a@x.example\r\n\tb@y.example',
  'Holm, Per <a@x.example>; Dr. Bo (Depot) <b@y.example>',
  '"Holm, Per; p@z.example" <a@x.example>, <b@y.example>',
  'a@x.example, Bo Lund <b@y.example>',
  'a@x.example Bo<b@y.example>',
  "\u202amailto:a@x.example\u202c; 'b@y.example'",
])('reads the recipients %j', (text) => {
  expect(parseAddresses(text)).toEqual({ addresses: ['a@x.example', 'b@y.example'], invalid: undefined });
});

test.each([
  'per',
  'a@x',
  'a@x,example',
  'a@@x.example',
  'Per <a@x.example',
  'a.x.example, Bo <b@y.example>',
  'Per; b@y.example',
])('does not drop a part of %j', (text) => expect(parseAddresses(text).invalid).toBeDefined());

test('recipients are checked against the customer and the allowed domains', () => {
  const rules = { email: 'anna@müller.example', forward_domains: ['Müller.example'] };
  const to = 'a@eu.xn--mller-kva.example';
  const { errors } = readRecipients({ to, cc: 'a@notmüller.example', bcc: 'Anna+x@müller.example' }, rules);
  expect(Object.keys(errors)).toEqual(['cc', 'bcc']);
  expect(readRecipients({ cc: 'k@z.example' }, rules, ['k@z.example']).errors).toEqual({});
  expect(readRecipients({ to, cc: to.toUpperCase() }, rules).recipients).toEqual({ to: [to], cc: [], bcc: [] });
});

const message = (seq: number, body: object) =>
  ({
    ev: 'message',
    seq,
    at: seq,
    body: { from: { kind: 'agent', name: 'Marta' }, text: `text ${seq}`, ...body },
  }) as EventOf<'message'>;
const file = (hash: string) => ({ hash, name: hash, type: 'image/png', size: 6 << 20 });
const events = [
  message(1, { files: [file('photo')] }),
  message(2, { note: true, files: [file('internal')] }),
  message(3, { note: true, side: { id: 1, subject: 'Parcel', messages: [1] }, people: { to: ['a@x.example'] } }),
];
const row = { conv: 'c', name: 'Anna', subject: 'Tent' } as Row;

test('notes and side messages are never selected for the agent, and are in no transcript', () => {
  const form = initialForm(row, { conv: 'c', quote: 2 }, events);
  expect(form).toMatchObject({ messages: [], files: [] });
  expect(withMessages(form, events)).toEqual({ messages: [1], files: [{ seq: 1, hash: 'photo' }] });
  expect(transcript('', row, events).match(/text \d/g)).toEqual(['text 1']);
});

test('the arrow selects an e-mail with its files, and not the next e-mail', () => {
  const mail = { via: 'email', from: { kind: 'customer' } };
  const ticket = [
    message(1, mail),
    message(2, { from: { kind: 'system' } }),
    message(3, { ...mail, text: '', files: [file('report')] }),
    message(4, { ...mail, files: [file('later')] }),
  ];
  const form = initialForm(row, { conv: 'c', quote: 1 }, ticket);
  expect(form).toMatchObject({ messages: [1], files: [{ seq: 3, hash: 'report' }] });
});

test('of the notes that a merge has relayed, only those of the customer are selected', () => {
  const relayed = { note: true, merged_from_conv: 'source', from: { kind: 'customer' } };
  const notes = [
    message(1, relayed),
    message(2, { ...relayed, side: { id: 1, incoming: true } }),
    message(3, { ...relayed, people: { from: 'bcc@x.example', in_copy: true } }),
    message(4, { ...relayed, doubt: 'forged' }),
    message(5, { ...relayed, from: { kind: 'agent' } }),
    message(6, { ...relayed, merged_from_conv: undefined }),
  ];
  expect(withMessages(NOTHING, notes).messages).toEqual([1]);
  const undo = { ev: 'unmerged', seq: 7, body: { conv: 'source' } } as EventOf<'unmerged'>;
  expect(withMessages(NOTHING, forwardable([...notes, undo])).messages).toEqual([]);
});

test('a failed e-mail is offered again as it was', () => {
  const form = initialForm(row, { conv: 'c', side: 1, again: 3 }, events);
  expect(form).toMatchObject({ to: 'a@x.example', text: 'text 3', messages: [1] });
});

test('what is selected in a merged conversation is sent, and offered again after a failure', () => {
  const merged = [{ conv: 'source', seq: 1 }];
  const failed = message(4, { note: true, side: { id: 1, merged_messages: merged } });
  const form = initialForm(row, { conv: 'c', again: 4 }, [failed]);
  expect(form.sources).toEqual({ source: { messages: [1], files: [] } });
  const sources = [{ conv: 'source', messages: [events[0]!], files: [file('label')] }];
  const { body } = readForm(form, row, [], [], { text: 100, files: 10 }, sources);
  expect(body).toMatchObject({ messages: [], merged_messages: merged, files: [{ hash: 'label' }] });
});

test('errors are at their fields', () => {
  const form = initialForm(row, { conv: 'c', quote: 1 }, events);
  const { errors } = readForm(form, row, events, [file('new')], { text: 100, files: 10 });
  expect(Object.keys(errors)).toEqual(['to', 'files']);
  const refusal = new Refusal({ code: 'x', message: 'No.', details: { field: 'bcc', address: 'a@x.example' } });
  expect(errorsOf(refusal)).toEqual({ bcc: 'a@x.example: No.' });
});

test('a refused recipient stays visible when the others get the e-mail', () => {
  const reports = [
    { kind: 'side', state: 'failed', to: 'b@y.example' },
    { kind: 'side', state: 'sent' },
  ] as const;
  expect(deliveryOf(reports)).toEqual({ state: 'failed', refused: ['b@y.example'] });
  expect(deliveryOf([]).state).toBe('sending');
});

test('an answer needs the agent until somebody writes', () => {
  const after = (last: object) => threadWithNews({ sides: [{ id: 1, state: 'answered', at: 5 }], last } as Row)?.id;
  expect(after({ at: 4, from: 'agent' })).toBe(1);
  expect(after({ at: 6, from: 'agent' })).toBeUndefined();
});
