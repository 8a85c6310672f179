import type { Event, EventOf, Row } from '@parley/client';
import { useEffect, useMemo, useState } from 'react';
import { messages } from '../../kit/files';
import { isWithheld } from '../conversation/timeline/timelineItems';
import { withoutCopies } from '../merging/sourceItems';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';

export type Message = EventOf<'message'>;

/**
 * Leaves out a note for one agent, which would become readable to the team through the answer that quotes it.
 * The steps of a tool call are left out too, because their text is only a state.
 * If the events are those of a merged `source`, it also leaves out the messages that its target offers.
 * A note that was relayed before an undo may be another customer's, so it counts as a plain note.
 */
export function forwardable(events: readonly Event[], source?: Row): Message[] {
  const undone = events.findLast((e) => e.ev === 'unmerged')?.seq ?? 0;
  // A page keeps the content that it got before the undo.
  const hasLeft = ({ body }: Message) =>
    body.merged_through !== undefined &&
    events.findLast((e) => (e.ev === 'merged' || e.ev === 'unmerged') && e.body.conv === body.merged_through)?.ev ===
      'unmerged';
  return messages(source ? withoutCopies(events, source) : events)
    .filter(({ body }) => !body.to && !body.tool && !isWithheld(body))
    .filter((m) => !hasLeft(m))
    .map((m) => (m.body.note && m.seq < undone ? { ...m, body: { ...m.body, merged_from_conv: undefined } } : m));
}

/** Returns the loaded messages that can be forwarded, and loads earlier ones until `needed` are among them. */
export function useMessages(conv: string, needed: readonly number[], source?: Row) {
  const live = useLive();
  useLiveState((s) => s.lines.get(conv));
  const online = useLiveState((s) => s.net.kind === 'online');
  const [problem, setProblem] = useState('');
  const thread = live.thread(conv);
  const { events } = thread;
  const first = Math.min(...needed);
  const complete = needed.length === 0 || thread.reaches(first);
  useEffect(() => {
    if (complete || !online) return;
    setProblem('');
    live.conversations.reach(conv, first).catch((error: unknown) => setProblem(errorText(error)));
  }, [live, conv, first, complete, online]);
  const loadEarlier = () => {
    setProblem('');
    live.conversations.older(conv).catch((error: unknown) => setProblem(errorText(error)));
  };
  const list = useMemo(() => forwardable(events, source), [events, source]);
  return { list, complete, problem, loadEarlier: thread.more ? loadEarlier : undefined };
}
