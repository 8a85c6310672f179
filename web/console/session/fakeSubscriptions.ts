import type { Refusal } from '@parley/client';
import { settle } from '../../client/fake';
import type { Result, Subscriptions } from './subscriptions';

/**
 * Returns subscriptions for tests, which `read` answers or refuses. `open` has their bodies, and `push` sends each its
 * current answer.
 */
export function fakeSubscriptions<Body>(read: (body: Body, cmd: string) => unknown) {
  const open = new Map<() => void, Body>();
  const subscribe = (cmd: string, body: Body, listener: (result: Result<unknown>) => void) => {
    const refresh = (): void =>
      void Promise.resolve()
        .then(() => ({ value: read(body, cmd) }))
        .catch((error: Refusal) => ({ error }))
        .then((result) => open.has(refresh) && listener(result));
    open.set(refresh, body);
    refresh();
    return { refresh, close: () => void open.delete(refresh) };
  };
  const push = () => {
    for (const refresh of open.keys()) refresh();
    return settle();
  };
  return { subscriptions: { subscribe } as unknown as Subscriptions, open: () => [...open.values()], push };
}
