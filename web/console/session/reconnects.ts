import type { Connection } from '@parley/client';
import type { Store } from './store';

/** The missed events follow hello at once, so they can be counted after this time. */
const CATCH_UP_MS = 600;
/** A client that is sent to another node and arrives within this time does not report that it is back. */
const HANDOVER_MS = 2_000;
/** How long the notice is shown. */
const NOTICE_MS = 3_000;

/** Reconnects maintains the notice that the connection is back, with the number of messages that were missed. */
export class Reconnects {
  readonly #connection: Connection;
  readonly #store: Store;
  #wasOnline = false;
  /** The number of messages since the connection was lost. */
  #messages = 0;
  #quietUntil = 0;

  constructor(connection: Connection, store: Store) {
    this.#connection = connection;
    this.#store = store;
    connection.on('state', ({ kind }) => {
      if (kind !== 'online' && this.#wasOnline) this.#messages = 0;
    });
    connection.on('event', ({ ev }) => {
      if (ev === 'message') this.#messages++;
    });
    connection.on('push', ({ ev, body }) => {
      if (ev === 'bye' && body.reconnect_ms <= 1) this.#quietUntil = connection.env.now() + HANDOVER_MS;
    });
  }

  /** Handles hello, and reports whether there was a connection before. */
  onHello(): boolean {
    if (!this.#wasOnline) {
      this.#wasOnline = true;
      return false;
    }
    const show = () => this.#store.set({ back: { lines: this.#messages, at: this.#connection.now() } });
    if (this.#connection.env.now() >= this.#quietUntil) setTimeout(show, CATCH_UP_MS);
    this.#quietUntil = 0;
    return true;
  }

  /** Removes the notice when its time is over. */
  expire(now: number): void {
    const { back } = this.#store.state;
    if (back && now - back.at > NOTICE_MS) this.#store.set({ back: null });
  }
}
