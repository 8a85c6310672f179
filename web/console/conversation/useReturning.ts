import type { Row } from '@parley/client';
import type { ListRow } from '../lists/listTypes';
import { useLive, useLiveState } from '../session/context';
import { SLOW_POLL_MS } from '../session/subscriptions';
import { useSubscription } from '../session/useSubscription';

/** Whether a conversation is in no queue, because it waits for this agent alone. */
export const waitsForAgent = (row: Pick<ListRow, 'returns_to' | 'route'>, self: string): boolean =>
  row.returns_to?.id === self && row.route === 'idle';

/**
 * Returns the agent for the end of whose break a conversation waits: '' if its loaded events do not name them,
 * undefined if it waits for no break.
 */
export function useAwaited({ conv, status, route }: Row): string | undefined {
  const live = useLive();
  return useLiveState(() => {
    if (status !== 'new' || route !== 'idle') return undefined;
    const { events } = live.thread(conv);
    if (
      events.findLast(({ ev }) => ev === 'return_waits' || ev === 'queued' || ev === 'assigned')?.ev !== 'return_waits'
    )
      return undefined;
    return events.findLast((e) => e.ev === 'assigned')?.body.agent.id ?? '';
  });
}

/** Returns the waiting conversations that this agent had last; undefined until they have arrived. */
export function useReturned(): ListRow[] | undefined {
  const self = useLive().session.agent.id;
  const query = { status: 'new', returns_to: self, sort: 'unanswered', limit: 200 } as const;
  const { value } = useSubscription('list', query, { fields: ['rows'], pollMs: SLOW_POLL_MS });
  return value?.rows.filter((r) => r.returns_to?.id === self); // a node of 0.3.0 does not filter them
}
