import type { Properties } from '../session/centre';
import { type Absence, absence, type AgentView } from '../session/me';

export type Obstacle = Absence | 'not_accepting' | 'full';

/**
 * Why somebody should not be given so many live conversations and tickets more without a question; null = they have
 * room and take them.
 */
export function obstacle(view: AgentView, more: number, tickets = 0): Obstacle | null {
  return (
    absence(view) ??
    (view.presence === 'not_accepting' ? 'not_accepting' : overLimit(view, more, tickets) ? 'full' : null)
  );
}

/** Whether so many live conversations and tickets more would exceed a limit of the agent, whatever the presence. */
export function overLimit(view: AgentView, more: number, tickets = 0): boolean {
  return (
    (more > 0 && view.workload + more > view.limit) ||
    (tickets > 0 && (view.tickets ?? 0) + tickets > (view.ticket_limit ?? Infinity))
  );
}

/**
 * Whether an agent serves the queue of one of the conversations, which an assignment requires unless the queue has no
 * members (T29). It is true until the members are known.
 */
export function assignable(
  members: Properties['members'] | undefined,
  agent: string,
  queues: readonly string[],
): boolean {
  return queues.some((queue) => members?.[queue]?.includes(agent) ?? true);
}
