import { ended, Refusal, type SendCommand } from '@parley/client';
import type { ListRow } from '../listTypes';

/** The most conversations that one `announce` takes. */
const BATCH = 50;

export interface ReplyResult {
  sent: number;
  /** How many conversations were left out, because their customers had the text already. */
  repeated: number;
  /** The errors by conversation. */
  failed: Map<string, unknown>;
}

/** Returns the conversations that can get a reply. Chats come first, so a customer who also has a ticket reads it at once. */
export function replyOrder(rows: readonly ListRow[]): string[] {
  return rows
    .filter((r) => !ended(r))
    .toSorted((a, b) => Number(a.kind === 'ticket') - Number(b.kind === 'ticket'))
    .map((r) => r.conv);
}

/**
 * Sends a text to conversations, and once more to those that had a temporary error, such as a change of their leader.
 * The server recognises a repetition. After an abort the remaining conversations have no result.
 */
export async function replyToAll(
  call: SendCommand<'announce'>,
  convs: readonly string[],
  text: string,
  signal: AbortSignal,
  progress: (done: number) => void,
): Promise<ReplyResult> {
  const result: ReplyResult = { sent: 0, repeated: 0, failed: new Map() };
  const waiting = [...convs];
  const retried = new Set<string>();
  while (waiting.length > 0 && !signal.aborted) {
    const batch = waiting.splice(0, BATCH);
    try {
      const { sent, repeated, failed = [] } = await call('announce', { convs: batch, text });
      result.sent += sent;
      result.repeated += repeated;
      for (const { index, error } of failed) {
        const conv = batch[index]!;
        const refusal = new Refusal(error);
        if (refusal.do === 'retry' && !retried.has(conv)) {
          retried.add(conv);
          waiting.push(conv);
        } else result.failed.set(conv, refusal);
      }
    } catch (error) {
      // Any other error of a whole command would be that of the next ones too.
      const rest = (error as Refusal).code === 'not_found' ? [] : waiting.splice(0);
      for (const conv of [...batch, ...rest]) result.failed.set(conv, error);
    }
    progress(convs.length - waiting.length);
  }
  return result;
}
