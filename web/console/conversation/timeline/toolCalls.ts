import type { Line, ToolNote } from './line';

/** The loaded notes of one call of a tool. */
export interface ToolCallItem {
  kind: 'tool';
  key: string;
  at: number;
  seqs: number[];
  /** The latest step. `followed_up` is one only if no other is loaded. */
  step: ToolNote;
  /** A linked ticket was created for the call. */
  followedUp?: boolean;
  /** The first note, with the arguments as its text; undefined until its page is loaded. */
  arguments?: Line;
  /** The note that has the result, with that as its text. */
  result?: Line;
  /** Who has approved or declined the call. */
  reviewer?: { name: string; approved: boolean };
  /** It is shown inside another conversation. */
  readOnly?: boolean;
}

const isStep = (item: { kind: string }): item is Line & { tool: ToolNote } =>
  item.kind === 'line' && (item as Line).tool !== undefined;

/**
 * Replaces the notes of each call by one item. It stands at the latest note, so that a late result is seen, and
 * loading an earlier page does not move it.
 */
export function joinToolCalls<T extends { kind: string }>(items: T[]): (T | ToolCallItem)[] {
  const calls = new Map<number, ToolCallItem>();
  for (const item of items)
    if (isStep(item)) calls.set(item.tool.call, withNote(calls.get(item.tool.call), item, item.tool));
  if (calls.size === 0) return items;
  return items.flatMap((item): (T | ToolCallItem)[] => {
    if (!isStep(item)) return [item];
    const call = calls.get(item.tool.call)!;
    return call.seqs.at(-1) === item.seq ? [call] : [];
  });
}

function withNote(before: ToolCallItem | undefined, note: Line, step: ToolNote): ToolCallItem {
  const seqs = [...(before?.seqs ?? []), note.seq];
  const call: ToolCallItem = { ...before, kind: 'tool', key: `t${step.call}`, at: note.at, seqs, step };
  if (step.state === 'followed_up') return { ...call, step: before?.step ?? step, followedUp: true };
  const data = { ...note, text: note.quoted ?? '' };
  if (note.seq === step.call) call.arguments = data;
  else if (note.quoted || note.deleted) call.result = data;
  if (note.who.kind !== 'bot' && (step.state === 'running' || step.reason === 'not_approved'))
    call.reviewer = { name: (note.who.program ?? note.who).name, approved: step.state === 'running' };
  return call;
}

/** Returns a call of a merged conversation as its target shows it. */
export function readOnlyCall(call: ToolCallItem, conv: string): ToolCallItem {
  const part = (line: Line | undefined) => line && { ...line, key: `${conv} ${line.key}`, readOnly: true };
  const key = `${conv} ${call.key}`;
  return { ...call, key, readOnly: true, arguments: part(call.arguments), result: part(call.result) };
}
