import type { Named } from '@parley/client';
import { useEffect } from 'react';
import { useLive, useLiveState } from './context';
import { opens } from './role';
import type { State } from './store';

/** Returns the queues of the centre that are not archived. */
export function activeQueues({ centre, properties }: Pick<State, 'centre' | 'properties'>): Named[] {
  return (centre?.queues ?? []).filter((q) => !properties?.archived?.includes(q.id));
}

/** Returns the queues that a menu offers. */
export function useActiveQueues(): Named[] {
  return activeQueues({ centre: useLiveState((s) => s.centre), properties: useLiveState((s) => s.properties) });
}

/** Returns the queues that are not archived and whose conversations the agent does not see. The page must watch the queues. */
export function useHiddenQueues(): Named[] {
  const seen = useLiveState((s) => s.queues);
  const ids = new Set(seen?.map((q) => q.id));
  return useActiveQueues().filter((q) => seen !== null && !ids.has(q.id));
}

/**
 * Keeps the queues and what waits in them current, but not their totals, estimates and numbers of agents.
 * Those who get alerts need these too.
 */
export function useWatchOfWaiting(): void {
  const live = useLive();
  const getsAlerts = useLiveState(() => opens('/wall'));
  useEffect(() => live.watch('queues', { waiting_only: !getsAlerts }), [live, getsAlerts]);
}
