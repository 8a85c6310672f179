import { fold } from '../format/text';
import type { Became, ListQuery } from './listTypes';

/**
 * Whether a conversation still matches a query, at any position. It was in the list before, so what never changes is
 * not compared: its customer, inbox, channel and style, when it started, the figures that have counted it, and that it
 * has breached a target. Only a merge takes the last two back.
 */
export function matchesQuery(query: ListQuery, row: Became, self: string, now: number): boolean {
  const { queue, owner, status, score, kind = 'live', labels = [], attributes = {}, participants = [] } = row;
  const ended = row.ended_at !== undefined;
  if (query.unassigned && (ended || owner || status === 'bot')) return false;
  if (query.priority && query.priority !== (row.priority ?? 'normal')) return false;
  if (query.sla === 'overdue' && now < Math.min(row.reply_due ?? Infinity, row.resolve_due ?? Infinity)) return false;
  if (query.team && !owner && !ended) return false;
  if (query.ended !== undefined && query.ended !== ended) return false;
  if ((query.deleted ?? false) !== (row.deleted_at !== undefined)) return false;
  if (query.merged !== undefined && query.merged !== (row.merged_into !== undefined)) return false;
  if (row.merged_into && (query.sla || query.figure === 'abandoned')) return false;
  // Whoever took part in a conversation has it in this list again when it ends.
  if (query.mine && !ended && owner?.id !== self && !participants.some((p) => p.id === self)) return false;
  if (query.labels?.some((l) => !labels.includes(l))) return false;
  if (Object.entries(query.attributes ?? {}).some(([key, wanted]) => !hasValue(attributes[key], wanted))) return false;
  if (query.commented && !row.comment) return false;
  const text = fold([row.name, row.email, `#${row.number}`, row.subject, row.last?.text].join('\n'));
  if (
    fold(query.text ?? '')
      .split(/\s+/)
      .some((word) => !text.includes(word))
  )
    return false;
  const of: ListQuery = { queue: query.figure ? query.queue : queue.id, owner: owner?.id, status, kind, score };
  return (['queue', 'owner', 'status', 'kind', 'score'] as const).every(
    (name) => query[name] === undefined || query[name] === of[name],
  );
}

/** Whether the value of an attribute is the wanted one, or in a list of them, in which '' means not set. */
function hasValue(value: unknown, wanted: unknown): boolean {
  if (!Array.isArray(wanted)) return fold(String(value)) === fold(String(wanted));
  return wanted.includes(String((value as string | boolean | undefined) ?? ''));
}
