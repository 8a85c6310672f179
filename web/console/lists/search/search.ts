import type { Hit, SearchOK } from '@parley/client';
import { PAGES_MOST, subscribePages } from '../../session/subscribePages';
import type { Result, Subscription, Subscriptions } from '../../session/subscriptions';

export interface Found extends Partial<Omit<SearchOK, 'hits'>> {
  /** Null until the first answer. */
  hits: readonly Hit[] | null;
  /** Why the last request failed. */
  error?: unknown;
}

/**
 * The conversations that contain a text, as far as they were loaded. While somebody watches, all pages are read again
 * when a conversation or a text is removed.
 */
export class Search {
  readonly query: string;
  readonly #subscriptions: Subscriptions;
  #state: Found = { hits: null };
  #pages = { wanted: 1, loaded: 0 };
  #subscription: Subscription | undefined;
  #watchers = new Set<() => void>();

  constructor(subscriptions: Subscriptions, query: string) {
    this.#subscriptions = subscriptions;
    this.query = query;
  }

  readonly state = (): Found => this.#state;

  readonly watch = (changed: () => void): (() => void) => {
    this.#watchers.add(changed);
    if (this.#watchers.size === 1 && this.query !== '') this.#subscribe();
    return () => {
      this.#watchers.delete(changed);
      if (this.#watchers.size === 0) this.#subscription?.close();
    };
  };

  /** Reads all pages again. */
  readonly refresh = (): void => this.#subscription?.refresh();

  /** Loads the next page. */
  readonly more = (): void => {
    this.#pages.wanted = this.#pages.loaded + 1;
    this.#subscribe();
  };

  #subscribe(): void {
    this.#subscription?.close();
    this.#subscription = subscribePages(this.#subscriptions, 'search', { query: this.query }, this.#receive, {
      count: this.#pages.wanted,
      next: (page) => page.next,
      onlyRemovals: true,
      pauseMs: 5_000, // a retention period removes conversations all day
    });
  }

  readonly #receive = ({ value: pages = [], error }: Result<SearchOK[]>): void => {
    // A conversation with a newer message moves to another page.
    const found = new Map(pages.flatMap((page) => page.hits).map((hit) => [hit.conv, hit]));
    // Somebody reads one hit after the other, so those that were shown keep their order.
    const shown = this.#state.partial ? [] : (this.#state.hits ?? []).map((hit) => hit.conv);
    const hits = [...new Set([...shown, ...found.keys()])].flatMap((conv) => found.get(conv) ?? []);
    const last = pages.at(-1);
    this.#pages.loaded = pages.length;
    this.#state = {
      ...last,
      ...(last?.at_least && { total: hits.length, at_least: last.next !== undefined }),
      ...(pages.length >= PAGES_MOST && { next: undefined }),
      hits: last ? hits : null,
      error,
    };
    for (const changed of this.#watchers) changed();
  };
}

/** Cuts a snippet at its matches. Every second part, beginning with the second one, is a match. */
export function atMatches({ snippet, marks = [] }: Pick<Hit, 'snippet' | 'marks'>): string[] {
  const points = [...snippet];
  return [0, ...marks].map((from, i) => points.slice(from, marks[i]).join(''));
}

/** The filters that a query can have (service/conversations/search.go). */
export const FILTERS = ['from', 'queue', 'inbox', 'label', 'status', 'is', 'before', 'after'] as const;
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
