import type { Event } from '@parley/client';
import { useState } from 'react';
import { useLive, useLiveState } from '../../session/context';

/** Returns the newest reply of an agent. */
function lastReply(events: readonly Event[]) {
  const reply = events.findLast((e) => e.ev === 'message' && e.body.from.kind === 'agent' && !e.body.note);
  return reply?.ev === 'message' ? reply : undefined;
}

/** Whether a reply goes to the people in copy. It does by default if all of them have got the last reply. */
export function useReplyToAll(conv: string, copies: readonly string[] | undefined) {
  const live = useLive();
  const reply = useLiveState(() => (copies ? lastReply(live.thread(conv).events) : undefined));
  // A choice holds for these people only: if an e-mail changes them, the agent has to choose again.
  const people = `${conv} ${copies}`;
  const [choice, setChoice] = useState<{ people: string; on: boolean; after: number | undefined }>();
  const chosen = choice?.people === people && (choice.on || choice.after === reply?.seq);
  const kept = copies?.every((address) => reply?.body.people?.cc?.includes(address)) ?? false;
  return [chosen ? choice.on : kept, (on: boolean) => setChoice({ people, on, after: reply?.seq })] as const;
}
