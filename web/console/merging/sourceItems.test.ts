import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { withoutCopies } from './sourceItems';

test('a source shows only the messages that its present target lacks', () => {
  const message = (seq: number) => ({ ev: 'message', seq, body: { from: { kind: 'customer' } } });
  const during = (into: string, seq: number) => [
    { ev: 'merged', body: { conv: 'a', into } },
    message(seq),
    { ev: 'unmerged', body: { conv: 'a', into } },
  ];
  const events = [...during('b', 1), message(2), ...during('c', 3), ...during('b', 4)] as Event[];
  const shown = (loaded: Event[]) =>
    withoutCopies(loaded, { conv: 'a', merged_into: 'b' })
      .filter((e) => e.ev === 'message')
      .map((e) => e.seq);
  expect(shown(events)).toEqual([2, 3]);
  expect(shown(events.slice(1))).toEqual([2, 3]);
  expect(shown(events.slice(-2, -1))).toEqual([]);

  const side = (seq: number, incoming: boolean) => ({ ev: 'message', seq, body: { from: {}, side: { incoming } } });
  const later = [side(5, true), side(6, false), { ...message(7), imported: true }] as Event[];
  expect(shown(later)).toEqual([6, 7]);
});
