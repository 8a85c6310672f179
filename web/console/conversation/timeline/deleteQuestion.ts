import type { Event } from '@parley/client';
import type { Line } from './line';
import { mailedReplies } from './mailedReplies';

/** Returns the question before a message is deleted. The question says who keeps the message in an e-mail. */
export function deleteQuestion(line: Pick<Line, 'seq' | 'side' | 'via' | 'thread'>, events: readonly Event[]) {
  if (line.side === 'note') return line.thread || line.via ? 'deleteSideMailAsk' : 'deleteMessageAsk';
  const outcome = line.side === 'out' && mailedReplies(events).get(line.seq);
  const mailed = outcome === 'waiting' || outcome === 'mailed' || isInTranscript(line.seq, events);
  return line.via || mailed ? 'deleteMailedAsk' : 'deleteMessageAsk';
}

/** Whether a transcript that was requested after a message has left, or is on its way. */
function isInTranscript(seq: number, events: readonly Event[]): boolean {
  let onTheWay = false;
  for (const event of events) {
    if (event.seq <= seq || event.ev !== 'mail' || event.body.kind !== 'transcript') continue;
    const { state } = event.body;
    if (state === 'sent' && onTheWay) return true;
    if (state !== 'delayed') onTheWay = state === 'requested';
  }
  return onTheWay;
}
