import type { Event } from '@parley/client';
import { expect, test } from 'vitest';
import { reuseUnchanged } from './reuseUnchanged';
import { type Look, timeline } from './timelineItems';

const ANNA = { kind: 'customer', id: 'ctc_1', name: 'Anna' } as const;
const MARTA = { kind: 'agent', id: 'agt_1', name: 'Marta' } as const;
const line = (seq: number, from: typeof ANNA | typeof MARTA, at = seq * 1_000): Event => ({
  ev: 'message',
  conv: 'cnv_1',
  seq,
  at,
  body: { from, text: `line ${seq}` },
});
const look: Look = { self: 'agt_1', row: undefined, divider: Infinity, outbox: [], notes: [], name: 'Marta' };

test('a page of older lines leaves the items that stand as they are, but the one whose neighbour is another', () => {
  const now = [line(11, ANNA), line(12, ANNA), line(13, MARTA)];
  const before = timeline(now, look);
  const after = reuseUnchanged(timeline([line(9, MARTA), line(10, ANNA), ...now], look), before);
  const kept = after.filter((item) => before.includes(item)).map((item) => item.key);
  expect(kept).toEqual(['e12', 'e13']);
  expect(after.find((item) => item.key === 'e11')).toMatchObject({ cont: true });
});

test('a line that was seen meanwhile is another item', () => {
  const events = [line(1, ANNA), line(2, MARTA)];
  const before = timeline(events, { ...look, row: { seen: 0, delivered: 2 } as Look['row'] });
  const after = reuseUnchanged(timeline(events, { ...look, row: { seen: 2, delivered: 2 } as Look['row'] }), before);
  expect(after.map((item, i) => item === before[i])).toEqual([true, true, false]);
});
