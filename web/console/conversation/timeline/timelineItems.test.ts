import type { Event, Item } from '@parley/client';
import { describe, expect, test, vi } from 'vitest';
import type { ActivityItem } from './activity';
import { type Line, type Look, timeline, type TimelineItem } from './timelineItems';

const marta = { id: 'agt_1', name: 'Marta' };
const jonas = { id: 'agt_2', name: 'Jonas' };
const customer = { kind: 'customer' as const, id: 'ctc_1', name: 'Anna' };
const look: Look = { self: 'agt_1', name: 'Marta', row: undefined, divider: Infinity, outbox: [], notes: [] };
const NOON = new Date(2026, 10, 22, 12).getTime();

let seq = 0;
function event(ev: string, body: object = {}, at = NOON, by?: object): Event {
  return { ev, conv: 'c', seq: ++seq, at, body, by } as Event;
}
const says = (text: string, at = NOON) => event('message', { from: customer, text }, at);
const answers = (text: string, at = NOON, more = {}) =>
  event('message', { from: { kind: 'agent', ...marta }, text, ...more }, at);
const lines = (items: TimelineItem[]) => items.filter((i): i is Line => i.kind === 'line');
const text = (act: TimelineItem) => (act as ActivityItem).parts.map((p) => (typeof p === 'string' ? p : p.b)).join('');
const acts = (events: Event[]) =>
  timeline(events, look)
    .filter((i) => i.kind === 'act')
    .map(text);

test('an event that cannot be described leaves the others', () => {
  const logged = vi.spyOn(console, 'error').mockImplementation(() => {});
  const items = timeline([says('Before'), event('rule_acted', { rule: null }), says('After')], look);
  expect(lines(items).map((line) => line.text)).toEqual(['Before', 'After']);
  expect(items.filter((i) => i.kind === 'act').map(text)).toEqual(['This entry cannot be shown.']);
  expect(logged).toHaveBeenCalledOnce();
  logged.mockRestore();
});

test('the status with which a ticket is created for an agent has no line, and a later one has', () => {
  const hold = (at: number) => [
    event('status_set', { status: 'on_hold' }, at, marta),
    event('assigned', { agent: jonas, how: 'by_hand' }, at, marta),
  ];
  const row = { started_at: NOON } as Look['row'];
  const mentionsHold = (at: number) =>
    timeline(hold(at), { ...look, row }).some((i) => i.kind === 'act' && /On hold/.test(text(i)));
  expect([NOON, NOON + 1].map(mentionsHold)).toEqual([false, true]);
});

test('an imported reply is not pending in a channel, and one that has failed says so', () => {
  const imported = [answers('Lost', NOON, { failed: true }), answers('Arrived')].map((e) => ({ ...e, imported: true }));
  const row = { messaging: {} } as Look['row'];
  const shown = lines(timeline([...imported, says('Back'), answers('New')], { ...look, row }));
  expect(shown.map((line) => line.delivery?.status ?? line.state)).toEqual([
    'undeliverable',
    'stored',
    undefined,
    'pending',
  ]);
});

describe('the way through a queue is one line', () => {
  test('it has the present name of the queue', () => {
    const row = { queue: { id: 'q', name: 'Shop' } } as Look['row'];
    const items = timeline([event('queued', { queue: { id: 'q', name: 'Sales' } })], { ...look, row });
    expect(items.slice(-1).map(text)).toEqual(['Waiting in Shop.']);
  });

  test('two offers that the same agent missed are one sentence', () => {
    const missed = (agent: object) => event('offer_ended', { agent, why: 'lapsed' });
    const events = [
      event('queued', { queue: { id: 'q', name: 'Sales' } }),
      missed(marta),
      missed(jonas),
      missed(marta),
    ];
    expect(acts(events)).toEqual(['Waiting in Sales. You missed the offer. Jonas missed the offer.']);
  });

  test('lapsed at one, accepted by the reader', () => {
    const events = [
      event('queued', { queue: { id: 'q', name: 'Sales' } }),
      event('offered', { offer: 'o1', agent: jonas }),
      event('offer_ended', { offer: 'o1', agent: jonas, why: 'lapsed' }),
      event('queued', { queue: { id: 'q', name: 'Sales' } }),
      event('offered', { offer: 'o2', agent: marta }),
      event('assigned', { agent: marta, how: 'accepted' }, NOON + 38_000),
    ];
    expect(acts(events)).toEqual(['Waited 0:38. Jonas missed the offer. You accepted.']);
    expect(acts(events.slice(0, 5))).toEqual(['Waiting in Sales. Jonas missed the offer. Offered to you.']);
  });

  test.each([
    ['picked', { agent: marta, how: 'picked' }, 'You picked it.'],
    ['by hand', { agent: marta, how: 'by_hand', by: jonas }, 'Jonas assigned it to you.'],
    ['returned', { agent: jonas, how: 'returned' }, 'Back with Jonas.'],
    ['reopened', { agent: marta, how: 'reopened' }, 'You reopened it.'],
  ])('%s', (_, body, want) => expect(acts([event('assigned', body)])).toEqual([want]));

  test('out of the hands of another', () => {
    expect(
      acts([
        event('assigned', { agent: marta, how: 'accepted' }),
        says('x'),
        event('assigned', { agent: jonas, how: 'picked' }),
        says('x'),
        event('assigned', { agent: marta, how: 'by_hand', by: marta }),
      ]),
    ).toEqual(['You accepted.', 'Jonas took it over from you.', 'You took it over from Jonas.']);
  });

  test('what ends, by whom', () => {
    expect(
      acts([
        event('resolved', { by: 'customer' }),
        says('x'),
        event('closed', { reason: 'timer' }),
        says('x'),
        event('rated', { score: 'bad', comment: 'slow' }),
      ]),
    ).toEqual(['The customer ended it.', 'Closed automatically: there were no new messages.', 'Rated bad: “slow”']);
  });
});

test('who did it stands in each line', () => {
  const by = (who: object) => ({ kind: 'agent', ...who });
  expect(
    acts([
      event('queued', { queue: { id: 'q', name: 'Sales' } }),
      event('queued', { queue: { id: 'r', name: 'Returns' } }, NOON, by(jonas)),
      event('assigned', { agent: marta, how: 'by_hand' }, NOON, by(jonas)),
      says('x'),
      event('unassigned', { why: 'by_hand' }, NOON, by(marta)),
      says('x'),
      event('resolved', { by: 'agent', survey: true }, NOON, by(jonas)),
      event('closed', { reason: 'agent' }, NOON, by(marta)),
    ]),
  ).toEqual([
    'Jonas moved it to Returns.',
    'Jonas assigned it to you.',
    'You gave it back to the queue.',
    'Jonas resolved it. The customer was asked for a rating.',
    'Closed.',
  ]);
  expect(
    acts([event('assigned', { agent: jonas, how: 'accepted' }), says('x'), event('unassigned', { why: 'agent_gone' })]),
  ).toEqual(['Jonas accepted.', 'Jonas lost the connection. Back in the queue.']);
});

test('a rule has one line, unless the line of its action does not name it', () => {
  const rule = { id: 'rul_1', name: 'VIP' };
  const by = { kind: 'system', rule };
  const acted = () => event('rule_acted', { rule }, NOON, by);
  expect(acts([acted(), event('closed', { reason: 'trigger' }, NOON, by)])).toEqual(['VIP (rule) closed it.']);
  expect(acts([acted(), event('message', { from: by, text: 'Soon' }, NOON, by)])).toEqual(['The rule VIP acted.']);
  expect(acts([acted(), says('x')])).toEqual(['The rule VIP acted.']);
  expect(acts([acted(), event('action_refused', {}, NOON, by)])).toHaveLength(2);
});

test('a skipped policy has a line', () => {
  expect(acts([event('policy_skipped', { policy: { id: 'pol_1', name: 'VIP' } })])).toEqual([
    'The SLA policy VIP was skipped, because its patterns need too much time.',
  ]);
});

describe('lines', () => {
  test('of one author within two minutes stand together', () => {
    const items = lines(
      timeline([says('a'), says('b', NOON + 60_000), says('c', NOON + 200_000), answers('d', NOON + 201_000)], look),
    );
    expect(items.map((l) => [l.text, l.cont, l.tail])).toEqual([
      ['a', false, false],
      ['b', true, true],
      ['c', false, true],
      ['d', false, true],
    ]);
  });

  test('how far an own line has got, by the watermarks of the customer', () => {
    const events = [answers('one'), answers('two', NOON + 300_000), answers('three', NOON + 600_000)];
    const [first, second] = events as [Event, Event];
    const row = { seen: first.seq, delivered: second.seq, customer_online: true } as Look['row'];
    expect(lines(timeline(events, { ...look, row })).map((l) => l.state)).toEqual(['seen', 'delivered', 'stored']);
  });

  test('on the way: at the end, gone once its event is there, under the same key', () => {
    const item: Item = { key: 'k1', conv: 'c', at: NOON, text: 'hello', state: 'waiting', tried: false };
    const before = lines(timeline([says('x')], { ...look, outbox: [item] }));
    expect(before.map((l) => [l.key, l.state])).toEqual([
      [expect.any(String), undefined],
      ['k1', 'sending'],
    ]);
    const after = lines(timeline([answers('hello', NOON, { key: 'k1' })], { ...look, outbox: [item] }));
    expect(after.map((l) => [l.key, l.state])).toEqual([['k1', 'waiting']]);
    const failed = lines(
      timeline([], {
        ...look,
        outbox: [{ ...item, state: 'failed', error: { code: 'invalid', message: 'Too long' } }],
      }),
    );
    expect(failed.map((l) => [l.state, l.error])).toEqual([['failed', 'Too long']]);
  });

  test('a note has no side and no send state', () => {
    expect(lines(timeline([answers('psst', NOON, { note: true })], look)).map((l) => [l.side, l.state])).toEqual([
      ['note', undefined],
    ]);
  });
});

describe('dividers', () => {
  test('one per day, one before what is new', () => {
    const events = [says('a'), says('b', NOON + 86_400_000), says('c', NOON + 86_400_000)];
    const items = timeline(events, { ...look, divider: events[0]!.seq });
    expect(items.map((i) => i.kind)).toEqual(['day', 'line', 'day', 'new', 'line', 'line']);
    expect(items[3]).toMatchObject({ n: 2 });
  });

  test('three and more activity lines fold once something was said after them', () => {
    const events = [event('unassigned', { by: jonas }), event('return_waits'), event('customer_left')];
    expect(timeline([...events, says('x')], look).map((i) => i.kind)).toEqual(['day', 'fold', 'line']);
    expect(timeline(events, look).map((i) => i.kind)).toEqual(['day', 'act', 'act', 'act']);
  });
});

test('the first message of an e-mail offers its original, unless one of them is deleted', () => {
  const offered = (deleted: boolean) => {
    const all = [says('Earlier'), says('Text'), event('message', { from: customer, text: '', deleted }), says('Later')];
    all.push(event('original_kept', { messages: [all[1]!.seq, all[2]!.seq], size: 900 }));
    return lines(timeline(all, look)).flatMap((line) => (line.original ? [line.text] : []));
  };
  expect(offered(false)).toEqual(['Text']);
  expect(offered(true)).toEqual([]);
});

test('the quote and the recipients of a deleted e-mail are left for supervisors only', () => {
  const more = { quoted: 'Earlier', people: { cc: ['ben@example.org'] } };
  const deleted = [event('message', { from: customer, text: 'Text', deleted: true, ...more })];
  expect(lines(timeline(deleted, look))[0]).toMatchObject({ quoted: undefined, people: undefined });
  expect(lines(timeline(deleted, { ...look, leads: true }))[0]).toMatchObject(more);
});

test('a reply in a messaging channel has its latest state, which is no line of its own', () => {
  const [first, second] = [answers('One'), answers('Two')];
  const state = (status: string) => event('delivery', { message_seq: first.seq, status });
  const items = timeline([first, second, state('failed'), state('pending'), state('read')], {
    ...look,
    row: { messaging: {} } as Look['row'],
  });
  expect(lines(items).map((line) => line.delivery?.status)).toEqual(['read', 'pending']);
  expect(items.filter((item) => item.kind === 'act')).toEqual([]);
});

test('a message that arrived late has the time at which it was written, and its own foot', () => {
  const after = (ms: number) => {
    const e = event('message', { from: customer, text: 'Text' });
    return { ...e, body: { ...e.body, sent_at: e.at - ms } } as typeof e;
  };
  const late = after(61_000);
  expect(lines(timeline([late, after(2_000)], look)).map((line) => [line.writtenAt, line.tail])).toEqual([
    [late.at - 61_000, true],
    [undefined, true],
  ]);
});

test('a message of a merged conversation that the reader does not get is named, not shown empty', () => {
  const reference = { from: customer, text: '', note: true, merged_from: 7, merged_from_conv: 'source' };
  const shown = timeline([event('message', reference)], look);
  expect(lines(shown)).toEqual([]);
  expect(shown.at(-1)).toMatchObject({ kind: 'act', parts: [expect.stringContaining('customer has written in #7')] });
  const row = { merged: [{ conv: 'source', number: 7 }] } as Look['row'];
  const answer = event('message', { ...reference, from: { kind: 'system', id: '', name: '' } });
  expect(timeline([answer], { ...look, row }).at(-1)).toMatchObject({
    parts: [expect.stringContaining('third party has answered in #7'), expect.stringContaining('its own queue')],
  });
});

test('an imported message finds the number of its merged conversation', () => {
  const relayed = (conv: string) => event('message', { from: customer, text: 'a', note: true, merged_from_conv: conv });
  const row = { merged: [{ conv: 'direct', number: 7 }] } as Look['row'];
  const shown = lines(timeline([relayed('direct'), relayed('undone')], { ...look, row }));
  expect(shown.map((line) => [line.side, line.mergedFrom])).toEqual([
    ['in', 7],
    ['in', 0],
  ]);
});

test('a reply says that it was sent only if it has left', () => {
  const mail = (state: string, after: number, upto: number) => event('mail', { kind: 'unread', state, after, upto });
  const events = [answers('First', NOON, { public_seq: 3 }), answers('Second', NOON, { public_seq: 4 })];
  const after = (...more: Event[]) => {
    events.push(...more);
    return lines(timeline(events, look)).map((line) => line.state);
  };
  expect(after()).toEqual(['waiting', 'waiting']);
  expect(after(mail('requested', 0, 4), mail('sent', 0, 3))).toEqual(['mailed', 'waiting']);
  expect(after(mail('requested', 3, 4), mail('failed', 3, 4))).toEqual(['mailed', 'undeliverable']);
  expect(after(mail('requested', 3, 4))).toEqual(['mailed', 'waiting']);
  expect(after(event('reply_failed', { after: 2, upto: 4 }), mail('sent', 3, 4))).toEqual([
    'undeliverable',
    'undeliverable',
  ]);
  expect(lines(timeline(events, look)).every((line) => line.undelivered)).toBe(true);
});

test('a refused answer to an e-mail is not seen until its customer writes in the chat', () => {
  const events = [
    event('message', { from: customer, text: 'Any news?', via: 'email', public_seq: 2 }),
    answers('It has left', NOON, { public_seq: 3 }),
    event('mail', { kind: 'unread', state: 'failed', after: 2, upto: 3 }),
    event('reply_failed'),
  ];
  const row = { seen: events[1]!.seq } as Look['row'];
  const state = () => lines(timeline(events, { ...look, row }))[1]!.state;
  expect(state()).toBe('undeliverable');
  events.push(says('Thank you'));
  expect(state()).toBe('seen');
});
