import { takesChoice, withdraws } from '../choices';
import type { Connection } from '../connection';
import { Refusal } from '../errors';
import { type FileAccess, upload } from '../files';
import type { Lane } from '../lane';
import type { Draft, Outbox, Sent } from '../outbox';
import type { Streamed } from '../streamed';
import { Thread } from '../thread';
import { ended, take } from '../view';
import type { Choice, Conv, Event, FileRef, Named, Push, Score, Who } from '../wire';
import { type Message, storedMessage, unsentMessage } from './messages';

/** A file to send: a File, or in React Native the address of a local file. */
export type Upload = { name: string; size: number } | { name: string; uri: string; type: string };

/** The place in the queue, and why there is none. */
export type QueuePlace = Extract<Push, { ev: 'queue' }>['body'];

/**
 * What a conversation needs of its client.
 * @internal
 */
export interface Context {
  connection: Connection;
  outbox: Outbox;
  lane: Lane;
  access: FileAccess;
  self(): Who;
  /** Whether agents see text while it is typed. */
  peek(): boolean;
  post(conv: string, draft: Draft): Promise<Conversation>;
  changed(conversation: Conversation): void;
}

/** How long somebody counts as typing without a further report. */
const TYPING_MS = 10_000;

/** One conversation of the customer. Its client emits `change` when anything in it has changed. */
export class Conversation {
  readonly id: string;
  /** The place in the queue while the customer waits for an agent. */
  queue: QueuePlace | null = null;
  /** Who is typing. */
  typing: Who | null = null;
  /** The message that is still being written. The finished one replaces it. */
  stream: Streamed | null = null;

  #context: Context;
  #view: Conv;
  #thread: Thread;
  /** The seq up to which the customer has read. */
  #read = 0;
  /** Messages that the server has stored, and whose events have not arrived. */
  #echoes: Sent[] = [];
  #messages: readonly Message[] | null = null;
  #stopTyping = () => {};

  /** @internal */
  constructor(context: Context, id: string) {
    this.id = id;
    this.#context = context;
    this.#thread = new Thread(context.connection, id);
    const started_at = context.connection.now();
    this.#view = {
      conv: id,
      number: 0,
      status: 'new',
      seq: 0,
      survey: false,
      started_at,
      delivered: 0,
      seen: 0,
      unread: 0,
    };
  }

  /** The number that agents know the conversation by. */
  get number(): number {
    return this.#view.number;
  }

  /** `bot`: a bot answers. `new`: it waits for an agent. A message reopens one that is `resolved`. */
  get status(): 'bot' | 'new' | 'open' | 'resolved' | 'closed' {
    return this.#view.status as Conversation['status']; // customers get no other status
  }

  get ended(): boolean {
    return ended(this.#view);
  }

  /** Who has the conversation, or had it when it ended. */
  get agent(): Named | null {
    return this.#view.agent ?? null;
  }

  /** The bot that has the conversation, or had it when it ended. An app must then offer `requestAgent`. */
  get bot(): Named | null {
    return this.#view.bot ?? null;
  }

  /** Unix milliseconds. */
  get startedAt(): number {
    return this.#view.started_at;
  }

  /** Whether the conversation has ended and asks for a rating. */
  get ratable(): boolean {
    return this.ended && this.#view.survey;
  }

  /**
   * Where the answer comes, if an agent has merged this conversation into another one. `into` is the id of that one, if
   * the customer may read it. This is known once the newest events are loaded.
   */
  get merged(): { into: string | null; byEmail: boolean } | null {
    const closed = this.events.filter((event) => event.ev === 'closed').at(-1)?.body;
    if (this.status !== 'closed' || closed?.reason !== 'merged') return null;
    return { into: closed.continues_in ?? null, byEmail: closed.by_email ?? false };
  }

  get score(): Score | null {
    return this.#view.score ?? null;
  }

  /** The loaded messages, oldest first, and then those on their way. It is the same array until something changes. */
  get messages(): readonly Message[] {
    if (this.#messages) return this.#messages;
    const { outbox, self } = this.#context;
    const stored = this.events.flatMap((e) => (e.ev === 'message' ? [storedMessage(e, this.#view)] : []));
    const ids = new Set(stored.map((m) => m.id));
    this.#echoes = this.#echoes.filter((e) => !ids.has(e.item.key));
    return (this.#messages = [
      ...stored,
      ...this.#echoes.map((e) => unsentMessage(e.item, self(), e.seq)),
      ...outbox.of(this.id).flatMap((item) => (ids.has(item.key) ? [] : [unsentMessage(item, self())])),
    ]);
  }

  /** The loaded events as the protocol has them, for lines such as "Marta has joined". */
  get events(): readonly Event[] {
    return this.#thread.events;
  }

  /** Whether `loadEarlier` may find more. */
  get hasEarlier(): boolean {
    return this.#thread.more;
  }

  /** The message whose buttons are shown. There is none while a message is on its way. */
  get #offering(): Message | undefined {
    const messages = this.messages.filter((m) => m.state !== 'failed');
    const latest = messages.at(-1);
    if (latest?.seq == null) return undefined;
    const offer = latest.choices.length > 0 ? latest : messages.filter((m) => withdraws(m.choices)).at(-1);
    return offer && takesChoice(this.#view, offer.from, offer.choices) ? offer : undefined;
  }

  /** The buttons to show: those of the latest message, or else the one that withdraws a change which awaits approval. */
  get choices(): readonly Choice[] {
    return this.#offering?.choices ?? [];
  }

  /** The number of loaded messages of others that are not marked as seen. */
  get unread(): number {
    return this.messages.filter((m) => !m.mine && m.seq! > this.#read).length;
  }

  /**
   * Sends a message. It is kept and repeated until the server has answered, also over a restart of the app; only files
   * need a connection at once. Returns the conversation that has the message, which may be another if this one is closed.
   * Errors: Refusal.
   */
  async send(text: string, { files = [] }: { files?: readonly Upload[] } = {}): Promise<Conversation> {
    const { lane, access, post } = this.#context;
    lane.quiet();
    const stored: FileRef[] = [];
    for (const file of files) stored.push(await upload(access, this.id, file.name, file as unknown as Blob));
    return post(this.id, { text, ...(stored.length > 0 && { files: stored }) });
  }

  /** Presses one of `choices`. They are gone at once, so a second press is refused. Errors: Refusal. */
  async choose({ label, value = label }: Choice): Promise<Conversation> {
    if (!this.choices.some((c) => c.value === value))
      throw new Refusal({ code: 'invalid', message: 'The latest message has no such choice.' });
    return this.#context.post(this.id, { text: label, choice: { seq: this.#offering!.seq!, value } });
  }

  /** Sends a message again that has failed. */
  retry(message: Message): void {
    this.#context.outbox.retry(message.id);
  }

  /** Removes a message that has failed. */
  discard(message: Message): void {
    if (message.state === 'failed') this.#context.outbox.discard(message.id);
  }

  /** Loads the newest 50 events, and with each further call the 50 before them. Errors: Refusal. */
  async loadEarlier(): Promise<void> {
    await this.#thread.older();
    this.changed();
  }

  /** Call it with the whole text after each key. Agents see the text only if the inbox has `peek`. */
  setTyping(text: string): void {
    this.#context.lane.typed(this.id, text, this.#context.peek());
  }

  /** Call it while the newest message is on the screen. */
  markSeen(): void {
    const { seq } = this.#view;
    if (seq <= this.#read) return;
    this.#read = seq;
    this.#context.lane.mark(this.id, seq, seq);
    this.changed();
  }

  /** Asks for a person in place of the bot, which cannot prevent it. Errors: Refusal. */
  async requestAgent(): Promise<void> {
    await this.#context.connection.call('request_agent', { conv: this.id });
  }

  /** Errors: Refusal. */
  async end(): Promise<void> {
    await this.#context.connection.call('end', { conv: this.id });
  }

  /** Rates a conversation that is `ratable`. Errors: Refusal. */
  async rate(score: Score, comment?: string): Promise<void> {
    await this.#context.connection.call('rate', { conv: this.id, score, comment });
  }

  /** Returns where a file of a message is, for `fetch` or for the source of an image in React Native. */
  fileSource(file: FileRef): { uri: string; headers: { Authorization: string } } {
    const { origin, authorization } = this.#context.access;
    return { uri: `${origin}/api/v1/files/${this.id}/${file.hash}`, headers: { Authorization: authorization() } };
  }

  /**
   * Takes the view of a new connection, and loads the newest events unless the conversation is over and read.
   * @internal
   */
  async resume(view: Conv): Promise<void> {
    this.#view = view;
    this.#read = Math.max(this.#read, view.seq - view.unread);
    this.queue = view.position ? { position: view.position } : null;
    this.changed();
    if (!this.#thread.loaded && (!this.ended || view.seq > this.#read)) await this.loadEarlier();
  }

  /**
   * Drops the loaded events, because too many after them were missed or the server has lost some.
   * @internal
   */
  reset(): void {
    this.#read = 0; // resume takes it from the server
    this.#thread.clear();
  }

  /** @internal */
  sent(sent: Sent): void {
    this.#echoes.push(sent);
    this.changed();
  }

  /**
   * Applies an event. Returns its message, if that is from the other side.
   * @internal
   */
  event(event: Event): Message | undefined {
    this.#view = take(this.#view, event);
    this.#thread.add(event);
    if (event.ev === 'started') this.#view = { ...this.#view, number: event.body.number, started_at: event.at };
    if (this.status !== 'new') this.queue = null;
    const incoming = event.ev === 'message' && event.body.from.kind !== 'customer';
    if (incoming) {
      this.#context.lane.mark(this.id, event.seq);
      this.#setTyping(null);
    }
    this.changed();
    return incoming ? storedMessage(event, this.#view) : undefined;
  }

  /** @internal */
  push({ ev, body }: Push): void {
    if (ev === 'queue') this.queue = Object.values(body).some(Boolean) ? body : null;
    else if (ev === 'typing') this.#setTyping(body.on ? body.who : null);
    else if (ev === 'conv' && body.conv.seq >= this.#view.seq) this.#view = body.conv;
    else if (ev === 'marks' && body.of !== 'customer') {
      const { delivered, seen } = this.#view;
      this.#view = { ...this.#view, delivered: Math.max(delivered, body.delivered), seen: Math.max(seen, body.seen) };
    } else return;
    this.changed();
  }

  /** @internal */
  changed(): void {
    this.#messages = null;
    this.#context.changed(this);
  }

  #setTyping(who: Who | null): void {
    this.#stopTyping();
    this.typing = who;
    if (!who) return;
    this.#stopTyping = this.#context.connection.env.after(TYPING_MS, () => {
      this.typing = null;
      this.changed();
    });
  }
}
