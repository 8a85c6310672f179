import type { AnswerOf } from '@parley/client';
import type { QueueView } from '../session/me';
import type { Today } from './alerts';

/** The conversations of one queue and one inbox that have not ended. */
export type Backlog = NonNullable<AnswerOf<'list'>['backlog']>[number];

export type BacklogSum = Omit<Backlog, 'queue' | 'inbox'>;

/** A queue with the number of its conversations that have an overdue SLA target; undefined while that is not known. */
export type WallQueue = QueueView & { breached?: number };

export function sumOf(rows: readonly Backlog[]): BacklogSum {
  const sum: BacklogSum = { total: 0, waiting: 0, tickets: 0, assigned: 0, overdue: 0 };
  for (const row of rows) {
    for (const of of ['total', 'waiting', 'tickets', 'assigned', 'overdue'] as const) sum[of] += row[of];
    if (row.oldest_since) sum.oldest_since = Math.min(row.oldest_since, sum.oldest_since ?? Infinity);
  }
  return sum;
}

export function groupBy(rows: readonly Backlog[], by: 'queue' | 'inbox'): Map<string, Backlog[]> {
  const groups = new Map<string, Backlog[]>();
  for (const row of rows) groups.set(row[by], [...(groups.get(row[by]) ?? []), row]);
  return groups;
}

/** Adds the number of breaches to each queue. */
export function withBreaches(queues: readonly QueueView[], rows: readonly Backlog[] | undefined): readonly WallQueue[] {
  if (!rows) return queues;
  const groups = groupBy(rows, 'queue');
  return queues.map((q) => ({ ...q, breached: sumOf(groups.get(q.id) ?? []).overdue }));
}

/**
 * Returns the queues that have conversations of one inbox, now or today, with the numbers of these conversations alone.
 * `rows` and `today` are those of the inbox. The numbers of agents stay those of the queue.
 */
export function queuesOfInbox(
  queues: readonly QueueView[],
  rows: readonly Backlog[],
  today?: ReadonlyMap<string, Today>,
): WallQueue[] {
  const groups = groupBy(rows, 'queue');
  return queues
    .filter((q) => groups.has(q.id) || today?.has(q.id))
    .map((q) => {
      const { waiting, oldest_since, tickets, overdue } = sumOf(groups.get(q.id) ?? []);
      return { ...q, waiting, oldest_since, tickets, breached: overdue, oldest_ticket: undefined, lacks: undefined };
    });
}
