import type { Event } from '@parley/client';

/** A part of a target's draft that was written for the customer of a source. It goes back after an undo. */
export interface DraftPart {
  source: string;
  /** The draft as it was before the part. */
  before: string;
  /** The part as it was added. The agent may have changed both texts since. */
  text: string;
}

/** What decides whether an attached file goes back to a source after an undo. */
export interface FileOrigin {
  /** The source in which the file was attached, or for whose customer. */
  mergedFrom?: string | undefined;
  /** The conversations that were merged into the file's conversation when the file was attached to the reply. */
  sources?: readonly string[] | undefined;
}

export const PARAGRAPH = '\n\n';

/** Returns where a part begins in the present draft. */
function startOf(draft: string, { before, text }: DraftPart): number {
  if (before === '') return 0;
  if (draft.startsWith(before + PARAGRAPH)) return before.length;
  const unchanged = draft.lastIndexOf(text);
  if (unchanged >= 0) return unchanged;
  return draft.split(PARAGRAPH).slice(0, before.split(PARAGRAPH).length).join(PARAGRAPH).length;
}

/** Splits a draft into the text that stays, and the text that was written for a source. */
export function splitDraft(draft: string, parts: readonly DraftPart[], source: string): [stays: string, goes: string] {
  const starts = parts.map((part) => startOf(draft, part));
  const pieces = [0, ...starts].map((start, i) => draft.slice(start, starts[i]).trim());
  const joined = (goes: boolean) =>
    pieces.filter((piece, i) => piece !== '' && (parts[i - 1]?.source === source) === goes).join(PARAGRAPH);
  return [joined(false), joined(true)];
}

/**
 * Returns the source whose customer a new draft answers: the one that has brought the last message, or that was merged
 * while the target's own customer was waiting for nothing.
 */
export function answeredSource(events: readonly Event[], target: string): string | undefined {
  let merged: string | undefined;
  for (const event of events.toReversed()) {
    if (event.ev === 'merged' && event.body.into === target) merged ??= event.body.conv;
    if (event.ev !== 'message') continue;
    const { from, note, merged_through } = event.body;
    if (from.kind === 'customer') return merged_through;
    if (from.kind === 'agent' && !note) break;
  }
  return merged;
}
