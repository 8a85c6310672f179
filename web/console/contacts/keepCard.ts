import { mine } from '../lists/groups';
import type { Live } from '../session/live';
import { requestKey } from '../session/subscriptions';

/** A connection may have 100 subscriptions. */
const MOST_KEPT = 20;

const keptBy = new WeakMap<Live, Set<string>>();

/**
 * Keeps the customer's card of one of the agent's chats subscribed, so that it is not read again each time the agent
 * returns to the chat. A lost connection ends that, because a node that has restarted has more urgent reads.
 */
export function keepCard(live: Live, conv: string, contact: string): void {
  const kept = keptBy.get(live) ?? new Set();
  keptBy.set(live, kept);
  const needed = (): boolean => {
    const row = live.store.state.rows.get(conv);
    return (
      live.connection.online && row?.contact === contact && row.kind !== 'ticket' && mine(row, live.session.agent.id)
    );
  };
  if (kept.has(conv) || kept.size >= MOST_KEPT || !needed()) return;
  kept.add(conv);
  const unsubscribe = live.subscriptions.listen(requestKey('card', { contact }), () => {});
  const stop = live.store.subscribe(() => {
    if (needed()) return;
    kept.delete(conv);
    stop();
    unsubscribe();
  });
}
