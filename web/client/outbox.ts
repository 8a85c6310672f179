import { retryDelay } from './backoff';
import type { Connection } from './connection';
import { Emitter } from './emitter';
import type { Store } from './env';
import { Refusal } from './errors';
import type { Action, FileRef, Named, Start, Ticket } from './wire';

export interface Draft {
  text: string;
  files?: FileRef[];
  /** The button that the customer has pressed; text is its label. */
  choice?: { seq: number; value: string };
  /** The article that is sent as a card. text is then its title, and is not sent. */
  article?: string;
  /** The canned response that the text came from. */
  answer?: string;
  /** The server runs these with the message. */
  actions?: readonly Action[];
  /** For how long an action that resolves the conversation can be undone, in ms. */
  undoMs?: number;
  /** Of a note: the only agent who reads it. */
  to?: Named;
  /** Of a reply to a ticket: who gets a copy. */
  cc?: string[];
  bcc?: string[];
  /** Of a translated reply: what the agent has written. */
  original?: string;
  /** The answers of the form; only the first message of a new conversation has them. That of a ticket has a subject. */
  start?: Omit<Start, 'text' | 'files'> | (Omit<Ticket, 'text'> & { subject: string });
}

export interface Item extends Draft {
  /** The command's key. It is the same for each attempt, so that the message cannot be repeated. */
  key: string;
  /** The conversation, or NEW until the first message is answered. */
  conv: string;
  /** The server's time at which the message was written. */
  at: number;
  state: 'waiting' | 'sending' | 'failed';
  /** It was sent at least once, so the server may have executed it although its key is now too old. */
  tried: boolean;
  /** The server was too busy at the last attempt. */
  delayed?: boolean;
  /** How many attempts have had a temporary error. */
  tries?: number;
  /** details are what the server said besides, such as the wrong fields. */
  error?: { code: string; message: string; details?: Record<string, unknown> };
}

export interface Sent {
  item: Item;
  conv: string;
  seq: number;
  at: number;
  /** The message started this new conversation because the old one was closed. */
  moved?: { conv: string; number: number };
}

/** Stands for the conversation that the previous message is about to start. */
export const NEW = 'new';

interface Heard {
  change: Item[];
  sent: Sent;
  /** Another tab has sent this tab's first message. The value is its conversation, or null if it was refused. */
  startedElsewhere: string | null;
}

type Answer = { conv?: string; seq: number; at: number; moved?: { conv: string; number: number } };

/**
 * Messages that the server has not answered yet. They are kept across reloads and repeated as long as they may be
 * accepted, with the pauses that the server requests. One message of a conversation is sent at a time: if two were sent
 * and the first one was refused as busy, their order would change.
 *
 * If tabs share the outbox, a tab that has something to send first takes over what the others have stored. Their
 * connections come back at different times, and the earliest one would otherwise overtake older messages. Two tabs may
 * then send the same message, which the server stores once because of its key.
 */
export class Outbox extends Emitter<Heard> {
  /** Whether the store has taken the message that was written last, so that it survives a reload. */
  stored = true;

  #connection: Connection;
  #store: Store;
  #prefix: string;
  #shared: boolean;
  #items: Item[] = [];
  /** Conversations with a message in flight, or in a pause before the next attempt. */
  #busy = new Set<string>();

  /** prefix separates the messages of different visitors in the same store. */
  constructor(connection: Connection, store: Store, prefix: string, shared = false) {
    super();
    this.#shared = shared;
    this.#connection = connection;
    this.#store = store;
    this.#prefix = prefix;
    this.#items = load(store, prefix);
    connection.on('state', (state) => state.kind === 'online' && this.#run());
  }

  get items(): readonly Item[] {
    return this.#items;
  }

  of(conv: string): Item[] {
    return this.#items.filter((item) => item.conv === conv);
  }

  /** Queues a message. conv is NEW for the first message and for those before its answer. */
  post(conv: string, draft: Draft, key = this.#connection.key()): Item {
    const item: Item = {
      ...draft,
      conv,
      key,
      at: this.#connection.now(),
      state: 'waiting',
      tried: false,
    };
    if (this.#shared && item.start) this.#store.remove(this.#startedName);
    this.#items = [...this.#items, item];
    this.#keep(item);
    this.#changed();
    this.#run();
    return item;
  }

  /**
   * Queues the text of a discarded message for another conversation. That is another command, so it needs another key.
   * The key is derived from the old one, because several tabs may have the message and each of them forwards it.
   */
  forward({ key, text }: Item, conv: string): void {
    this.post(conv, { text }, key.slice(0, 24) + key.slice(25) + key[24]);
  }

  /**
   * "Try again": with the same key, so that a message that did arrive is not repeated, or with a new one if the server
   * will never accept the old one.
   */
  retry(key: string): void {
    const item = this.#items.find((i) => i.key === key && i.state === 'failed');
    if (!item) return;
    if (item.error?.code.startsWith('key_')) {
      // The author has seen the failure and wants the message to be sent.
      this.#remove(key);
      return void this.post(item.conv, draftOf(item));
    }
    this.#put(item, { state: 'waiting', error: undefined });
    this.#run();
  }

  /**
   * Sends a message that was refused because of its actions again without them. That is another command, so it gets a
   * new key.
   */
  retryWithoutActions(key: string): void {
    const item = this.#items.find((i) => i.key === key && i.state === 'failed');
    if (!item) return;
    this.#remove(key);
    this.post(item.conv, { ...draftOf(item), actions: undefined, undoMs: undefined });
  }

  /** Adds the messages that another page has stored and not sent, in the order of writing. */
  adopt(): void {
    this.#merge();
    this.#run();
  }

  discard(key: string): void {
    this.#remove(key);
    this.#changed();
  }

  /** Removes everything, for a visitor who logs out. */
  clear(): void {
    for (const { key } of this.#items) this.#remove(key);
    this.#changed();
  }

  /** The name under which tabs store the conversation that the newest first message has started. */
  get #startedName(): string {
    return this.#prefix.slice(0, -1);
  }

  /** Takes over from the store what other tabs have written, sent, discarded, or moved to another conversation. */
  #merge(): void {
    const own = this.#items;
    const stored = load(this.#store, this.#prefix);
    const kept = own.flatMap((item) => {
      const now = stored.find((i) => i.key === item.key);
      if (item.state === 'sending') return item;
      return now ? { ...item, conv: now.conv, start: now.start } : [];
    });
    const added = stored.filter((item) => !own.some((i) => i.key === item.key));
    this.#items = [...kept, ...added].sort((a, b) => timeOf(a) - timeOf(b));
    if (own.some((i) => i.start) && !this.#items.some((i) => i.start)) {
      const started = this.#store.get(this.#startedName);
      if (started) for (const item of this.of(NEW)) this.#put(item, { conv: started });
      this.emit('startedElsewhere', started);
    }
    this.#changed();
  }

  #run(): void {
    if (!this.#connection.online) return;
    if (this.#shared && this.#items.some((item) => item.state === 'waiting')) this.#merge();
    const first = new Map<string, Item>();
    // A failed message does not delay the ones after it: its author decides later.
    for (const item of this.#items) if (item.state === 'waiting' && !first.has(item.conv)) first.set(item.conv, item);
    for (const item of first.values()) if (!this.#busy.has(item.conv)) void this.#send(item);
  }

  async #send(item: Item): Promise<void> {
    const lane = item.conv;
    this.#busy.add(lane);
    this.#put(item, { state: 'sending', tried: true });
    // The message may have got its conversation while it waited.
    const { key, text, files, choice, article, answer, actions, undoMs, to, cc, bcc, original, start } = item;
    const fresh = item.conv === NEW;
    const first = startsTicket(item) ? 'ticket' : 'start';
    const body = fresh
      ? { ...start, text, files }
      : {
          conv: item.conv,
          text: article ? '' : text,
          article,
          files,
          choice,
          answer,
          actions,
          resolve_after_ms: undoMs,
          to: to?.id,
          cc,
          bcc,
          original_text: original,
        };
    let pause = 0;
    try {
      const ok = await this.#connection.request(fresh ? first : 'send', body, key);
      this.#done(item, ok);
    } catch (error) {
      pause = this.#refused(item, error as Refusal);
    }
    if (pause > 0) await new Promise<void>((resolve) => void this.#connection.env.after(pause, resolve));
    this.#busy.delete(lane);
    this.#run();
  }

  #done(item: Item, ok: Answer): void {
    const conv = ok.moved?.conv ?? ok.conv ?? item.conv;
    if (this.#shared && item.start) this.#store.set(this.#startedName, conv);
    // The other messages that were written for it belong to the conversation of the first one. A ticket and the form of
    // another tab stay apart, because each has answers of its own.
    for (const later of conv === item.conv ? [] : this.of(item.conv)) {
      const apart = later.start && (startsTicket(later) || startsTicket(item));
      if (later.key !== item.key && !apart) this.#put(later, { conv, start: undefined });
    }
    this.#remove(item.key);
    this.emit('sent', { item, conv, seq: ok.seq, at: ok.at, moved: ok.moved });
    this.#changed();
  }

  /** Decides what to do after a refusal, and returns the pause before the next attempt in ms. */
  #refused(item: Item, refusal: Refusal): number {
    if (!this.#items.some((i) => i.key === item.key)) return 0;
    if (refusal.do === 'retry') {
      const { tries = 0 } = item;
      this.#put(item, { state: 'waiting', tries: tries + 1, delayed: refusal.code === 'busy' || undefined });
      return this.#connection.online ? retryDelay(this.#connection.env, tries, refusal.retryAfter) : 0;
    }
    if (refusal.code === 'key_in_future') {
      // The key was made before hello returned the server's time and was refused only for that, so the command was
      // never executed.
      this.#remove(item.key);
      this.post(item.conv, draftOf(item));
      return 0;
    }
    // The server's message is for developers of clients.
    const message = refusal.code === 'key_too_old' ? 'It was written more than a day ago.' : refusal.message;
    this.#put(item, { state: 'failed', error: { code: refusal.code, message, details: refusal.details } });
    return 0;
  }

  #put(item: Item, change: Partial<Item>): void {
    const next = { ...item, ...change };
    Object.assign(item, change);
    this.#items = this.#items.map((i) => (i.key === item.key ? next : i));
    this.#keep(next);
    this.#changed();
  }

  #keep(item: Item): void {
    this.stored = this.#store.set(this.#prefix + item.key, JSON.stringify(item));
  }

  #remove(key: string): void {
    this.#items = this.#items.filter((i) => i.key !== key);
    this.#store.remove(this.#prefix + key);
  }

  #changed(): void {
    this.emit('change', this.#items);
  }
}

/** Waits until the messages of a conversation that are being sent are answered; false if one of them was refused. */
export function settled(outbox: Outbox, conv: string): Promise<boolean> {
  const keys = new Set(
    outbox
      .of(conv)
      .filter((item) => item.state !== 'failed')
      .map((item) => item.key),
  );
  return new Promise((done) => {
    const look = () => {
      const left = outbox.items.filter((item) => keys.has(item.key));
      const refused = left.some((item) => item.state === 'failed');
      if (left.length > 0 && !refused) return;
      off();
      done(!refused);
    };
    const off = outbox.on('change', look);
    look();
  });
}

const startsTicket = ({ start }: Item) => start && 'subject' in start;

/** Returns the time in the key of a message. Unlike `at`, it stays when the message is forwarded. */
const timeOf = ({ key }: Item) => parseInt(key.slice(0, 8) + key.slice(9, 13), 16);

/** What the author wrote, without the state of the attempts to send it. */
function draftOf({ text, files, choice, article, answer, actions, undoMs, to, cc, bcc, original, start }: Item): Draft {
  return { text, files, choice, article, answer, actions, undoMs, to, cc, bcc, original, start };
}

/** The messages that an earlier page has left, in the order of writing, because UUIDv7 keys sort by time. */
function load(store: Store, prefix: string): Item[] {
  const items: Item[] = [];
  for (const name of store.names(prefix).sort()) {
    try {
      const item = JSON.parse(store.get(name) ?? '') as Item;
      if (typeof item.key !== 'string' || typeof item.text !== 'string') throw new Error('not a line');
      // It is unknown whether messages in flight arrived when the page was closed, so they are sent again with the same
      // key.
      items.push({ ...item, state: item.state === 'failed' ? 'failed' : 'waiting' });
    } catch {
      store.remove(name);
    }
  }
  return items;
}
