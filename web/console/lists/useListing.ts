import { useMemo, useSyncExternalStore } from 'react';
import { useLive } from '../session/context';
import type { Live } from '../session/live';
import { type Ask, type Listed, Listing } from './listing';
import type { ListQuery } from './listTypes';

/**
 * The last list of each session. It keeps its loaded pages when a conversation is opened from it and the list is
 * shown beside it.
 */
const last = new WeakMap<Live, { key: string; listing: Listing }>();

function listingOf(live: Live, key: string): Listing {
  const old = last.get(live);
  if (old?.key === key) return old.listing;
  const [query, counted] = JSON.parse(key) as [ListQuery, boolean];
  const { connection, subscriptions, session } = live;
  const ask: Ask = (cmd, body) =>
    cmd === 'list' ? connection.call(cmd, { ...body, ...live.countLimit(1) }) : connection.request(cmd, body);
  const listing = new Listing({ ask, subscriptions, query, counted, self: session.agent.id, now: () => live.now() });
  last.set(live, { key, listing });
  return listing;
}

/** Returns a list of conversations whose visible part stays current. counted: its total and counts are needed. */
export function useListing(query: ListQuery, counted = true): [Listing, Listed] {
  const live = useLive();
  const key = JSON.stringify([query, counted]);
  const listing = useMemo(() => listingOf(live, key), [live, key]);
  return [listing, useSyncExternalStore(listing.watch, listing.state)];
}
