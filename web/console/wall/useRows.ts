import type { BodyOf } from '@parley/client';
import type { SubscribeOptions } from '../session/subscriptions';
import { useSubscription } from '../session/useSubscription';

/** Subscribes to the first page of a list. It has no counts, so that supervisors who see the same share it. */
export function useRows(
  query: BodyOf<'list'> | null,
  options?: Pick<SubscribeOptions, 'windowMs' | 'pauseMs' | 'whileHidden'>,
) {
  return useSubscription('list', query && { ...query, count_limit: 1 }, { ...options, fields: ['rows'] });
}
