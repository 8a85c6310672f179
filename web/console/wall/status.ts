import { lateness, unattendable } from '../session/me';
import type { IconName } from '../ui/Icon';
import { oldTicket } from './alerts';
import type { WallQueue } from './backlog';
import type { Key } from './locales';

export type Tone = '' | 'warn' | 'bad';

/** The icon of each tone, so that its meaning does not depend on colour. */
export const MARK: Record<Tone, IconName> = { '': 'check', warn: 'warn', bad: 'oct' };

/** The words for a wait that is near or past the queue's time for a reply. */
export const LATENESS: Record<Exclude<Tone, ''>, Key> = { warn: 'atRisk', bad: 'pastLimit' };

/** The fields of a queue that a wall display has too. */
export type QueueState = Pick<
  WallQueue,
  'waiting' | 'oldest_since' | 'reply_ms' | 'accepting' | 'closed' | 'tickets' | 'oldest_ticket' | 'breached'
>;

export interface Status {
  tone: Tone;
  icon: IconName;
  word?: Key;
  /** The place of the problem among all problems, 0 for the worst. It is missing if there is no problem. */
  rank?: number;
}

export const waitTone = (q: QueueState, now: number): Tone =>
  q.oldest_since && !unattendable(q) ? lateness(now - q.oldest_since, q.reply_ms) : '';

/** Whether chats wait in an open queue in which no agent is online. */
export const isUnstaffed = (q: QueueState): boolean => q.waiting > 0 && q.accepting === 0 && !q.closed;

/**
 * Returns the worst problem of some queues. There is a tick only if they are known to have none. `alerted`: a metric is
 * beyond its alert threshold.
 */
export function statusOf(queues: readonly QueueState[], now: number, alerted = false): Status {
  const attended = queues.filter((q) => !unattendable(q));
  const problems: [has: boolean, tone: Tone, word: Key][] = [
    [queues.some((q) => q.breached), 'bad', 'breachedChip'],
    [attended.some(isUnstaffed), 'bad', 'nobodyOnline'],
    [attended.some((q) => waitTone(q, now) === 'bad'), 'bad', 'pastLimit'],
    [alerted, 'bad', 'beyondThreshold'],
    [attended.some((q) => waitTone(q, now) === 'warn'), 'warn', 'atRisk'],
    [attended.some((q) => q.tickets && q.accepting === 0), 'warn', 'nobodyOnline'],
    [attended.some((q) => oldTicket(q.oldest_ticket, now)), 'warn', 'oldTickets'],
  ];
  const rank = problems.findIndex(([has]) => has);
  const [, tone = '', word] = problems[rank] ?? [];
  if (tone) return { tone, icon: MARK[tone], word, rank };
  if (queues.some((q) => unattendable(q) && q.waiting + (q.tickets ?? 0) > 0)) return { tone, icon: 'moon' };
  return { tone, icon: queues.some((q) => q.breached === undefined) ? 'dots' : 'check' };
}

const LAST = Number.MAX_SAFE_INTEGER;

/**
 * Sorts the rows of a table by their marks, and those with the same problem by their longest wait. Rows without a
 * problem keep their order, so that they do not move with every chat.
 */
export function worstFirst<T extends { oldest_since?: number }>(rows: readonly T[], status: (row: T) => Status): T[] {
  return rows
    .map((row) => {
      const { rank = LAST } = status(row);
      return { row, rank, since: rank === LAST ? LAST : (row.oldest_since ?? LAST) };
    })
    .sort((a, b) => a.rank - b.rank || a.since - b.since)
    .map(({ row }) => row);
}
