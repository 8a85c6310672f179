import { useEffect, useEffectEvent, useMemo, useRef, useSyncExternalStore } from 'react';
import { useLive, useLiveState } from '../../session/context';
import type { Live } from '../../session/live';
import { type Found, Search } from './search';

/** The last search of each session. It keeps its pages when a conversation is opened from it. */
const last = new WeakMap<Live, Search>();
const NONE: Found = { hits: null };

/**
 * Searches for a text. Until the answer arrives, found is that of the text before; busy says so. With keep set, a
 * search that was made already is not made again.
 */
export function useSearch(query: string, keep: boolean): { search: Search; found: Found; busy: boolean } {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const search = useMemo(() => {
    let one = last.get(live);
    if (one?.query !== query)
      last.set(live, (one = new Search((cmd, body) => live.connection.request(cmd, body), query)));
    return one;
  }, [live, query]);
  const found = useSyncExternalStore(search.watch, search.state);
  const asked = useRef<Search>(undefined);
  const load = useEffectEvent(() => {
    if (!online || query === '') return;
    // After an outage, the pages that were loaded stay.
    const made = keep || asked.current === search;
    asked.current = search;
    if (!made || search.state().hits === null) void search.load();
  });
  useEffect(() => load(), [online, query, search]);
  const busy = query !== '' && found.hits === null && found.error === undefined;
  const before = useRef(NONE);
  if (!busy) before.current = query === '' ? NONE : found;
  return { search, found: before.current, busy };
}
