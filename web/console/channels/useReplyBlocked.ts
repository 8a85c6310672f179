import type { Row } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive } from '../session/context';

/** A timer waits at most so long, because browsers run one of more than 24 days at once. */
const LONGEST_MS = 3_600_000;

/** Whether a messaging channel takes no reply: it was deleted, or its reply window is closed. */
export function useReplyBlocked(channel: Row['messaging']): boolean {
  const live = useLive();
  const [round, setRound] = useState(0);
  const until = channel?.window_until;
  const closed = until !== undefined && until <= live.now();
  useEffect(() => {
    if (until === undefined || closed) return;
    const timer = setTimeout(() => setRound(round + 1), Math.min(until - live.now(), LONGEST_MS));
    return () => clearTimeout(timer);
  }, [live, until, closed, round]);
  return closed || channel?.deleted === true;
}
