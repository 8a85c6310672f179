import { useEffect } from 'react';
import { useLive, useLiveState, useToday } from '../session/context';

/** Keeps the conversations that were done today complete. `open` is true while their list is shown. */
export function useDoneToday(open: boolean): void {
  const { doneToday } = useLive();
  const today = useToday();
  // Many supervisors have never had a conversation.
  const wanted = useLiveState((s) => (s.me?.done?.length ?? 0) > 0) || open;
  useEffect(() => (wanted ? doneToday.follow(today, open) : undefined), [doneToday, wanted, today, open]);
}
