import { ended, type Row, type SendCommand } from '@parley/client';
import type { Store } from '../session/store';
import { SLOW_POLL_MS, type Subscriptions } from '../session/subscriptions';
import type { ListQuery, ListRow } from './listTypes';

/** How many rows are loaded at a time. */
export const DONE_PAGE = 50;

/**
 * The server looks only at conversations that began within this time, so that it does not read the
 * agent's whole history. Older ones are known from `me.done`.
 */
const BEGAN_WITHIN_MS = 14 * 86_400_000;

interface Options {
  self: string;
  store: Store;
  subscriptions: Pick<Subscriptions, 'subscribe'>;
  ask: SendCommand<'list'>;
  /** Puts the present row of a conversation into the store, or removes it. Errors: Refusal. */
  view: (conv: string) => Promise<unknown>;
}

/**
 * Keeps the conversations that an agent has ended today complete. `me.done` names only the last
 * 50, and no event tells of a deletion or a restore. So the page subscribes to their number, and
 * reads their list into `State.done` when that number differs from what it knows.
 */
export class DoneToday {
  readonly #options: Options;
  #today = 0;
  /** How many of the newest rows are loaded. */
  #wanted = DONE_PAGE;
  #reading = Promise.resolve();

  constructor(options: Options) {
    this.#options = options;
  }

  /**
   * Follows the day that begins at `today`, until the returned function is called. Unless the
   * list is open, the server counts again only after a deletion or a restore.
   */
  follow(today: number, open: boolean): () => void {
    const { store, subscriptions } = this.#options;
    if (today !== this.#today) {
      this.#today = today;
      this.#wanted = DONE_PAGE;
      store.set({ done: [] });
    }
    return subscriptions.subscribe(
      'list',
      { ...this.#query(), limit: 1 },
      ({ value }) => {
        if (!value || value.partial) return;
        // After a failure the next number, or opening the list, tries again.
        this.#reading = this.#reading.then(() => this.#compare(value.total)).catch(() => {});
      },
      { fields: ['total'], onlyRemovals: open ? undefined : true, pollMs: SLOW_POLL_MS },
    ).close;
  }

  /** Loads the next rows. Errors: Refusal. */
  async more(): Promise<void> {
    const { store } = this.#options;
    this.#wanted += DONE_PAGE;
    await this.#load(unloaded(store.state).slice(0, DONE_PAGE));
  }

  #query(): ListQuery {
    const today = this.#today;
    const since = Math.max(0, today - BEGAN_WITHIN_MS);
    return { owner: this.#options.self, ended: true, merged: false, ended_since: today, since };
  }

  /** Reports whether the server's list has a conversation, if its row is up to date. */
  #belongs(row: Row): boolean {
    return (
      ended(row) &&
      !row.deleted_at &&
      !row.merged_into &&
      row.owner?.id === this.#options.self &&
      (row.ended_at ?? 0) >= this.#today &&
      row.started_at >= this.#today - BEGAN_WITHIN_MS
    );
  }

  async #compare(total: number): Promise<void> {
    const { store } = this.#options;
    const loaded = [...store.state.rows.values()].filter((row) => this.#belongs(row));
    if (total === loaded.length + unloaded(store.state).length) return;
    const today = this.#today;
    const done = await this.#list();
    if (!done || today !== this.#today) return;
    store.set({ done });

    const { rows } = store.state;
    const listed = new Set(done.map(({ conv }) => conv));
    const left = loaded.filter(({ conv }) => !listed.has(conv));
    const came = done.filter(({ conv }, i) => {
      const row = rows.get(conv);
      return row ? !this.#belongs(row) : i < this.#wanted;
    });
    await this.#load([...left, ...came]);
  }

  /** Returns the whole list, the last to end first; undefined if a part of it is missing. */
  async #list(): Promise<ListRow[] | undefined> {
    const rows = new Map<string, ListRow>();
    let after: string | undefined;
    do {
      const page = await this.#options.ask('list', { ...this.#query(), limit: 200, after });
      if (page.partial) return undefined;
      for (const row of page.rows) rows.set(row.conv, row);
      after = page.more ? page.rows.at(-1)?.cursor : undefined;
    } while (after);
    return [...rows.values()].sort((a, b) => (b.ended_at ?? 0) - (a.ended_at ?? 0));
  }

  async #load(rows: readonly { conv: string }[]): Promise<void> {
    const results = await Promise.allSettled(rows.map(({ conv }) => this.#options.view(conv)));
    for (const result of results)
      if (result.status === 'rejected' && result.reason.code !== 'not_found') throw result.reason;
  }
}

/** Returns the conversations that were done today and whose rows are not loaded. */
export function unloaded({ done, rows }: Pick<Store['state'], 'done' | 'rows'>): ListRow[] {
  return done.filter(({ conv }) => !rows.has(conv));
}
