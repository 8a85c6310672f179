import type { Event } from '@parley/client';
import type { Line } from './line';

/** Returns the question before a message is deleted. The question says who keeps the message in an e-mail. */
export function deleteQuestion(line: Pick<Line, 'seq' | 'side' | 'via' | 'thread'>, events: readonly Event[]) {
  if (line.side === 'note') return line.thread || line.via ? 'deleteSideMailAsk' : 'deleteMessageAsk';
  return line.via || isMailed(line, events) ? 'deleteMailedAsk' : 'deleteMessageAsk';
}

/**
 * Whether an e-mail that was requested after a message has left, or is on its way. Only a transcript contains the
 * messages of the customer.
 */
function isMailed({ seq, side }: Pick<Line, 'seq' | 'side'>, events: readonly Event[]): boolean {
  const onTheWay = new Set<string>();
  for (const event of events) {
    if (event.seq <= seq || event.ev !== 'mail') continue;
    const { kind, state } = event.body;
    if (kind !== 'transcript' && (kind !== 'unread' || side !== 'out')) continue;
    if (state === 'requested') onTheWay.add(kind);
    else if (state === 'sent' && onTheWay.has(kind)) return true;
    else if (state !== 'delayed') onTheWay.delete(kind);
  }
  return onTheWay.size > 0;
}
