import type { Connection } from './connection';
import { masked } from './masked';
import type { Event } from './wire';

/** One page of history. */
export const PAGE = 50;
/** The most events that the server sends at once. */
const PAGE_MOST = 200;

/**
 * The loaded events of one conversation: a range without a gap that ends with the newest known event and grows in both
 * directions. Events may arrive while a page is being loaded; each is stored once, by its seq.
 */
export class Thread {
  readonly conv: string;
  /** Ascending by seq. Each change creates a new array, so that renderers can compare it. */
  events: readonly Event[] = [];
  /** Whether there are earlier events. True until the server reports otherwise. */
  more = true;
  loading = false;
  /** The newest page was loaded, so only earlier events are missing. */
  loaded = false;

  #connection: Connection;
  #waiting: Promise<void> | null = null;

  constructor(connection: Connection, conv: string) {
    this.#connection = connection;
    this.conv = conv;
  }

  get first(): number {
    return this.events[0]?.seq ?? 0;
  }

  get last(): number {
    return this.events.at(-1)?.seq ?? 0;
  }

  /** Adds events. Known ones have no effect. Returns whether any was new. */
  add(...events: Event[]): boolean {
    const [next] = events;
    // The common case, a hundred times a second: one event after the last.
    if (events.length === 1 && next && this.last > 0 && next.seq > this.last) {
      this.events = [...this.events, next];
      this.#mark(next);
      return true;
    }
    const have = new Set(this.events.map((e) => e.seq));
    const fresh = events.filter((e) => !have.has(e.seq));
    if (fresh.length === 0) return false;
    const all = [...this.events, ...fresh];
    // Live events arrive in order at the end. Only pages of earlier events need sorting.
    if (fresh.some((e, i) => e.seq < (all[this.events.length + i - 1]?.seq ?? 0))) all.sort((a, b) => a.seq - b.seq);
    this.events = all;
    for (const event of fresh) this.#mark(event);
    if (this.first === 1) {
      this.more = false;
      this.loaded = true;
    }
    return true;
  }

  /** A message that was deleted or masked meanwhile. The server marks those that it sends later. */
  #mark({ ev, body }: Event): void {
    if (ev === 'message_redacted')
      this.events = this.events.map((e) =>
        e.seq === body.seq && e.ev === 'message' ? { ...e, body: masked(e.body, body.ranges) } : e,
      );
    if (ev === 'message_deleted')
      this.events = this.events.map((e) =>
        e.seq === body.seq && e.ev === 'message' ? { ...e, body: { ...e.body, files: undefined, deleted: true } } : e,
      );
  }

  /** Loads the newest page, or the page before what is loaded. Errors: Refusal. */
  older(limit = PAGE): Promise<void> {
    if (!this.more) return Promise.resolve();
    this.#waiting ??= this.#load(limit).finally(() => (this.#waiting = null));
    return this.#waiting;
  }

  /** Whether the event with this seq is loaded, or does not exist. */
  reaches(seq: number): boolean {
    return !this.more || (this.first > 0 && this.first <= seq);
  }

  /** Loads earlier events up to this seq. Errors: Refusal. */
  async reach(seq: number): Promise<void> {
    while (!this.reaches(seq)) await this.older(PAGE_MOST);
  }

  /** Loads all earlier events and returns the whole conversation. Errors: Refusal. */
  async whole(): Promise<readonly Event[]> {
    do await this.older();
    while (this.more);
    return this.events;
  }

  /** Starts again, because the loaded range is no longer connected to the live events. */
  clear(): void {
    this.events = [];
    this.more = true;
    this.loaded = false;
  }

  async #load(limit: number): Promise<void> {
    this.loading = true;
    const before = this.first || undefined;
    try {
      const page = await this.#connection.request('history', { conv: this.conv, before, limit });
      this.more = page.more;
      this.add(...page.events);
      this.loaded = true;
    } finally {
      this.loading = false;
    }
  }
}
