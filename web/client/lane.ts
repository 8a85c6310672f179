import type { Connection } from './connection';

/** How often typing is reported while it continues; receivers forget it after 10 s. */
export const TYPING_MS = 3_000;
/** After this time without a key, typing has ended. */
export const IDLE_MS = 6_000;
/** At most one peek is sent in this time, with the newest text. */
export const PEEK_MS = 250;
/** Marks are delayed by this time, so that several messages cause one frame. */
export const MARKS_MS = 200;

/**
 * Sends what may be lost: typing, the text being written, and how far messages were received and read. Only the newest
 * value counts, and nothing is queued without a connection. Marks are sent again after a reconnect, because the server
 * may have lost them.
 */
export class Lane {
  #connection: Connection;
  #typing: { conv: string; at: number; note: boolean } | null = null;
  #stopTyping = () => {};
  #peek: { conv: string; text: string } | null = null;
  #peekSent = '';
  #peekTimer: (() => void) | null = null;
  #marks = new Map<string, { delivered: number; seen: number }>();
  #dirty = new Set<string>();
  #marksTimer: (() => void) | null = null;

  constructor(connection: Connection) {
    this.#connection = connection;
    // After a restore they would mark messages as read that are not written yet.
    connection.on('reset', ({ conv }) => this.forget(conv));
    connection.on('hello', () => {
      for (const conv of this.#marks.keys()) this.#dirty.add(conv);
      this.#tellMarks();
    });
  }

  /** Called on each key. text is the whole text in the composer; without peek it is not sent. */
  typed(conv: string, text: string, peek: boolean, note = false): void {
    if (text === '') return this.quiet();
    const { env } = this.#connection;
    // The conversation has changed, or a note was started instead of an answer: the receivers are informed that typing
    // has ended.
    if (this.#typing && (this.#typing.conv !== conv || this.#typing.note !== note)) this.quiet();
    if (this.#typing?.conv !== conv || env.now() - this.#typing.at >= TYPING_MS) {
      this.#typing = { conv, at: env.now(), note };
      this.#connection.tell('typing', { conv, on: true, ...(note ? { note } : {}) });
    }
    this.#stopTyping();
    this.#stopTyping = env.after(IDLE_MS, () => this.quiet());
    if (peek) this.#show(conv, text);
  }

  /** The composer is empty or was left, or the message was sent. */
  quiet(): void {
    this.#stopTyping();
    // The end of a note is not reported either, because it would reveal to customers that a note was written.
    if (this.#typing)
      this.#connection.tell('typing', {
        conv: this.#typing.conv,
        on: false,
        ...(this.#typing.note ? { note: true } : {}),
      });
    this.#typing = null;
    this.#peekTimer?.();
    this.#peekTimer = null;
    if (this.#peek && this.#peekSent !== '') this.#connection.tell('peek', { conv: this.#peek.conv, text: '' });
    this.#peek = null;
    this.#peekSent = '';
  }

  /** Marks only increase, and a seen message is also delivered. */
  mark(conv: string, delivered: number, seen = 0): void {
    const old = this.#marks.get(conv) ?? { delivered: 0, seen: 0 };
    const next = { delivered: Math.max(old.delivered, delivered, seen), seen: Math.max(old.seen, seen) };
    if (next.delivered === old.delivered && next.seen === old.seen) return;
    this.#marks.set(conv, next);
    this.#dirty.add(conv);
    this.#marksTimer ??= this.#connection.env.after(MARKS_MS, () => this.#tellMarks());
  }

  forget(conv: string): void {
    this.#marks.delete(conv);
    this.#dirty.delete(conv);
  }

  #tellMarks(): void {
    this.#marksTimer?.();
    this.#marksTimer = null;
    if (!this.#connection.online) return;
    for (const conv of this.#dirty) this.#connection.tell('marks', { conv, ...this.#marks.get(conv) });
    this.#dirty.clear();
  }

  #show(conv: string, text: string): void {
    this.#peek = { conv, text };
    if (this.#peekTimer) return;
    this.#tellPeek();
    this.#peekTimer = this.#connection.env.after(PEEK_MS, () => {
      this.#peekTimer = null;
      if (this.#peek && this.#peek.text !== this.#peekSent) this.#show(this.#peek.conv, this.#peek.text);
    });
  }

  #tellPeek(): void {
    if (!this.#peek) return;
    this.#peekSent = this.#peek.text;
    this.#connection.tell('peek', this.#peek);
  }
}
