import { ended, type Row } from '@parley/client';
import type { CardOK } from '../contacts/useCard';
import { parked } from '../lists/groups';

interface Agent {
  id: string;
  role: string;
}

export interface Direction {
  /** The conversation that ends. */
  source: Row;
  /** The conversation that continues. */
  target: Row;
}

/** Whether a conversation can be either side of a merge. */
export const mergeable = (row: Row): boolean => row.status !== 'closed' && !row.deleted_at;

/** The conversations that row can be merged with: its customer's, then those with the same e-mail address. */
export function candidatesOf(row: Row, card: CardOK | null): Row[] {
  const all = card ? [...card.conversations, ...card.maybe_same] : [];
  // The card may not know of a merge yet.
  const taken = new Set([row, ...(row.merged ?? [])].map(({ conv }) => conv));
  return all.filter((other) => mergeable(other) && !taken.has(other.conv));
}

/** Whether the customer has this chat open at the moment. */
export const inChat = (row: Row): boolean => row.kind !== 'ticket' && !row.messaging && row.customer_online;

/** Whether an agent may make a conversation the source. Only supervisors end those of others. */
export const mayEnd = (row: Row, agent: Agent): boolean =>
  agent.role !== 'agent' || !row.owner || row.owner.id === agent.id || row.status === 'resolved';

/** Whether replies reach a customer who does not come back to the site. */
function reachesCustomer(row: Row, now: number): boolean {
  if (row.messaging) return (row.messaging.window_until ?? Infinity) > now;
  return row.mail === true && !row.email_failed;
}

/** Whether the customer knows it as a thread of e-mails or in a messenger, which outlasts any chat. */
function hasThread(row: Row, now: number): boolean {
  const internal = row.kind === 'ticket' && !row.last;
  return !internal && reachesCustomer(row, now);
}

/** The people in copy of a source who get no replies of its target. */
export const lostCopies = ({ source, target }: Direction): string[] =>
  (source.copies ?? []).filter((address) => !target.copies?.includes(address));

/** Whether a merge reopens its target. */
export function reopensTarget({ source, target }: Direction): boolean {
  if (ended(source)) return false;
  return ended(target) || (parked(target) && Boolean(source.unanswered_since));
}

/** Returns a deadline of the source if the target has no earlier one, and so takes it over. */
export function inheritedDue({ source, target }: Direction, field: 'reply_due' | 'resolve_due'): number | undefined {
  const due = source[field];
  return due && due < (target[field] ?? Infinity) ? due : undefined;
}

/** Proposes which of two conversations continues. The first difference decides, and else the age. */
export function defaultDirection(a: Row, b: Row, agent: Agent, now: number): Direction {
  const preferences: ((row: Row) => boolean)[] = [
    (row) => !mayEnd(row, agent),
    // The customer can leave a chat at any moment, so it must not take over work from a thread.
    (row) => hasThread(row, now) && !ended(row),
    (row) => inChat(row) && !ended(row),
    // Of two open chats, the customer is more likely to look at the newer one.
    (row) => inChat(row) && !ended(row) && row.started_at === Math.max(a.started_at, b.started_at),
    (row) => reachesCustomer(row, now),
    // Unlike a chat that the customer has left, these keep their thread.
    (row) => row.kind === 'ticket' || (row.messaging !== undefined && reachesCustomer(row, now)),
    (row) => !ended(row),
    (row) => lostCopies({ source: row, target: row === a ? b : a }).length > 0,
    (row) => row.owner !== undefined,
  ];
  const decisive = preferences.find((holds) => holds(a) !== holds(b));
  const keepsFirst = decisive ? decisive(a) : a.started_at <= b.started_at;
  return keepsFirst ? { source: b, target: a } : { source: a, target: b };
}
