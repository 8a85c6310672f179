import type { AnswerOf } from '@parley/client';
import { fold } from '../format/text';
import type { ListRow } from '../lists/listTypes';
import type { Live } from '../session/live';

export type FoundCustomers = Omit<AnswerOf<'contacts'>, 'more'>;

/** Searches customers by name or e-mail address. The server searches in steps, of which some find nobody. */
export async function findCustomers(
  live: Pick<Live, 'command'>,
  query: string,
  after?: string,
  limit?: number,
  signal?: AbortSignal,
): Promise<FoundCustomers> {
  for (let partial = false; ;) {
    const found = await live.command('contacts', { query, after, limit });
    signal?.throwIfAborted();
    partial ||= found.partial ?? false;
    if (found.contacts.length > 0 || !found.next) return { ...found, partial };
    after = found.next;
  }
}

/** The newest deleted conversations that match a filter. Only supervisors may ask. Errors: Refusal. */
export async function findDeleted(
  live: Pick<Live, 'command'>,
  filter: { text: string } | { contact: string },
): Promise<ListRow[]> {
  return (await live.command('list', { ...filter, deleted: true, limit: 200 })).rows;
}

/**
 * The customers of conversations, each once, whose name or e-mail address has the words of a query. A list also finds
 * them in messages.
 */
export function customersOf(rows: readonly ListRow[], query: string): ListRow[] {
  const words = fold(query).split(/\s+/);
  const named = rows.filter((r) => words.every((word) => fold(`${r.name} ${r.email ?? ''}`).includes(word)));
  return named.filter((r, i) => named.findIndex((other) => other.contact === r.contact) === i);
}
