import type { BodyOf, Hit, SearchOK } from '@parley/client';

export interface Found extends Partial<Omit<SearchOK, 'hits'>> {
  /** Null until the first answer. */
  hits: readonly Hit[] | null;
  /** Why the last request failed. */
  error?: unknown;
}

/** Sends a command. Errors: Refusal. */
type Ask = (cmd: 'search', body: BodyOf<'search'>) => Promise<SearchOK>;

/** The conversations that contain a text, as far as they were loaded. */
export class Search {
  readonly query: string;
  readonly #ask: Ask;
  #state: Found = { hits: null };
  #latest = 0;
  #watchers = new Set<() => void>();

  constructor(ask: Ask, query: string) {
    this.#ask = ask;
    this.query = query;
  }

  readonly state = (): Found => this.#state;

  readonly watch = (changed: () => void): (() => void) => {
    this.#watchers.add(changed);
    return () => void this.#watchers.delete(changed);
  };

  /** Searches again from the first page. */
  readonly load = (): Promise<void> => this.#page([]);

  /** Loads the next page. */
  readonly more = (): Promise<void> => this.#page(this.#state.hits ?? [], this.#state.next);

  async #page(before: readonly Hit[], after?: string): Promise<void> {
    const request = ++this.#latest;
    let next: Found;
    try {
      const page = await this.#ask('search', { query: this.query, after });
      // A conversation with a newer message moves to another page.
      const hits = [...before, ...page.hits.filter((h) => !before.some((b) => b.conv === h.conv))];
      next = { ...page, hits, ...(page.at_least && { total: hits.length, at_least: page.next !== undefined }) };
    } catch (error) {
      next = { ...this.#state, error };
    }
    if (request !== this.#latest) return;
    this.#state = next;
    for (const changed of this.#watchers) changed();
  }
}

/** Cuts a snippet at its matches. Every second part, beginning with the second one, is a match. */
export function atMatches({ snippet, marks = [] }: Pick<Hit, 'snippet' | 'marks'>): string[] {
  const points = [...snippet];
  return [0, ...marks].map((from, i) => points.slice(from, marks[i]).join(''));
}

/** The filters that a query can have (service/conversations/search.go). */
export const FILTERS = ['from', 'queue', 'label', 'status', 'is', 'before', 'after'] as const;
export type Filter = (typeof FILTERS)[number];

export const EXAMPLE = 'from:anna queue:sales before:2026-11-01 refund';

const FILTERING = new RegExp(`(?:^|\\s)(${FILTERS.join('|')}):("[^"]*|[^\\s"]*)$`, 'i');
const MOST = 8;

/**
 * Returns the values that the filter at the end of a query can have, or null if the query does not end with a filter.
 * values has the names that can follow each filter.
 */
export function valuesFor(
  query: string,
  values: Record<Filter, readonly string[]>,
): { filter: Filter; values: string[] } | null {
  const [, name, typed] = FILTERING.exec(query) ?? [];
  if (name === undefined) return null;
  const filter = name.toLowerCase() as Filter;
  const start = typed!.replace('"', '').toLocaleLowerCase();
  return { filter, values: values[filter].filter((v) => v.toLocaleLowerCase().includes(start)).slice(0, MOST) };
}

/** The query with a value for the filter at its end. */
export function withValue(query: string, value: string): string {
  return `${query.replace(/:("[^"]*|[^\s"]*)$/, ':')}${/\s/.test(value) ? `"${value}"` : value} `;
}

/** The query with the beginning of another filter. */
export function withFilter(query: string, filter: Filter): string {
  return `${query.trimEnd()} ${filter}:`.trimStart();
}
