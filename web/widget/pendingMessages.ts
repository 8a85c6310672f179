import { type Connection, type Conv, type Event, type Item, NEW, type Outbox, type Sent } from '@parley/client';

/** PendingMessages has the customer's messages from the moment they are sent until their events arrive. */
export class PendingMessages {
  #outbox: Outbox;
  /** The messages that the server has accepted, and that have therefore left the outbox. */
  #echoes: Sent[] = [];

  constructor(connection: Connection, outbox: Outbox) {
    this.#outbox = outbox;
    outbox.on('sent', (sent) => this.#echoes.push(sent));
    connection.on('event', ({ ev, body }) => {
      if (ev === 'message') this.#echoes = this.#echoes.filter((e) => e.item.key !== body.key);
    });
  }

  /** Whether a message is on its way, or an accepted one waits for its event. */
  get inFlight(): boolean {
    return this.#outbox.items.some((item) => item.state !== 'failed') || this.#echoes.length > 0;
  }

  /** Returns the pending messages of a conversation, except those that are among its loaded events. */
  of(conv: string | null, events: readonly Event[] = []): { echoes: Sent[]; items: Item[] } {
    const loaded = new Set(events.filter((e) => e.ev === 'message').map((e) => e.body.key));
    return {
      echoes: this.#echoes.filter((e) => e.conv === conv && !loaded.has(e.item.key)),
      items: conv ? this.#outbox.of(conv).filter((i) => !loaded.has(i.key)) : [],
    };
  }

  /** Reports whether a conversation that has no events yet was started as a ticket. */
  startsTicket(conv: string | null): boolean {
    const accepted = this.of(conv).echoes.map((e) => e.item);
    return [...this.#outbox.of(NEW), ...accepted].some(({ start }) => start && 'subject' in start);
  }

  /**
   * Sends a message that a closed conversation has refused to the open one, and reports whether there was such a
   * message. A message with files stays where it is and shows the error, because files belong to one conversation.
   */
  forwardRefused(open: Conv | undefined): boolean {
    const item = this.#outbox.items.find(
      (i) => i.conv !== NEW && i.conv !== open?.conv && i.error?.code === 'conversation_open' && !i.files?.length,
    );
    if (!item || !open) return false;
    this.#outbox.discard(item.key);
    this.#outbox.forward(item, open.conv);
    return true;
  }
}
