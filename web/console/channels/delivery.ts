import type { Event } from '@parley/client';

/** What has become of a reply in a messaging channel. */
export type Delivery = Omit<Extract<Event, { ev: 'delivery' }>['body'], 'message_seq'>;

/** The state of a reply about which there is no event yet. */
export const PENDING: Delivery = { status: 'pending' };

/** The latest state of each reply, by its seq. */
export function deliveries(events: readonly Event[]): Map<number, Delivery> {
  const all = new Map<number, Delivery>();
  for (const event of events) if (event.ev === 'delivery') all.set(event.body.message_seq, event.body);
  return all;
}

/** Whether the reply reaches the customer for certain only if somebody sends it again. */
export const undelivered = (d: Delivery | undefined): boolean =>
  d?.status === 'failed' || (d?.status === 'unknown' && !d.retrying);
