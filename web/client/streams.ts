import { backoff } from './backoff';
import type { Env } from './env';
import type { Event, HistoryOK } from './wire';

interface Stream {
  /** The last delivered seq; all before it were delivered. */
  cursor: number;
  /** The server is known to have events up to this seq. */
  newest: number;
  /** Events after a gap, by seq, until the gap is filled. */
  ahead: Map<number, Event>;
  filling: boolean;
  /** Attempts to fill the present gap that brought nothing. */
  tries: number;
  /** Cancels the next attempt. */
  cancel: () => void;
}

/** Loads the events after a cursor, at most 200. */
export type Fill = (conv: string, after: number) => Promise<HistoryOK>;

/**
 * Delivers each event of a conversation once and in order, without a gap. After a reconnect an event may arrive twice,
 * by resume and live, and events may be missing if the server dropped a full buffer.
 */
export class Streams {
  #streams = new Map<string, Stream>();
  #fill: Fill;
  #deliver: (event: Event) => void;
  #env: Env;

  constructor(fill: Fill, deliver: (event: Event) => void, env: Env) {
    this.#fill = fill;
    this.#env = env;
    this.#deliver = deliver;
  }

  /** Resumes conv after seq from now on. An older cursor than the current one has no effect. */
  follow(conv: string, seq: number): void {
    const s = this.#streams.get(conv);
    if (!s)
      this.#streams.set(conv, {
        cursor: seq,
        newest: seq,
        ahead: new Map(),
        filling: false,
        tries: 0,
        cancel: () => {},
      });
    else if (seq > s.cursor) {
      s.cursor = seq;
      this.#drain(conv, s);
    }
  }

  /** Loads the events of a followed conversation up to seq, which are not sent automatically. */
  reach(conv: string, seq: number): void {
    const s = this.#streams.get(conv);
    if (!s || seq <= s.cursor) return;
    s.newest = Math.max(s.newest, seq);
    this.#drain(conv, s);
  }

  forget(conv: string): void {
    this.#streams.delete(conv);
  }

  cursor(conv: string): number | undefined {
    return this.#streams.get(conv)?.cursor;
  }

  /** The cursors for hello. */
  cursors(): { conv: string; seq: number }[] {
    return [...this.#streams].map(([conv, s]) => ({ conv, seq: s.cursor }));
  }

  accept(event: Event): void {
    const { conv, seq } = event;
    // A conversation that was not known before starts with its first frame.
    if (!this.#streams.has(conv)) this.follow(conv, seq - 1);
    const s = this.#streams.get(conv)!;
    if (seq <= s.cursor) return;
    s.ahead.set(seq, event);
    this.#drain(conv, s);
  }

  #drain(conv: string, s: Stream): void {
    for (const seq of s.ahead.keys()) if (seq <= s.cursor) s.ahead.delete(seq);
    for (let next = s.ahead.get(s.cursor + 1); next; next = s.ahead.get(s.cursor + 1)) {
      s.ahead.delete(next.seq);
      s.cursor = next.seq;
      this.#deliver(next);
    }
    if (s.ahead.size > 0 || s.newest > s.cursor) void this.#close(conv, s);
  }

  /**
   * Fills the gap with history. After an attempt that brought nothing it tries again: a quiet conversation has no next
   * event.
   */
  async #close(conv: string, s: Stream): Promise<void> {
    if (s.filling) return;
    s.filling = true;
    s.cancel();
    const { events } = await this.#fill(conv, s.cursor).catch(() => ({ events: [] }));
    // Only what is missing: history does not say which fields an event changed, and later events are still to come
    // live.
    const end = Math.max(s.newest, ...s.ahead.keys());
    for (const event of events)
      if (event.seq > s.cursor && event.seq <= end && !s.ahead.has(event.seq)) s.ahead.set(event.seq, event);
    s.filling = false;
    if (s.ahead.has(s.cursor + 1)) {
      s.tries = 0;
      this.#drain(conv, s);
    } else if (s.ahead.size > 0 || s.newest > s.cursor) {
      s.cancel = this.#env.after(
        backoff(this.#env, ++s.tries, true),
        () => this.#streams.get(conv) === s && this.#drain(conv, s),
      );
    }
  }
}
