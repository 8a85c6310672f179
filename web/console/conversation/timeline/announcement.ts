import type { Event, EventOf } from '@parley/client';

/**
 * Returns what screen readers say of the customer's message after the seq `from`, if nothing has happened since. Events
 * that the message has caused, such as the actions of a rule, have its time and do not silence it.
 */
export function announcement(
  events: readonly Event[],
  from: number,
  name: string,
): { seq: number; text: string } | undefined {
  const newest = events.at(-1)?.at;
  const message = events.findLast(
    (e): e is EventOf<'message'> => e.at === newest && e.ev === 'message' && e.body.from.kind === 'customer',
  );
  if (!message || message.seq <= from) return undefined;
  const parts = [message.body.text, ...(message.body.files ?? []).map((file) => file.name)];
  return { seq: message.seq, text: `${name}: ${parts.filter(Boolean).join(', ')}` };
}
