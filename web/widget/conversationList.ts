import {
  type Connection,
  type Conv,
  Emitter,
  ended,
  type Event,
  type Lane,
  type Store,
  take,
  Thread,
} from '@parley/client';

interface Events {
  /** A conversation or its unread count has changed without an event. */
  update: null;
  /** A request for the newest page of a conversation has ended. */
  load: null;
}

/**
 * ConversationList holds the customer's conversations, their loaded events and their unread counts. `unread` counts
 * only the messages of others, whereas the server counts all events.
 */
export class ConversationList extends Emitter<Events> {
  /** The conversations, newest first. */
  all: Conv[] = [];

  #connection: Connection;
  #lane: Lane;
  #store: Store;
  #threads = new Map<string, Thread>();
  /** The ranges of events whose unread messages are counted once they are loaded, by conversation. */
  #uncounted = new Map<string, { after: number; until: number }>();
  /** The conversation that was last read in another tab, and the seq up to which it was read. */
  #readElsewhere: string[] = [];

  constructor(connection: Connection, lane: Lane, store: Store) {
    super();
    this.#connection = connection;
    this.#lane = lane;
    this.#store = store;
    connection.on('push', ({ ev, conv, body }) => {
      if (ev === 'conv' && conv) {
        // The missed events before this push did not say how they changed the conversation.
        this.#update(conv, (c) => c.seq <= body.conv.seq && { ...body.conv, unread: c.unread });
        this.emit('update', null);
      } else if (ev === 'marks' && body.of !== 'customer') {
        const { delivered, seen } = body;
        this.#update(conv, (c) => ({
          ...c,
          delivered: Math.max(c.delivered ?? 0, delivered, seen),
          seen: Math.max(c.seen ?? 0, seen),
        }));
      }
    });
  }

  /** The chat that has not ended. A customer has at most one, and any number of tickets beside it. */
  get chat(): Conv | undefined {
    return this.all.find((c) => !ended(c) && c.kind !== 'ticket');
  }

  /** The chat that has not ended, or else the newest such ticket. */
  get open(): Conv | undefined {
    return this.chat ?? this.all.find((c) => !ended(c));
  }

  find(conv: string | null): Conv | undefined {
    return this.all.find((c) => c.conv === conv);
  }

  thread(conv: string): Thread {
    const thread = this.#threads.get(conv) ?? new Thread(this.#connection, conv);
    this.#threads.set(conv, thread);
    return thread;
  }

  /** Loads the newest page of events, unless it is loaded already. */
  load(conv: string): void {
    const thread = this.thread(conv);
    if (thread.loaded || !this.#connection.online) return;
    const done = () => {
      this.#countUnread(thread);
      this.emit('load', null);
    };
    void thread.older().then(done, done);
  }

  /** Replaces the conversations with those of hello. */
  replace(convs: Conv[]): void {
    this.all = convs.map((c) => {
      const cursor = this.#connection.streams.cursor(c.conv);
      const old = this.find(c.conv);
      // The missed events follow and are counted as they arrive.
      if (old && cursor !== undefined && cursor < c.seq) return { ...old, delivered: c.delivered, seen: c.seen };
      // The messages may have been read in another tab.
      if (old) return { ...c, unread: Math.min(old.unread, c.unread) };
      if (c.unread > 0 && c.last && c.last.from !== 'customer')
        this.#uncounted.set(c.conv, { after: c.seq - c.unread, until: c.seq });
      return { ...c, unread: 0 };
    });
    for (const conv of this.#uncounted.keys()) this.load(conv);
    if (convs[0]) this.#store.set('last', convs[0].conv);
  }

  /** Applies an event to its conversation, which is added if it is new. */
  apply(event: Event): void {
    const known = this.find(event.conv);
    const conv = known ?? newConversation(event);
    const next = take(conv, event);
    next.unread = conv.unread + (isIncoming(event) ? 1 : 0);
    this.all = [next, ...this.all.filter((c) => c !== known)].sort((a, b) => b.started_at - a.started_at);
    // The event is added even before the first page is loaded. That page then ends just before this event.
    this.thread(event.conv).add(event);
    if (!known) this.#store.set('last', event.conv);
    if (isIncoming(event)) this.#lane.mark(event.conv, event.seq);
  }

  remove(conv: string): void {
    this.#connection.streams.forget(conv);
    this.#threads.delete(conv);
    this.all = this.all.filter((c) => c.conv !== conv);
    if (!this.all[0]) this.#store.remove('last');
  }

  /** Takes the value that another tab has stored under `read`. The next markSeen applies it. */
  setReadElsewhere(value: string): void {
    this.#readElsewhere = value.split(' ');
  }

  /** Marks as read the conversation that the customer sees, if there is one, and what was read in another tab. */
  markSeen(visible: string | null): void {
    const [elsewhere, seq] = this.#readElsewhere;
    const read = this.find(elsewhere!);
    if (read?.unread && read.seq <= Number(seq)) this.#setUnread(read.conv, () => 0);
    const conv = this.find(visible);
    if (!conv) return;
    this.#lane.mark(conv.conv, conv.seq, conv.seq);
    this.#uncounted.delete(conv.conv);
    if (!conv.unread) return;
    this.#store.set('read', `${conv.conv} ${conv.seq}`);
    this.#setUnread(conv.conv, () => 0);
  }

  #countUnread({ conv, loaded, events }: Thread): void {
    const range = this.#uncounted.get(conv);
    if (!range || !loaded) return;
    this.#uncounted.delete(conv);
    const messages = events.filter((e) => e.seq > range.after && e.seq <= range.until && isIncoming(e));
    this.#setUnread(conv, (unread) => unread + messages.length);
  }

  #setUnread(conv: string, count: (unread: number) => number): void {
    this.#update(conv, (c) => ({ ...c, unread: count(c.unread) }));
    this.emit('update', null);
  }

  /** Replaces a conversation with the result of change, unless that is false. */
  #update(conv: string | undefined, change: (old: Conv) => Conv | false): void {
    this.all = this.all.map((c) => (c.conv === conv && change(c)) || c);
  }
}

/** Reports whether an event is a message to the customer. */
export function isIncoming(event: Event): boolean {
  return event.ev === 'message' && event.body.from.kind !== 'customer';
}

/** Returns the initial state of a conversation that was just started, here or in another tab. */
function newConversation(event: Event): Conv {
  return {
    conv: event.conv,
    number: event.ev === 'started' ? event.body.number : 0,
    status: 'new',
    seq: 0,
    survey: false,
    started_at: event.at,
    delivered: 0,
    seen: 0,
    unread: 0,
  };
}
