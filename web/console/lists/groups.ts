import type { Row } from '@parley/client';
import type { Key } from '../i18n';
import type { Me, QueueView } from '../session/me';
import { hidesQueues } from '../session/role';
import { threadWithNews } from '../side/threads';

export type GroupName = 'reply' | 'customer' | 'parked' | 'invited' | 'done';

export interface Group {
  name: GroupName;
  title: Key;
  rows: Row[];
}

export const LIVE = new Set(['open', 'pending', 'on_hold', 'snoozed']);

const PARKED = new Set(['pending', 'on_hold', 'snoozed']);

/** Assigned, and waiting for the customer, a third party or a time. */
export function parked(row: Pick<Row, 'status'>): boolean {
  return PARKED.has(row.status);
}

/** Whether this agent has the conversation. */
export function owns(row: Pick<Row, 'owner' | 'status'>, self: string): boolean {
  return row.owner?.id === self && LIVE.has(row.status);
}

/** Whether this agent takes part in a colleague's conversation (F48). */
export function takesPart({ participants }: Pick<Row, 'participants'>, self: string): boolean {
  return participants?.some((a) => a.id === self) ?? false;
}

/** What a colleague asks this agent, if that is not answered yet. */
export function asked({ invited }: Pick<Row, 'invited'>, self: string) {
  return invited?.find((i) => i.agent.id === self);
}

/**
 * The text of a question to this agent, with a place for the name of who asks; if the queue asks, that is who does not
 * reply.
 */
export function questionWords({ transfer, unattended }: NonNullable<Row['invited']>[number]): Key {
  if (unattended) return 'lateTakeOver';
  return transfer ? 'asksToTakeOver' : 'invitesYou';
}

/**
 * Whether an agent may take a conversation: members of its queue may. Until the server has told of the queues, as if
 * they were one.
 */
export function takes(queues: readonly QueueView[] | null, { queue, status }: Pick<Row, 'queue' | 'status'>): boolean {
  const found = queues?.find((q) => q.id === queue.id);
  // What has ended may be in a queue that others serve instead.
  return queues === null || (found ? !found.read_only : status !== 'new' && status !== 'bot');
}

/** Whether an agent serves no queue: nothing will be offered, and there is nothing to pick. */
export const inNoQueue = (queues: readonly QueueView[] | null) =>
  !hidesQueues() && queues !== null && queues.every((q) => q.read_only);

/** How many tickets wait in the agent's queues. */
export const ticketsToPick = (queues: readonly QueueView[] | null): number =>
  (queues ?? []).reduce((n, q) => n + (q.read_only ? 0 : (q.tickets ?? 0)), 0);

/** Resolved, also while that can be undone. */
export function resolved(row: Pick<Row, 'status' | 'resolve_at'>): boolean {
  return row.status === 'resolved' || row.resolve_at !== undefined;
}

/** Whether this agent has to answer the conversation. */
export function mine(row: Row, self: string): boolean {
  return owns(row, self) && row.resolve_at === undefined;
}

/** Whether an agent has to act next: the customer waits for a reply, a snooze has ended, or a third party has answered. */
export function needsAgent(row: Pick<Row, 'unanswered_since' | 'snooze_ended_at' | 'sides' | 'last'>): boolean {
  return (row.unanswered_since ?? row.snooze_ended_at ?? threadWithNews(row)) !== undefined;
}

/** Whether a conversation is or was a colleague's, so that this agent may neither reopen nor assign it (T19, T29). */
export function heldByOther(
  { owner, status }: Pick<Row, 'owner' | 'status'>,
  self: { id: string; role: string },
): boolean {
  return self.role === 'agent' && status !== 'new' && owner !== undefined && owner.id !== self.id;
}

/** Since when the current side has had to answer. */
export function since(row: Row): number {
  return (
    row.unanswered_since ??
    row.snooze_ended_at ??
    threadWithNews(row)?.at ??
    row.last?.at ??
    row.assigned_at ??
    row.started_at
  );
}

/**
 * The maximum difference between the clocks of two nodes, one of which reports the end of a conversation and the other
 * its release by the agent.
 */
const CLOCKS_MS = 5_000;

/**
 * Returns when the agent finished a conversation that has ended; 0 if they did not. `left` is when
 * it last freed their slot, if `me.done` still has that.
 */
function doneAt(row: Row, self: string, left: number | undefined): number {
  const end = row.ended_at ?? row.resolve_at ?? 0;
  // The owner of an ended conversation is its last agent, who may have given it back before.
  if (row.owner?.id === self && (resolved(row) || left === undefined)) return end;
  return row.ended_at !== undefined && left !== undefined && left >= end - CLOCKS_MS ? left : 0;
}

/**
 * The agent's work in groups: customers who wait for an answer and snoozes that have ended, chats before tickets
 * and the longest wait first; customers who have got an answer, the newest first; parked conversations, the next to
 * come back first; those of colleagues in which the agent takes part (an open invitation is an offer); conversations
 * that the agent had when they ended today, as the server reports or this page has seen. Empty groups are omitted.
 * today: the start of the day in the server's time; the server reports more than a day, and also returned conversations.
 */
export function groups(rows: Iterable<Row>, self: string, me: Me | null, today = 0): Group[] {
  const reply: Row[] = [];
  const customer: Row[] = [];
  const later: Row[] = [];
  const invited: Row[] = [];
  const done: [number, Row][] = [];
  const told = new Map(me?.done?.map((d) => [d.conv, d.at]));
  for (const row of rows) {
    if (row.deleted_at || row.merged_into) continue;
    if (mine(row, self)) (parked(row) ? later : needsAgent(row) ? reply : customer).push(row);
    else if (takesPart(row, self)) invited.push(row);
    // It was reopened or has another owner, so it is no longer done.
    if (!resolved(row) && row.status !== 'closed') continue;
    const at = doneAt(row, self, told.get(row.conv));
    if (at > 0 && at >= today) done.push([at, row]);
  }
  reply.sort((a, b) => Number(a.kind === 'ticket') - Number(b.kind === 'ticket') || since(a) - since(b));
  customer.sort((a, b) => since(b) - since(a));
  later.sort((a, b) => (a.snoozed_until ?? Infinity) - (b.snoozed_until ?? Infinity) || since(b) - since(a));
  invited.sort((a, b) => since(b) - since(a));
  done.sort((a, b) => b[0] - a[0]);
  const all: Group[] = [
    { name: 'reply', title: 'needsReply', rows: reply },
    { name: 'customer', title: 'withCustomer', rows: customer },
    { name: 'parked', title: 'parked', rows: later },
    { name: 'invited', title: 'invitations', rows: invited },
    { name: 'done', title: 'doneToday', rows: done.map(([, row]) => row) },
  ];
  return all.filter((g) => g.rows.length > 0);
}

let last: { rows: ReadonlyMap<string, Row>; self: string; me: Me | null; today: number; groups: Group[] } | undefined;

/** The groups of the current state. Side bar and list use the same object, which is computed once. */
export function grouped(rows: ReadonlyMap<string, Row>, self: string, me: Me | null, today: number): Group[] {
  if (last?.rows !== rows || last.self !== self || last.me !== me || last.today !== today)
    last = { rows, self, me, today, groups: groups(rows.values(), self, me, today) };
  return last.groups;
}
