import { useEffect, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';
import { useCurrentRow } from '../session/useCurrentRow';
import { useSubscription } from '../session/useSubscription';

/** Loads the newest page, or the events after the loaded ones, such as a masking. Errors: Refusal. */
async function catchUp(live: Live, conv: string): Promise<void> {
  const thread = live.thread(conv);
  if (!thread.loaded) return live.conversations.older(conv);
  const { events } = await live.command('history', { conv, after: thread.last });
  thread.add(...events);
  live.conversations.changed(conv);
}

/**
 * Reads a merged conversation with the reader's own rights. Row and events are kept in the store,
 * because the timeline unmounts what is out of sight and needs the same height when it returns.
 */
export function useSource(conv: string) {
  const live = useLive();
  const { error, refresh } = useSubscription('view', { conv });
  useCurrentRow(conv);
  useLiveState((s) => s.lines.get(conv));
  const row = useLiveState((s) => s.rows.get(conv));
  const online = useLiveState((s) => s.net.kind === 'online');
  const [failure, setFailure] = useState<unknown>();
  const thread = live.thread(conv);
  const { events, more, loaded, last } = thread;
  const behind = row !== undefined && (!loaded || last < row.seq);
  useEffect(() => {
    if (online && behind && !failure) catchUp(live, conv).catch(setFailure);
  }, [live, conv, thread, online, behind, last, failure]);
  const problem = failure ?? error;
  return {
    row,
    events,
    more: loaded && more,
    unavailable: error?.code === 'not_found' || Boolean(row?.deleted_at),
    problem: problem ? errorText(problem) : '',
    loadEarlier: () => void live.conversations.older(conv).catch(setFailure),
    retry: () => {
      setFailure(undefined);
      refresh();
    },
  };
}
