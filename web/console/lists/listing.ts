import type { AnswerOf, Refusal, SendCommand } from '@parley/client';
import { number } from '../i18n';
import type { Result, Subscription, Subscriptions } from '../session/subscriptions';
import type { Became, ListQuery, ListRow } from './listTypes';
import { matchesQuery } from './matchesQuery';

export type Counts = AnswerOf<'list'>['counts'];

export interface Listed {
  counts?: Counts | undefined;
  /** Null until the first answer. */
  rows: readonly ListRow[] | null;
  total: number;
  more: boolean;
  /** A part of the cluster did not answer. */
  partial: boolean;
  /** The last request failed, so the rows are outdated. */
  failed: boolean;
  /** Conversations that no longer belong to the list but are shown while it is frozen. */
  gone: ReadonlySet<string>;
}

const NONE: ReadonlySet<string> = new Set();
/** The maximum number of missing conversations whose current state is loaded. */
const MISSING_MOST = 20;
const PAGE = 50;
const PAGE_MOST = 200;
/** The number of rows around the visible ones that are kept current with them. */
const AROUND = 15;
/** While the list is scrolled, its window follows at this interval. */
export const SCROLL_MS = 300;
/** Counts stop here, because the server would otherwise read all that a list selects. */
export const COUNT_LIMIT = 10_000;

export const shownCount = (n: number): string => (n < COUNT_LIMIT ? number(n) : `${number(COUNT_LIMIT)}+`);

/** Sends a command. Errors: Refusal. */
export type Ask = SendCommand<'list' | 'view'>;

type Page = Pick<AnswerOf<'list'>, 'rows' | 'more'> & Partial<AnswerOf<'list'>>;

interface Options {
  ask: Ask;
  subscriptions: Subscriptions;
  query: ListQuery;
  /** Whether total and counts are needed. Without them, the server can share the list between agents. */
  counted: boolean;
  /** The id of the agent who reads the list. */
  self: string;
  /** The server's time. */
  now: () => number;
}

/**
 * A list of conversations, as far as it was scrolled. A window around the visible rows is a subscription. While the
 * list is frozen no row moves, and rows show what has happened to their conversations.
 */
export class Listing {
  readonly #options: Options;
  #state: Listed = { rows: null, total: 0, more: false, partial: false, failed: false, gone: NONE };
  /** The newest state, shown when the list is no longer frozen. */
  #next: Listed | null = null;
  #held = false;
  #reading = false;
  #sight = { first: 0, last: 0 };
  /** from is the index of the window's first row, and page its last answer. */
  #window: { from: number; limit: number; subscription: Subscription; page?: Page } | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #watchers = new Set<() => void>();

  constructor(options: Options) {
    this.#options = options;
  }

  readonly state = (): Listed => this.#state;

  /** Keeps the list current while somebody watches it. */
  readonly watch = (changed: () => void): (() => void) => {
    this.#watchers.add(changed);
    if (!this.#window) this.#moveWindow();
    return () => {
      this.#watchers.delete(changed);
      if (this.#watchers.size === 0) this.#closeWindow();
    };
  };

  /** Reads the window again at once. */
  readonly refresh = (): void => this.#window?.subscription.refresh();

  /** Sets which rows are visible, by index. */
  readonly look = (first: number, last: number): void => {
    this.#sight = { first, last };
    if (this.#window && (first < this.#window.from || last >= this.#window.from + this.#window.limit))
      this.#timer ??= setTimeout(() => this.#moveWindow(), SCROLL_MS);
  };

  /** The last rows are visible: the next page is loaded. */
  readonly further = (): void => {
    const { rows, more } = this.#state;
    if (this.#reading || !more || !rows?.length) return;
    this.#reading = true;
    const { ask, query } = this.#options;
    // Whoever scrolls far goes on, so pages grow with the list.
    ask('list', { ...query, limit: Math.min(PAGE_MOST, rows.length), after: rows.at(-1)!.cursor }).then(
      (page) => {
        this.#reading = false;
        const heldBack = this.#next && this.#window?.page;
        this.#set({ ...this.#state, rows: merged(this.#state.rows ?? [], page.rows, []), more: page.more });
        if (heldBack) this.#receive({ value: heldBack });
      },
      () => (this.#reading = false), // the next scroll tries again
    );
  };

  /** Freezes the list while the pointer or the focus is on a row. Afterwards the server's last answer is shown. */
  readonly hold = (on: boolean): void => {
    this.#held = on;
    if (!on && this.#next) this.#set(this.#next);
  };

  /** Returns which of some conversations do not belong to the list any more, or may not be read. */
  async left(rows: readonly ListRow[]): Promise<Set<string>> {
    const now = await Promise.all(rows.map((r) => this.#become(r)));
    return new Set(now.filter((r) => r.left).map((r) => r.row.conv));
  }

  #closeWindow(): void {
    clearTimeout(this.#timer);
    this.#window?.subscription.close();
    this.#timer = this.#window = undefined;
  }

  #moveWindow(): void {
    const { subscriptions, query, counted } = this.#options;
    const rows = (this.#next ?? this.#state).rows ?? [];
    const { first, last } = this.#sight;
    const from = last < PAGE ? 0 : Math.min(Math.max(0, first - AROUND), rows.length);
    const limit = Math.min(PAGE_MOST, Math.max(PAGE, last + AROUND - from));
    this.#closeWindow();
    const subscription = subscriptions.subscribe(
      'list',
      { ...query, limit, after: rows[from - 1]?.cursor, count_limit: counted ? COUNT_LIMIT : 1 },
      (result) => this.#receive(result),
      { fields: counted ? undefined : ['rows', 'more'], pollMs: 3_000 },
    );
    this.#window = { from, limit, subscription };
  }

  /** Replaces the rows of the window. The rows before and after it stay, except those that are now in it. */
  #receive({ value: page, error }: Result<Page>): void {
    const current = this.#window!;
    current.page = page;
    if (!page) return this.#set({ ...this.#state, failed: true, ...(error?.do !== 'retry' && { rows: null }) });
    const old = (this.#next ?? this.#state).rows ?? [];
    const { from } = current;
    const read = new Set(page.rows.map((r) => r.conv));
    const end = page.more ? old.findLastIndex((r, i) => i >= from && read.has(r.conv)) + 1 : old.length;
    const rest = end === 0 ? [] : old.slice(end);
    const rows = merged(old.slice(0, from), page.rows, rest);
    current.from = rows.length - rest.length - page.rows.length;
    const { total = 0, counts, partial = false } = page;
    const more = rest.length > 0 ? this.#state.more : page.more;
    void this.#show({ rows, total, counts, partial, more, failed: false, gone: NONE });
  }

  async #show(next: Omit<Listed, 'rows'> & { rows: ListRow[] }): Promise<void> {
    const old = this.#state.rows;
    if (!this.#held || !old?.length) return this.#set(next);
    this.#next = next;
    const now = new Map(next.rows.map((r) => [r.conv, r]));
    const gone = new Set<string>();
    const missing = old.filter((r) => !now.has(r.conv)).slice(0, MISSING_MOST);
    for (const { row, left } of await Promise.all(missing.map((r) => this.#become(r)))) {
      now.set(row.conv, row);
      if (left) gone.add(row.conv);
    }
    if (this.#next !== next) return; // it is shown already, or a newer one has come
    this.#set({ ...next, rows: old.map((r) => now.get(r.conv) ?? r), gone });
    this.#next = next;
  }

  /**
   * The current row of a conversation that is missing in the answer, and whether it has left the list. That is not
   * assumed if its node does not answer.
   */
  async #become(old: ListRow): Promise<{ row: ListRow; left: boolean }> {
    try {
      const { row } = await this.#options.ask('view', { conv: old.conv });
      const now: Became = {
        ...row,
        active_at: row.last?.at ?? old.active_at,
        rated_at: old.rated_at,
        cursor: old.cursor,
      };
      return { row: now, left: !matchesQuery(this.#options.query, now, this.#options.self, this.#options.now()) };
    } catch (error) {
      return { row: old, left: (error as Refusal).code === 'not_found' };
    }
  }

  #set(state: Listed): void {
    this.#next = null;
    this.#state = state;
    for (const changed of this.#watchers) changed();
  }
}

/** Returns the first COUNT_LIMIT rows of a list. Errors: Refusal, and Error if a part of the cluster does not answer. */
export async function everyRow(ask: Ask, query: ListQuery): Promise<ListRow[]> {
  const rows = new Map<string, ListRow>();
  for (let after: string | undefined; ;) {
    const page = await ask('list', { ...query, limit: PAGE_MOST, ...(after === undefined ? {} : { after }) });
    if (page.partial) throw new Error('a part of the list is missing');
    for (const row of page.rows) rows.set(row.conv, row);
    if (!page.more || rows.size >= COUNT_LIMIT) return [...rows.values()].slice(0, COUNT_LIMIT);
    after = page.rows.at(-1)!.cursor;
  }
}

/** Joins three parts of a list. Rows of `page` replace the same conversations in the other parts. */
function merged(before: readonly ListRow[], page: readonly ListRow[], behind: readonly ListRow[]): ListRow[] {
  const read = new Set(page.map((r) => r.conv));
  const others = (rows: readonly ListRow[]) => rows.filter((r) => !read.has(r.conv));
  return [...others(before), ...page, ...others(behind)];
}
