import { Refusal } from '@parley/client';
import { mine, parked, resolved } from '../lists/groups';
import type { Cause, Store } from './store';

/** As long as there is no connection, if that was the reason of the refusal. */
export function offline(error: unknown): Cause | undefined {
  return error instanceof Refusal && /^(no_connection|disconnected|no_answer)$/.test(error.code)
    ? (s) => s.net.kind !== 'online'
    : undefined;
}

/** As long as one of these can be reopened. */
export const canReopen =
  (...convs: string[]): Cause =>
  ({ rows }) =>
    convs.some((conv) => rows.has(conv) && resolved(rows.get(conv)!));

/** As long as it is pending, on hold or snoozed. */
export const isParked =
  (conv: string): Cause =>
  ({ rows }) =>
    rows.has(conv) && parked(rows.get(conv)!);

/** As long as this agent has it. */
export const isMine =
  (conv: string, self: string): Cause =>
  ({ rows }) =>
    rows.has(conv) && mine(rows.get(conv)!, self);

/**
 * Removes messages whose cause existed and no longer does. The answer to a command may arrive before the event that
 * creates the cause.
 */
export function clearWithCause(store: Store): void {
  const been = new WeakSet<object>();
  store.subscribe(() => {
    for (const name of ['toast', 'refused'] as const) {
      const said = store.state[name];
      if (!said?.cause) continue;
      if (said.cause(store.state)) been.add(said);
      else if (been.has(said)) store.set({ [name]: null });
    }
  });
}
