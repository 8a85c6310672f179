import type { AnswerOf, BodyOf, CommandName } from '@parley/client';
import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { useLive } from './context';
import { requestKey, type Result, type Selected, type SubscribeOptions } from './subscriptions';

/**
 * Returns the current answer to a read. There is none while body is null, and none after body has changed until the
 * server has answered. refresh requests an answer that includes all writes acknowledged so far.
 */
export function useSubscription<C extends CommandName, F extends keyof AnswerOf<C> = keyof AnswerOf<C>>(
  cmd: C,
  body: BodyOf<C> | null,
  options?: SubscribeOptions<F>,
): Result<Selected<C, F>> & { refresh: () => void } {
  const { subscriptions } = useLive();
  const key = body === null ? '' : requestKey(cmd, body, options);
  const result = useSyncExternalStore(
    useCallback((changed) => (key ? subscriptions.listen(key, changed) : () => {}), [subscriptions, key]),
    () => subscriptions.result<Selected<C, F>>(key),
  );
  const refresh = useCallback(() => subscriptions.refresh(key), [subscriptions, key]);
  return useMemo(() => ({ ...result, refresh }), [result, refresh]);
}
