import type { BodyOf } from '@parley/client';
import { useLive, useLiveState } from '../session/context';
import type { SubscribeOptions } from '../session/subscriptions';
import { useSubscription } from '../session/useSubscription';

/** Subscribes to the first page of a list. It has no counts, so that supervisors who see the same share it. */
export function useRows(query: BodyOf<'list'> | null, options?: Pick<SubscribeOptions, 'windowMs' | 'pauseMs'>) {
  const live = useLive();
  const greeted = useLiveState((s) => s.self !== null);
  const body = greeted && query ? { ...query, ...live.countLimit(1) } : null;
  return useSubscription('list', body, { ...options, fields: ['rows'] });
}
