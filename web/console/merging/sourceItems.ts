import type { Event, Row } from '@parley/client';
import { timeline, type TimelineItem } from '../conversation/timeline/timelineItems';
import { readOnlyCall } from '../conversation/timeline/toolCalls';

interface Reader {
  id: string;
  name: string;
  role: string;
}

/** Whether a target shows a message that has come during the merge. An import brings no references. */
const isShown = ({ body, imported }: Extract<Event, { ev: 'message' }>): boolean =>
  !imported && (body.from.kind === 'customer' || body.side?.incoming === true);

/** Leaves out what has come during any merge into the present target, whose own timeline shows it. */
export function withoutCopies(events: readonly Event[], row: Pick<Row, 'conv' | 'merged_into'>): Event[] {
  const isOwnMerge = (e: Event): e is Extract<Event, { ev: 'merged' | 'unmerged' }> =>
    (e.ev === 'merged' || e.ev === 'unmerged') && e.body.conv === row.conv;
  // The events are the newest ones, so they can begin during a merge.
  const first = events.find(isOwnMerge);
  let copied = !first || (first.ev === 'unmerged' && first.body.into === row.merged_into);
  return events.filter((e) => {
    if (isOwnMerge(e)) {
      copied = e.ev === 'merged' && e.body.into === row.merged_into;
    }
    return !copied || e.ev !== 'message' || !isShown(e);
  });
}

/** Returns what a target shows of a source: its messages, notes and own sources, without the routing. */
export function sourceItems(events: readonly Event[], row: Row, reader: Reader): TimelineItem[] {
  const own = withoutCopies(events, row);
  const { id: self, name, role } = reader;
  const look = { self, name, leads: role !== 'agent', row, divider: Infinity, outbox: [], notes: [] };
  return timeline(own, look)
    .filter(({ kind }) => kind !== 'act' && kind !== 'fold' && kind !== 'started')
    .filter(({ kind }, i, all) => kind !== 'day' || (all[i + 1]?.kind ?? 'day') !== 'day')
    .map((item) => (item.kind === 'tool' ? readOnlyCall(item, row.conv) : item))
    .map((item) => (item.kind === 'line' ? { ...item, key: `${row.conv} ${item.key}`, readOnly: true } : item));
}
