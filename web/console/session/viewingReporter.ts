import type { Connection } from '@parley/client';
import type { Conversations } from './conversations';

/** How often the report is repeated, because a page can disappear without notice. */
const REPEAT_MS = 25_000;
/** How long to wait after a report has failed. */
const RETRY_MS = 2_000;

/** ViewingReporter tells colleagues which conversation this page shows. */
export class ViewingReporter {
  readonly #connection: Connection;
  readonly #conversations: Conversations;
  #last = { conv: '', repeatAt: 0 };

  constructor(connection: Connection, conversations: Conversations) {
    this.#connection = connection;
    this.#conversations = conversations;
  }

  /** Reports the open conversation, if it has changed or the report is due. A hidden page shows none. */
  update(open: string | null, now: number): void {
    const connection = this.#connection;
    const conv = open && connection.online && globalThis.document?.visibilityState === 'visible' ? open : '';
    const old = this.#last;
    if (conv === old.conv && now < old.repeatAt) return;
    if (old.conv && old.conv !== conv && connection.online) connection.tell('viewing', { conv: old.conv, on: false });
    const next = { conv, repeatAt: 0 };
    this.#last = next;
    if (!this.#conversations.followed(conv)) return; // The server would answer not_found.
    next.repeatAt = now + REPEAT_MS;
    connection.request('viewing', { conv, on: true }).catch(() => (next.repeatAt = now + RETRY_MS));
  }

  /** Makes the next update repeat the report, for a colleague who has just opened a conversation. */
  repeat(): void {
    this.#last.repeatAt = 0;
  }
}
