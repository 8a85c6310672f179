import type { Named } from '@parley/client';
import { useLiveState } from './context';
import type { State } from './store';

/** Returns the queues of the centre that are not archived. */
export function activeQueues({ centre, properties }: Pick<State, 'centre' | 'properties'>): Named[] {
  return (centre?.queues ?? []).filter((q) => !properties?.archived?.includes(q.id));
}

/** Returns the queues that a menu offers. */
export function useActiveQueues(): Named[] {
  return activeQueues({ centre: useLiveState((s) => s.centre), properties: useLiveState((s) => s.properties) });
}
