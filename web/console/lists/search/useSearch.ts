import { useMemo, useRef, useSyncExternalStore } from 'react';
import { useLive } from '../../session/context';
import type { Live } from '../../session/live';
import { type Found, Search } from './search';

/** The last search of each session. It keeps its pages when a conversation is opened from it. */
const last = new WeakMap<Live, Search>();
const NONE: Found = { hits: null };

/**
 * Searches for a text. Until the answer arrives, found is that of the text before; busy says so. With keep set, a
 * search that was made already keeps its pages and their order.
 */
export function useSearch(query: string, keep: boolean): { search: Search; found: Found; busy: boolean } {
  const live = useLive();
  const search = useMemo(() => {
    let one = last.get(live);
    if (!keep || one?.query !== query) last.set(live, (one = new Search(live.subscriptions, query)));
    return one;
  }, [live, query, keep]);
  const found = useSyncExternalStore(search.watch, search.state);
  const busy = query !== '' && found.hits === null && found.error === undefined;
  const before = useRef(NONE);
  if (!busy) before.current = query === '' ? NONE : found;
  return { search, found: before.current, busy };
}
