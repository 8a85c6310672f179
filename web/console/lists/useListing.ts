import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { useLive, useLiveState, useNow } from '../session/context';
import type { Live } from '../session/live';
import { type Ask, COUNT_LIMIT, type Listed, Listing } from './listing';
import type { ListQuery } from './listTypes';

/** Maximum age of details that do not affect the counters of a queue, such as the last message. */
const OLD_MS = 15_000;

/**
 * The last list of each session. It keeps its loaded pages when a conversation is opened from it and the list is
 * shown beside it.
 */
const last = new WeakMap<Live, { key: string; listing: Listing }>();

/** Returns a function that sends commands, and asks for lists whose counts stop at a number. */
function countingTo(live: Live, most: number): Ask {
  return (cmd, body) => live.connection.request(cmd, cmd === 'list' ? { ...body, ...live.countLimit(most) } : body);
}

function listingOf(live: Live, key: string): Listing {
  let one = last.get(live);
  if (one?.key !== key)
    last.set(
      live,
      (one = {
        key,
        listing: new Listing(countingTo(live, COUNT_LIMIT), JSON.parse(key) as ListQuery, live.session.agent.id),
      }),
    );
  return one.listing;
}

/** Returns a list that a component below keeps up to date with `useListing`, so that it is requested once. */
export function useListed(query: ListQuery): [Listing, Listed] {
  const live = useLive();
  const key = JSON.stringify(query);
  const listing = useMemo(() => listingOf(live, key), [live, key]);
  return [listing, useSyncExternalStore(listing.watch, listing.state)];
}

/**
 * Returns a list of conversations, which is read again when the counters of a queue or the agent's own work change,
 * or with `slow` only every OLD_MS.
 */
export function useListing(query: ListQuery, slow = false): [Listing, Listed] {
  const live = useLive();
  const [listing, state] = useListed(query);
  const online = useLiveState((s) => s.net.kind === 'online');
  const queues = useLiveState((s) => (slow ? null : s.queues));
  const me = useLiveState((s) => (slow ? null : s.me)); // taking a conversation from a bot changes no counter
  const now = useNow(OLD_MS);
  useEffect(() => live.watch('queues'), [live]);
  useEffect(() => listing.refresh(), [listing, online, queues, me, now]);
  return [listing, state];
}
