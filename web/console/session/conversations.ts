import { type Connection, type Event, type Lane, type Refusal, type Row, take, type Thread } from '@parley/client';
import { unread } from '../conversation/unread';
import { asked, mine, owns, takesPart } from '../lists/groups';
import { AgentThread } from './agentThread';
import type { Me } from './me';
import { RefCounts } from './refCounts';
import type { Store } from './store';

/**
 * The conversations that this agent has, is offered or has open: their rows, their loaded messages, how far they are
 * read, and which of them the server sends events of.
 */
export class Conversations {
  /** Called when the loaded messages of a conversation have changed. */
  onChange: (conv: string) => void = () => {};
  #connection: Connection;
  #lane: Lane;
  #store: Store;
  #self: string;
  #threads = new Map<string, Thread>();
  #seen = new Map<string, number>();
  /** Open conversations of other agents. */
  #opened = new RefCounts<string>();
  /** Those of #opened whose `open` was answered on this connection. */
  #confirmed = new Set<string>();
  #asking = new Map<string, Promise<Row | undefined>>();

  /** self: the agent's id. */
  constructor(connection: Connection, lane: Lane, store: Store, self: string) {
    this.#connection = connection;
    this.#lane = lane;
    this.#store = store;
    this.#self = self;
  }

  // For the pages.

  thread(conv: string): Thread {
    let thread = this.#threads.get(conv);
    if (!thread) {
      thread = new AgentThread(this.#connection, conv);
      this.#threads.set(conv, thread);
    }
    return thread;
  }

  /** Loads the newest page, or the page before what is loaded. Errors: Refusal. */
  async older(conv: string): Promise<void> {
    const thread = this.thread(conv);
    await thread.older();
    this.changed(conv);
  }

  /** Loads the messages back to the one with this seq. Errors: Refusal. */
  async reach(conv: string, seq: number): Promise<void> {
    await this.thread(conv).reach(seq);
    this.changed(conv);
  }

  /**
   * Fetches a row that no push has brought, or removes one that does not exist any more. With `call` it tries again
   * while the server is busy, as it is when a page asks for many rows at once. Callers share a request that is under
   * way. Errors: Refusal.
   */
  view(conv: string, send: 'request' | 'call' = 'request'): Promise<Row | undefined> {
    const row = this.#asking.get(conv) ?? this.#fetchRow(conv, send).finally(() => this.#asking.delete(conv));
    this.#asking.set(conv, row);
    return row;
  }

  async #fetchRow(conv: string, send: 'request' | 'call'): Promise<Row | undefined> {
    try {
      const { row } = await this.#connection[send]('view', { conv });
      this.row(row);
      return this.#row(conv);
    } catch (error) {
      if ((error as Refusal).code === 'not_found') {
        this.hide(conv);
        this.#store.put('notFound', conv, true);
      }
      throw error;
    }
  }

  /** Finds a conversation by its number; undefined: there is none that this agent may read. Errors: Refusal. */
  async find(number: number): Promise<Row | undefined> {
    const { row } = await this.#connection.request('find', { number });
    if (row) this.row(row);
    return row;
  }

  /** Follows a conversation of another agent while a pane shows it. The returned function ends this. */
  follow(conv: string): () => void {
    return this.#opened.look(
      conv,
      () => this.#open(conv),
      () => {
        this.#confirmed.delete(conv);
        const row = this.#row(conv);
        if (row && this.#current(row)) return;
        if (this.#connection.online) void this.#connection.request('close', { conv }).catch(() => {});
        // Its messages are no longer received, so the loaded ones would have a gap.
        this.#connection.streams.forget(conv);
        this.#threads.delete(conv);
      },
    );
  }

  /** Whether the server sends the events of a conversation on this connection. */
  followed(conv: string): boolean {
    const row = this.#row(conv);
    return row !== undefined && (this.#current(row) || this.#confirmed.has(conv));
  }

  /** The agent has read up to seq. */
  saw(conv: string, seq: number): void {
    if (seq <= (this.#seen.get(conv) ?? 0)) return;
    this.#seen.set(conv, seq);
    this.#lane.mark(conv, seq, seq);
    this.count(conv);
  }

  /** The seq up to which this agent has read. */
  seen(conv: string): number {
    return Math.max(this.#seen.get(conv) ?? 0, this.#row(conv)?.my_seen ?? 0);
  }

  // From the server.

  /** One event, in order. changed is called after all other updates. */
  event(event: Event): void {
    const { conv, seq } = event;
    const thread = this.thread(conv);
    // It was loaded earlier without being followed since, so it is no longer connected to the live events.
    if (thread.last > 0 && seq > thread.last + 1) thread.clear();
    thread.add(event);
    const row = this.#row(conv);
    if (row) this.#store.put('rows', conv, take(row, event));
    else void this.view(conv).catch(() => {});
    this.#lane.mark(conv, seq);
  }

  row(row: Row): void {
    const old = this.#row(row.conv);
    const thread = this.thread(row.conv);
    let next = row;
    // The row may be older than the events that have arrived meanwhile. Events of the history do not say which fields
    // they changed; the same events follow live, or a newer row does.
    for (const event of thread.events) {
      if (event.seq > next.seq && !event.set) break;
      next = take(next, event);
    }
    if (old && old.seq > next.seq) return;
    next = {
      ...next,
      delivered: Math.max(next.delivered ?? 0, old?.delivered ?? 0),
      seen: Math.max(next.seen ?? 0, old?.seen ?? 0),
    };
    // The server's row does not contain the agent who wrote the message, but its event does.
    if (old?.last && old.last.at === next.last?.at) next.last = old.last;
    this.#store.put('rows', row.conv, next);
    const current = this.#current(next);
    if (current) this.#lane.mark(row.conv, next.seq);
    if (current || this.#opened.has(row.conv)) this.#begin(row, thread);
    this.count(row.conv);
  }

  /** Fetches the rows that disagree with the agent's new state, after the pushes have had a moment to arrive. */
  reconcile(me: Me, before: Me | null): void {
    const fetchRow = (conv: string) => void this.view(conv, 'call').catch(() => {});
    for (const { conv } of [...(me.offers ?? []), ...(me.work ?? []), ...(me.done ?? [])]) {
      if (!this.#row(conv)) setTimeout(() => this.#row(conv) || fetchRow(conv), 250);
    }
    // The row of a conversation that the agent no longer has says what happened to it.
    const work = new Set((me.work ?? []).map((w) => w.conv));
    for (const { conv } of before?.work ?? []) {
      const row = this.#row(conv);
      if (row && !work.has(conv) && mine(row, this.#self)) setTimeout(() => fetchRow(conv), 500);
    }
  }

  /** This agent may no longer read it. A page that shows it then shows that it does not exist. */
  hide(conv: string): void {
    this.#connection.streams.forget(conv);
    this.#threads.delete(conv);
    this.#store.put('rows', conv, undefined);
    this.#store.put('unread', conv, undefined);
  }

  /** Too many events were missed: the loaded messages are removed and loaded again. */
  reset(conv: string): void {
    this.thread(conv).clear();
    this.changed(conv);
    void this.older(conv).catch(() => {});
    void this.view(conv).catch(() => {});
  }

  /** The server may have lost events, so its next row replaces the present one even if it has a lower seq. */
  rewind(conv: string): void {
    const row = this.#row(conv);
    if (row) this.#store.put('rows', conv, { ...row, seq: 0, delivered: 0, seen: 0 });
    this.#seen.delete(conv);
    this.#lane.forget(conv);
    this.#threads.get(conv)?.clear();
  }

  /** A new connection does not know which conversations are open. */
  resumed(): void {
    this.#confirmed.clear();
    for (const conv of this.#opened.keys()) this.#open(conv);
  }

  /** hello resumes the agent's own work, open conversations and those of today. The others are removed before. */
  prune(): void {
    const done = new Set((this.#store.state.me?.done ?? []).map((d) => d.conv));
    for (const { conv } of this.#connection.streams.cursors()) {
      const row = this.#row(conv);
      if (this.#opened.has(conv) || done.has(conv) || (row && this.#current(row))) continue;
      this.#connection.streams.forget(conv);
      this.#threads.delete(conv);
    }
  }

  /** Its loaded messages have changed. */
  changed(conv: string): void {
    this.#store.put('lines', conv, (this.#store.state.lines.get(conv) ?? 0) + 1);
    this.count(conv);
    this.onChange(conv);
  }

  /** Counts the unread messages. */
  count(conv: string): void {
    const n = unread(this.#row(conv), this.thread(conv).events, this.seen(conv));
    this.#store.put('unread', conv, n || undefined);
  }

  #row(conv: string): Row | undefined {
    return this.#store.state.rows.get(conv);
  }

  #open(conv: string): void {
    if (!this.#connection.online) return;
    this.#connection
      .request('open', { conv })
      .then(({ row }) => {
        if (this.#opened.has(conv)) this.#confirmed.add(conv);
        this.row(row);
        // After an interruption the server sends missed events only for the agent's own work.
        if (!this.#current(row)) this.#connection.streams.reach(conv, row.seq);
      })
      .catch(() => void this.view(conv).catch(() => {}));
  }

  /** The agent has it, is offered it or takes part, so its events are sent automatically. */
  #current(row: Row): boolean {
    return (
      owns(row, this.#self) ||
      row.offered_to?.id === this.#self ||
      takesPart(row, this.#self) ||
      asked(row, this.#self) !== undefined
    );
  }

  /**
   * Follows a conversation from its row on. If it is already followed, the cursor is kept, because a row may arrive
   * before earlier events. Its messages are loaded, so that they are available when it is opened, and to count the
   * unread ones.
   */
  #begin(row: Row, thread: Thread): void {
    if (this.#connection.streams.cursor(row.conv) === undefined) {
      this.#connection.streams.follow(row.conv, row.seq);
      // It was loaded earlier without being followed, so it is no longer connected to the live events.
      if (thread.last > 0 && thread.last < row.seq) thread.clear();
    }
    if (thread.events.length === 0) void this.older(row.conv).catch(() => {});
  }
}
