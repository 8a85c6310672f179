import { ended } from '@parley/client';
import { errorText } from '../../session/errorText';
import type { ListRow } from '../listTypes';
import { count } from '../locales';

/**
 * Refusals of a transfer that the sender may overrule: nobody is there at the moment, or the conversation was there
 * before.
 */
export const ANYWAY = new Set([
  'not_accepting',
  'on_break',
  'full',
  'queue_unstaffed',
  'queue_closed',
  'queue_full',
  'transfer_loop',
]);

/**
 * The fields of a command that takes a conversation from its agent. The server refuses it if another agent has taken
 * the conversation since the row was read.
 */
export const asRead = (row: Pick<ListRow, 'conv' | 'status' | 'owner'>) => ({
  conv: row.conv,
  expect_owner: (!ended(row) && row.owner?.id) || 'none',
});

export interface Outcome {
  done: number;
  not: { number: number; why: string }[];
}

const URGENCY = ['urgent', 'high', undefined, 'low'];

/**
 * The order in which selected conversations are handled, which decides who gets the last free slots: by priority, then
 * the oldest first.
 */
export function inTurn<R extends Pick<ListRow, 'priority' | 'queued_at' | 'started_at'>>(rows: Iterable<R>): R[] {
  return [...rows].toSorted(
    (a, b) =>
      URGENCY.indexOf(a.priority) - URGENCY.indexOf(b.priority) ||
      (a.queued_at ?? a.started_at) - (b.queued_at ?? b.started_at),
  );
}

/**
 * Applies a command to several conversations, one after the other, and continues after errors. say: the reason of a
 * refusal.
 */
export async function each<R extends { number: number }>(
  rows: readonly R[],
  run: (row: R) => Promise<unknown>,
  say: (error: unknown, row: R) => string = errorText,
): Promise<Outcome> {
  const out: Outcome = { done: 0, not: [] };
  for (const row of rows) {
    try {
      await run(row);
      out.done++;
    } catch (error) {
      out.not.push({ number: row.number, why: say(error, row) });
    }
  }
  return out;
}

/** `11 resolved, 1 not. #4790: This conversation has ended`. of: the text for the successful ones. */
export function summary({ done, not }: Outcome, of: (n: number) => string): string {
  const first = not[0];
  return first
    ? count('someNot', not.length, { done: of(done), number: first.number, why: first.why.replace(/\.$/, '') })
    : of(done);
}

/** The numbers of the refused conversations, by reason. */
export function byReason(not: Outcome['not']): [why: string, numbers: number[]][] {
  const all = new Map<string, number[]>();
  for (const { why, number } of not) {
    if (!all.has(why)) all.set(why, []);
    all.get(why)!.push(number);
  }
  return [...all];
}
