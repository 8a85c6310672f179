import { lookedAt } from '../conversation/lastViewed';
import { useReturned, waitsForAgent } from '../conversation/useReturning';
import { useLive, useLiveState } from '../session/context';
import type { QueueView } from '../session/me';
import { needsAgent, takes, ticketsToPick } from './groups';
import type { ListRow } from './listTypes';

type Candidate = Omit<ListRow, 'cursor' | 'rated_at'>;

/**
 * Reports whether a conversation is in "Waiting for you": a ticket that the agent can answer, or a
 * customer who came back to the agent. What needs no answer is left out from when the agent has
 * looked at it until its next message. A customer who waits for this agent alone stays, because no
 * other list of the agent has the conversation.
 */
export function isWaiting(
  row: Candidate,
  self: string,
  queues: readonly QueueView[] | null,
  looked: (conv: string) => number | undefined,
): boolean {
  const unseen = () => waitsForAgent(row, self) || (looked(row.conv) ?? 0) < row.active_at;
  if (row.kind !== 'ticket') return row.returns_to?.id === self && unseen();
  if (row.status === 'new') return takes(queues, row);
  if (row.owner?.id !== self) return false;
  return row.status === 'open' ? needsAgent(row) : row.status === 'on_hold' && unseen();
}

/** Returns the length of "Waiting for you", without reading the tickets of the agent's queues. */
export function useWaitingCount(): number {
  const live = useLive();
  const self = live.session.agent.id;
  const queues = useLiveState((s) => s.queues);
  const rows = useLiveState((s) => s.rows);
  const current = useLiveState((s) => s.current);
  const mentions = useLiveState((s) => s.me?.mentions?.filter((m) => m.unread).length ?? 0);
  const returned = useReturned()?.filter((r) => r.kind !== 'ticket') ?? [];
  const own = [...rows.values()]
    .filter((r) => r.kind === 'ticket' && r.status !== 'new' && !r.resolve_at && !r.deleted_at)
    // The list's rows have no side conversations. It shows their answers as mentions.
    .map((r) => ({ ...r, sides: undefined, active_at: r.last?.at ?? r.started_at }));
  const looked = (conv: string) => (conv === current ? Infinity : lookedAt(live).get(conv));
  const listed = [...own, ...returned].filter((r) => isWaiting(r, self, queues, looked));
  return ticketsToPick(queues) + listed.length + mentions;
}
