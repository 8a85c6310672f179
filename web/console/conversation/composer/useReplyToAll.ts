import type { Event } from '@parley/client';
import { useEffect, useReducer } from 'react';
import { useLive, useLiveState } from '../../session/context';

/** Returns the newest reply of an agent. */
function lastReply(events: readonly Event[]) {
  const reply = events.findLast((e) => e.ev === 'message' && e.body.from.kind === 'agent' && !e.body.note);
  return reply?.ev === 'message' ? reply : undefined;
}

/** What the agent has chosen for some people in copy, and the newest reply at that time. */
interface Choice {
  people: string;
  on: boolean;
  after: number;
}

/**
 * Whether a reply goes to the people in copy. It does by default if all of them have got the last reply. A choice is
 * stored with the draft, so that a private reply stays private after a reload.
 */
export function useReplyToAll(conv: string, copies: readonly string[] | undefined) {
  const live = useLive();
  const [, render] = useReducer((n: number) => n + 1, 0);
  const reply = useLiveState(() => (copies ? lastReply(live.thread(conv).events) : undefined));
  const byDefault = copies?.every((address) => reply?.body.people?.cc?.includes(address)) ?? false;
  const choice = JSON.parse((copies && live.drafts.get(conv, 'toAll')) || 'null') as Choice | null;
  // If an e-mail changes the people, the agent has to choose again before they get anything.
  const people = String(copies);
  const on = choice ? choice.on && choice.people === people : byDefault;
  // The choice stays with a draft, because a colleague's reply could change the default.
  const followed =
    choice?.on === byDefault && (reply?.seq ?? 0) > choice.after && live.drafts.get(conv, 'reply') === '';
  useEffect(() => {
    if (followed) live.drafts.set(conv, 'toAll', '');
  }, [live, conv, followed]);
  const choose = (chosen: boolean) => {
    live.drafts.set(conv, 'toAll', JSON.stringify({ people, on: chosen, after: reply?.seq ?? 0 }));
    render();
  };
  return [on, choose] as const;
}
