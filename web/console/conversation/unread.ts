import { ended, type Event, type Row } from '@parley/client';
import { byCustomer } from './rows';

/** The highest number shown is 99+, so counting stops there. Otherwise each new message would cause a count of all. */
const ENOUGH = 100;

/**
 * Counts the customer messages after seen. Messages that are not loaded are not counted, but a row whose last message
 * is the customer's and newer than seen counts as at least one. Conversations that have ended have none.
 */
export function unread(row: Row | undefined, events: readonly Event[], seen: number): number {
  if (row && ended(row)) return 0;
  let n = 0;
  for (let i = events.length - 1; i >= 0 && n < ENOUGH; i--) {
    const event = events[i]!;
    if (event.seq <= seen) break;
    if (event.ev === 'message' && event.body.from.kind === 'customer' && !event.body.notice) n++;
  }
  if (n === 0 && events.length === 0 && row && row.seq > seen && byCustomer(row.last)) return 1;
  return n;
}
