import { describe, expect, test } from 'vitest';
import { event, row } from './fake';
import { deriveConv, deriveRow } from './older';
import { take } from './view';
import type { Conv, Event, Row } from './wire';

const marta = { id: 'agt_1', name: 'Marta' };
const jonas = { id: 'agt_2', name: 'Jonas' };
const customer = { kind: 'customer', id: 'ctc_1', name: 'Anna' };
const agent = { kind: 'agent', ...marta };
const conv = {
  conv: 'cnv_1',
  number: 1,
  status: 'new',
  seq: 0,
  survey: false,
  started_at: 0,
  delivered: 0,
  seen: 0,
  unread: 0,
} satisfies Conv;

/** A row after events of an older gateway. */
const after = (start: Row, ...events: Event[]) => events.reduce((r, e) => take(r, e, deriveRow), start);
const never = () => expect.unreachable('the event says what changed');

describe('an event with set', () => {
  test('assigns the fields it names, and removes those that are null', () => {
    const owned = row({ seq: 4, status: 'open', owner: marta, unanswered_since: 5 });
    const next = take(
      owned,
      event('queued', 5, { queue: jonas }, { set: { status: 'new', owner: null, queued_at: 9 } }),
      never,
    );
    expect(next).toEqual({ ...row({ seq: 5, status: 'new', unanswered_since: 5, queued_at: 9 }) });
    expect('owner' in next).toBe(false);
  });

  test('counts once', () => {
    const r = row({ seq: 5 });
    expect(take(r, event('closed', 5, {}, { set: { status: 'closed' } }), never)).toBe(r);
  });
});

describe('without set a row follows its events', () => {
  test('from the queue to a colleague and back', () => {
    let r = after(
      row(),
      event('queued', 1, { queue: { id: 'que_1', name: 'Sales' } }),
      event('offered', 2, { offer: 'off_1', agent: marta, until: 9 }),
    );
    expect([r.route, r.offered_to, r.offer_until, r.queued_at]).toEqual(['offered', marta, 9, 1000]);
    r = after(r, event('offer_ended', 3, { offer: 'off_1', agent: marta, why: 'lapsed' }));
    expect([r.route, r.offer, r.offered_to]).toEqual(['queued', undefined, undefined]);
    r = after(r, event('assigned', 4, { agent: jonas, how: 'accepted' }));
    expect([r.status, r.route, r.owner]).toEqual(['open', 'assigned', jonas]);
    r = after(r, event('unassigned', 5, {}));
    expect([r.status, r.owner]).toEqual(['new', undefined]);
  });

  test('an event counts once, and an unknown kind only moves seq', () => {
    const r = after(row(), event('message', 1, { from: customer, text: 'Hi' }));
    expect(after(r, event('message', 1, { from: agent, text: 'late copy' }))).toBe(r);
    const next = after(r, event('other', 2));
    expect([next.seq, next.last]).toEqual([2, r.last]);
  });

  test('the end of an older offer does not end the newer one', () => {
    const r = after(
      row(),
      event('offered', 1, { offer: 'off_2', agent: marta, until: 9 }),
      event('offer_ended', 2, { offer: 'off_1', agent: jonas, why: 'lapsed' }),
    );
    expect(r.offer).toBe('off_2');
  });

  test('unanswered since the first customer line; a note is no answer', () => {
    let r = after(
      row(),
      event('message', 1, { from: customer, text: 'one' }),
      event('message', 2, { from: customer, text: 'two' }),
    );
    expect(r.unanswered_since).toBe(1000);
    r = after(r, event('message', 3, { from: agent, text: 'psst', note: true }));
    expect([r.unanswered_since, r.last?.note]).toEqual([1000, true]);
    r = after(r, event('message', 4, { from: agent, text: 'Hello' }));
    expect(r.unanswered_since).toBeUndefined();
  });

  test('resolved, rated, reopened by the customer, closed', () => {
    let r = after(
      row({ owner: marta, status: 'open', route: 'assigned', unanswered_since: 1 }),
      event('resolved', 1, { by: 'agent' }),
      event('rated', 2, { score: 'bad', comment: 'no' }),
    );
    expect([r.status, r.ended_at, r.score, r.unanswered_since, r.owner]).toEqual([
      'resolved',
      1000,
      'bad',
      undefined,
      marta,
    ]);
    r = after(r, event('reopened', 3, { by_customer: true }));
    expect([r.status, r.ended_at, r.owner]).toEqual(['new', undefined, undefined]);
    r = after(r, event('closed', 4, { reason: 'timer' }));
    expect([r.status, r.close_reason]).toEqual(['closed', 'timer']);
  });

  test('a line of files alone is shown by its name', () => {
    const file = { hash: 'x', name: 'box.png', size: 1, type: 'image/png' };
    expect(after(row(), event('message', 1, { from: customer, text: '', files: [file] })).last?.text).toBe('box.png');
  });

  test('a resolved one that a supervisor assigns stays resolved (T29)', () => {
    const assigned = event('assigned', 2, { agent: jonas, how: 'by_hand', by: marta });
    expect(after(row({ status: 'resolved', route: 'idle' }), assigned)).toMatchObject({
      status: 'resolved',
      route: 'idle',
      seq: 2,
    });
    expect(take<Conv>({ ...conv, status: 'resolved' }, assigned, deriveConv)).toMatchObject({
      status: 'resolved',
      seq: 2,
    });
  });

  test('one whose customer writes while the owner is on a break is new (T15)', () => {
    const events = [
      event('message', 1, { from: customer, text: 'Again' }),
      event('reopened', 2, { by_customer: true }),
      event('return_waits', 3, { until: 9 }),
    ];
    expect(after(row({ status: 'resolved', owner: marta }), ...events)).toMatchObject({
      status: 'new',
      owner: undefined,
      unanswered_since: 1000,
    });
    expect(
      events.reduce<Conv>((c, e) => take(c, e, deriveConv), { ...conv, status: 'resolved', agent: marta }),
    ).toMatchObject({ status: 'new', agent: undefined });
  });
});
