import type { AnswerOf, Refusal, SendCommand } from '@parley/client';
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
/** The number of rows around the visible ones that are loaded again with them. */
const AROUND = 15;
/** Lists are snapshots. They are loaded again when something may have changed, but not more often than this. */
export const AGAIN_MS = 2_000;
/** A list that takes longer, such as one that reads the texts of years, pauses so many times as long as it took. */
const SLOW_PAUSE = 5;
const PAUSE_MOST_MS = 60_000;
/** Counts stop here, because the server would otherwise read all that a list selects. */
export const COUNT_LIMIT = 10_000;

/** Sends a command. Errors: Refusal. */
export type Ask = SendCommand<'list' | 'view'>;

/**
 * A list of conversations, as far as it was scrolled. The visible part is kept up to date. While it is frozen no row
 * moves, and rows show what has happened to their conversations.
 */
export class Listing {
  readonly #ask: Ask;
  readonly #query: ListQuery;
  readonly #self: string;
  readonly #now: () => number;
  #state: Listed = { rows: null, total: 0, more: false, partial: false, failed: false, gone: NONE };
  /** The newest state, shown when the list is no longer frozen. */
  #next: Listed | null = null;
  #held = false;
  #reading = false;
  #wanted = false;
  #sight = { first: 0, last: 0 };
  /** The rows that were loaded last, by index; `last` is exclusive. */
  #fresh = { first: 0, last: 0 };
  /** The earliest time of the next refresh. */
  #notBefore = Number.NEGATIVE_INFINITY;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #watchers = new Set<() => void>();

  /** self: the id of the agent who reads the list. */
  constructor(ask: Ask, query: ListQuery, self: string, now: () => number = () => performance.now()) {
    this.#ask = ask;
    this.#query = query;
    this.#self = self;
    this.#now = now;
  }

  readonly state = (): Listed => this.#state;

  /** Loads the list while somebody watches it. */
  readonly watch = (changed: () => void): (() => void) => {
    this.#watchers.add(changed);
    this.refresh();
    return () => {
      this.#watchers.delete(changed);
      if (this.#watchers.size === 0) clearTimeout(this.#timer);
    };
  };

  /** Something may have changed: the visible part is loaded again soon. */
  readonly refresh = (): void => {
    clearTimeout(this.#timer);
    if (this.#watchers.size === 0) return;
    if (this.#reading) {
      this.#wanted = true;
      return;
    }
    const wait = this.#notBefore - this.#now();
    if (wait > 0) this.#timer = setTimeout(this.refresh, wait);
    else void this.#load(() => this.#again());
  };

  /** Sets which rows are visible, by index. */
  readonly look = (first: number, last: number): void => {
    this.#sight = { first, last };
    if (first < this.#fresh.first || last > this.#fresh.last) this.refresh();
  };

  /** The last rows are visible: the next page is loaded. */
  readonly further = (): void => {
    const last = this.#state.rows?.at(-1);
    if (this.#reading || !this.#state.more || !last) return;
    void this.#load(async () => {
      // Whoever scrolls far goes on, so pages grow with the list.
      const page = await this.#page(Math.min(PAGE_MOST, this.#state.rows!.length), last.cursor);
      const rows = merged(this.#state.rows!, page.rows, []);
      if (this.#fresh.last === this.#state.rows!.length) this.#fresh.last = rows.length;
      this.#wanted ||= this.#next !== null; // The frozen state does not contain the new page.
      this.#set({ ...this.#state, ...page, rows });
    });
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

  async #load(read: () => Promise<void>): Promise<void> {
    this.#reading = true;
    const began = this.#now();
    this.#notBefore = began + AGAIN_MS;
    try {
      await read();
      const took = this.#now() - began;
      if (took > AGAIN_MS) this.#notBefore = began + Math.min(SLOW_PAUSE * took, PAUSE_MOST_MS);
    } catch (error) {
      // A page that has just been loaded is not connected yet. The list is refreshed as soon as it is.
      if (this.#state.rows === null && (error as Refusal).code === 'no_connection') {
        this.#reading = this.#wanted = false;
        this.#notBefore = Number.NEGATIVE_INFINITY;
        return;
      }
      this.#set({ ...this.#state, failed: true });
    }
    this.#reading = false;
    // After a restart of a server its conversations may be missing for some seconds.
    if (this.#wanted || this.#state.partial || this.#state.failed) {
      this.#wanted = false;
      this.refresh();
    }
  }

  async #page(limit: number, after?: string): Promise<Omit<Listed, 'gone'> & { rows: ListRow[] }> {
    const {
      rows,
      total,
      more,
      counts,
      partial = false,
    } = await this.#ask('list', { ...this.#query, limit, ...(after === undefined ? {} : { after }) });
    return { rows, total, more, counts, partial, failed: false };
  }

  /** Loads the visible part again. The rows before and after it stay, except those that are now in this part. */
  async #again(): Promise<void> {
    const old = (this.#next ?? this.#state).rows ?? [];
    const { first, last } = this.#sight;
    const from = last < PAGE ? 0 : Math.min(Math.max(0, first - AROUND), old.length);
    const page = await this.#page(Math.min(PAGE_MOST, Math.max(PAGE, last + AROUND - from)), old[from - 1]?.cursor);
    const read = new Set(page.rows.map((r) => r.conv));
    const end = page.more ? old.findLastIndex((r, i) => i >= from && read.has(r.conv)) + 1 : old.length;
    const rest = end === 0 ? [] : old.slice(end);
    const rows = merged(old.slice(0, from), page.rows, rest);
    this.#fresh = { first: from, last: rows.length - rest.length };
    await this.#show({ ...page, rows, more: rest.length > 0 ? this.#state.more : page.more, gone: NONE });
  }

  async #show(next: Omit<Listed, 'rows'> & { rows: ListRow[] }): Promise<void> {
    const old = this.#state.rows;
    if (!this.#held || !old?.length) return this.#set(next);
    const now = new Map(next.rows.map((r) => [r.conv, r]));
    const gone = new Set<string>();
    const missing = old.filter((r) => !now.has(r.conv)).slice(0, MISSING_MOST);
    for (const { row, left } of await Promise.all(missing.map((r) => this.#become(r)))) {
      now.set(row.conv, row);
      if (left) gone.add(row.conv);
    }
    if (!this.#held) return this.#set(next);
    this.#set({ ...next, rows: old.map((r) => now.get(r.conv) ?? r), gone });
    this.#next = next;
  }

  /**
   * The current row of a conversation that is missing in the answer, and whether it has left the list. That is not
   * assumed if its node does not answer.
   */
  async #become(old: ListRow): Promise<{ row: ListRow; left: boolean }> {
    try {
      const { row } = await this.#ask('view', { conv: old.conv });
      const now: Became = {
        ...row,
        active_at: row.last?.at ?? old.active_at,
        rated_at: old.rated_at,
        cursor: old.cursor,
      };
      return { row: now, left: !matchesQuery(this.#query, now, this.#self) };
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
