import type { Row } from '@parley/client';
import type { Queue } from '../settings/model/config';

/** What becomes of one's conversations when one signs out: so many go back to their queue now or later, or stay. */
export interface SignOutImpact {
  now: number;
  later: number;
  stay: number;
}

/** By the rule of each queue for lost agents (docs/internals/rules.md, T21 and T27). */
export function signOutImpact(rows: readonly Row[], queues: readonly Queue[]): SignOutImpact {
  const of: SignOutImpact = { now: 0, later: 0, stay: 0 };
  for (const row of rows) {
    const rule = queues.find((q) => q.id === row.queue.id)?.agent_lost ?? 'requeue';
    const waits = row.unanswered_since !== undefined && row.customer_online;
    of[rule === 'keep' ? 'stay' : rule === 'requeue' && waits ? 'now' : 'later'] += 1;
  }
  return of;
}
