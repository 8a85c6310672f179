import type { Event, Row } from '@parley/client';
import { timeline, type TimelineItem } from '../conversation/timeline/timelineItems';

interface Reader {
  id: string;
  name: string;
  role: string;
}

/** Returns what a target shows of a source: its messages, notes and own sources, without the routing. */
export function sourceItems(events: readonly Event[], row: Row, reader: Reader): TimelineItem[] {
  // The target has a copy of what the customer has written since.
  const mergedAt = events.findLast((e) => e.ev === 'merged' && e.body.conv === row.conv)?.seq ?? 0;
  const own = events.filter((e) => e.seq < mergedAt || e.ev !== 'message' || e.body.from.kind !== 'customer');
  const { id: self, name, role } = reader;
  const look = { self, name, leads: role !== 'agent', row, divider: Infinity, outbox: [], notes: [] };
  return timeline(own, look)
    .filter(({ kind }) => kind !== 'act' && kind !== 'fold' && kind !== 'started')
    .filter(({ kind }, i, all) => kind !== 'day' || (all[i + 1]?.kind ?? 'day') !== 'day')
    .map((item) => (item.kind === 'line' ? { ...item, key: `${row.conv} ${item.key}`, readOnly: true } : item));
}
