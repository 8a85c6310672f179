import { Connection, PATIENCE_MS, type State } from '../connection';
import { Credentials, subjectOf } from '../credentials';
import { Emitter } from '../emitter';
import { OFFLINE, Refusal } from '../errors';
import { Lane } from '../lane';
import { type Draft, type Item, NEW, Outbox, type Sent, settled } from '../outbox';
import { watchStreams } from '../streamed';
import type { Availability, Event, HelloOK, Inbox, Limits, Push, Start, Who } from '../wire';
import { type Context, Conversation } from './conversation';
import type { Message } from './messages';
import { envOf, type Platform } from './platform';
import { SavedStore, type Storage } from './storage';

export interface ClientOptions extends Platform {
  /** The address of the server, such as `https://chat.example.org`. */
  url: string;
  /** The key of the inbox: `inb_…`. */
  inbox: string;
  /** It keeps the customer's secret and unsent messages. Use one client at a time for each storage and inbox. */
  storage: Storage;
}

/** The first message of a conversation, with the answers of the inbox's form. */
export type FirstMessage = Omit<Start, 'files'>;

export interface ClientEvents {
  /** Something that an app shows has changed: in this conversation, or with null in the client itself. */
  change: Conversation | null;
  /** A message of the other side has arrived. Each comes once and in order, also after a reconnect. History does not. */
  message: { conversation: Conversation; message: Message };
  /** The state of the connection has changed. */
  state: State;
  /** Something has failed that no call waits for, such as a write to the storage. */
  error: unknown;
}

/** A customer's connection to one inbox. It reconnects by itself, and catches up on what it has missed. */
export class Client extends Emitter<ClientEvents> {
  /** The inbox with its name, form and topics; null before the first connection. */
  inbox: Inbox | null = null;
  /** Whether somebody answers a new conversation. */
  availability: Availability | null = null;
  /** The limits of texts and files. */
  limits: Limits | null = null;
  /** The newest 20, newest first. */
  conversations: readonly Conversation[] = [];

  #store: SavedStore;
  #connection: Connection;
  #outbox: Outbox;
  #context: Context;
  /** Null until the storage was read. */
  #credentials: Credentials | null = null;
  #loading: Promise<void> | null = null;
  /** The conversations of the present connection are being loaded. */
  #resuming: Promise<unknown> = Promise.resolve();
  /** Counts the calls of disconnect, which also stop a call of connect that still waits for the storage. */
  #disconnects = 0;
  #self: Who = { kind: 'customer', id: '', name: '' };
  /** The calls that wait for the answer to a message, by its key. */
  #waiting = new Map<string, { resolve: (conversation: Conversation) => void; reject: (refusal: Refusal) => void }>();
  /** Whether the server has said which conversations exist. */
  #known = false;
  /** The messages of the outbox at its last change. */
  #unsent: readonly Item[] = [];

  /** Errors: TypeError for an option that is wrong or missing. */
  constructor({ url, inbox, storage, ...platform }: ClientOptions) {
    super();
    if (!/^https?:\/\/[^/?#]+[^?#]*$/.test(url))
      throw new TypeError('parley: url must look like https://chat.example.org.');
    if (!/^inb_[0-9a-f]{32}$/.test(inbox)) throw new TypeError('parley: inbox must be the key of an inbox, inb_….');
    if (!storage?.getItem || !storage.setItem) throw new TypeError('parley: storage needs getItem and setItem.');
    this.#store = new SavedStore(storage, `parley.${inbox}`, (error) => this.emit('error', error));
    const connection = new Connection({
      url: `${url.replace(/^http/, 'ws').replace(/\/+$/, '')}/ws`,
      hello: () => ({ role: 'customer', inbox, ...this.#credentials!.hello }),
      env: envOf(platform),
    });
    this.#connection = connection;
    this.#outbox = new Outbox(connection, this.#store, 'out:');
    this.#context = {
      connection,
      outbox: this.#outbox,
      lane: new Lane(connection),
      access: {
        get origin() {
          return connection.address.replace(/^ws/, 'http').replace(/\/ws$/, '');
        },
        authorization: () => `Visitor ${inbox}:${this.#credentials!.secret}`,
      },
      self: () => this.#self,
      peek: () => this.inbox?.peek === true,
      post: (conv, draft) => this.#post(conv, draft),
      changed: (conversation) => this.emit('change', conversation),
    };
    connection.on('state', (state) => this.#state(state));
    connection.on('hello', (ok) => this.#hello(ok));
    connection.on('event', (event) => this.#event(event));
    connection.on('push', (push) => this.#push(push));
    connection.on('reset', ({ conv }) => this.conversation(conv)?.reset());
    this.#outbox.on('sent', (sent) => this.#sent(sent));
    this.#outbox.on('change', () => this.#outboxChanged());
    watchStreams(connection, (conv, stream) => {
      const conversation = this.conversation(conv);
      if (conversation) this.emit('change', Object.assign(conversation, { stream }));
    });
  }

  get state(): State {
    return this.#connection.state;
  }

  /** Whether `signIn` has succeeded on this device. */
  get signedIn(): boolean {
    return this.#credentials?.signedIn ?? false;
  }

  /** Returns one of `conversations`, such as the one that a push notification names. */
  conversation(id: string): Conversation | undefined {
    return this.conversations.find((c) => c.id === id);
  }

  /**
   * Connects, and waits until the conversations are loaded. Call it again when the app returns to the foreground: it then
   * checks the connection. Errors: those of the storage; Refusal, with `no_connection` after 20 s. The client goes on
   * trying then, until `disconnect` is called.
   */
  async connect(): Promise<void> {
    const disconnects = this.#disconnects;
    await this.#load();
    await this.#store.flush(); // a conversation would be lost with a secret that is not saved
    if (disconnects !== this.#disconnects) throw offline();
    this.#connection.probe();
    this.#connection.start();
    await this.#online();
    await this.#firstMessage();
    await this.#resuming;
  }

  /** Closes the connection. Unsent messages are sent after the next `connect`. */
  async disconnect(): Promise<void> {
    this.#disconnects++;
    this.#connection.stop();
    await this.#store.flush();
  }

  /**
   * Connects as the customer whom a token of the company's server names. The anonymous visitor's conversations become the
   * customer's, and the device stays signed in. Errors: as connect. After a refused token the client is who it was,
   * except that the token of another customer signs the former one out first.
   */
  async signIn(token: string): Promise<void> {
    if (!subjectOf(token)) throw new Refusal({ code: 'identity_invalid', message: 'This token has no claim sub.' });
    await this.#load();
    if (this.signedIn && this.#store.get('subject') !== subjectOf(token)) await this.signOut();
    this.#connection.stop();
    this.#store.set('subject', subjectOf(token));
    this.#credentials = new Credentials(this.#store, '', this.#connection.env);
    this.#credentials.take(token);
    await this.connect();
    await this.#store.flush();
  }

  /** Disconnects, and removes the secret and the unsent messages. After the next `connect` this is a new visitor. */
  async signOut(): Promise<void> {
    await this.#load();
    this.#disconnects++;
    this.#connection.stop();
    this.#outbox.clear();
    for (const { reject } of this.#waiting.values()) reject(offline());
    this.#waiting.clear();
    for (const { id } of this.conversations) this.#remove(id);
    for (const name of this.#store.names('')) this.#store.remove(name);
    this.#credentials = new Credentials(this.#store, '', this.#connection.env);
    await this.#store.flush();
  }

  /** Starts a conversation. The message is kept until the server has answered. Errors: Refusal, such as `conversation_open`. */
  async start({ text, ...start }: FirstMessage): Promise<Conversation> {
    await this.#load();
    return this.#post(NEW, { text, start });
  }

  #load(): Promise<void> {
    return (this.#loading ??= this.#store.load().then(
      () => {
        this.#credentials = new Credentials(this.#store, '', this.#connection.env);
        this.#outbox.adopt();
      },
      (error: unknown) => {
        this.#loading = null;
        throw error;
      },
    ));
  }

  #online(): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#connection.online) return resolve();
      const end = (refusal?: Refusal) => {
        cancel();
        off();
        if (refusal) reject(refusal);
        else resolve();
      };
      const cancel = this.#connection.env.after(PATIENCE_MS, () => end(offline()));
      const off = this.#connection.on('state', (state) => {
        if (state.kind === 'online') end();
        else if (state.kind === 'stopped') end(new Refusal(state.error));
        else if (state.kind === 'idle') end(offline());
      });
    });
  }

  /** Waits for the answer to a first message of an earlier run. Without its conversation, the app would start another one. */
  #firstMessage(): Promise<void> {
    return new Promise((resolve, reject) => {
      const cancel = this.#connection.env.after(PATIENCE_MS, () => reject(offline()));
      void settled(this.#outbox, NEW).then(cancel).then(resolve);
    });
  }

  #post(conv: string, draft: Draft): Promise<Conversation> {
    const key = this.#connection.key();
    return new Promise((resolve, reject) => {
      this.#waiting.set(key, { resolve, reject });
      this.#outbox.post(conv, draft, key);
    });
  }

  #state(state: State): void {
    // After a refused token the client connects as who it was.
    if (state.kind === 'stopped' && state.error.code.startsWith('identity_') && this.#credentials!.refused())
      void Promise.resolve().then(() => this.state === state && this.#connection.start());
    this.emit('state', state);
    this.emit('change', null);
  }

  #hello({ self, inbox, availability, limits, conversations = [] }: HelloOK): void {
    this.#credentials!.accepted(self.id);
    this.#self = { kind: 'customer', id: self.id, name: self.name };
    this.inbox = inbox ?? null;
    this.availability = availability ?? null;
    this.limits = limits;
    this.#known = true;
    for (const { id } of this.conversations) if (!conversations.some((c) => c.conv === id)) this.#remove(id);
    this.conversations = conversations.map(
      ({ conv }) => this.conversation(conv) ?? new Conversation(this.#context, conv),
    );
    this.#resuming = Promise.all(
      conversations.map((view) =>
        this.conversation(view.conv)!
          .resume(view)
          .catch((error: unknown) => this.emit('error', error)),
      ),
    );
    this.#outboxChanged();
    this.emit('change', null);
  }

  #event(event: Event): void {
    const conversation = this.#add(event.conv);
    const message = conversation.event(event);
    if (message) this.emit('message', { conversation, message });
  }

  #push(push: Push): void {
    if (push.ev === 'availability') {
      this.availability = push.body;
      this.emit('change', null);
    } else if (push.ev === 'inbox') {
      // A customer who is already writing has not read that agents see unsent text.
      this.inbox = { ...push.body, peek: push.body.peek && this.inbox!.peek };
      this.emit('change', null);
    } else if (push.ev === 'hidden') this.#remove(push.conv!);
    else if (push.conv) this.conversation(push.conv)?.push(push);
  }

  #sent(sent: Sent): void {
    const conversation = this.#add(sent.conv);
    conversation.sent(sent);
    this.#waiting.get(sent.item.key)?.resolve(conversation);
    this.#waiting.delete(sent.item.key);
  }

  /** Reports the messages that have failed. One without a conversation is dropped, because no app could show it. */
  #outboxChanged(): void {
    const [before, { items }] = [this.#unsent, this.#outbox];
    this.#unsent = items;
    for (const conv of new Set([...before, ...items].map((i) => i.conv))) this.conversation(conv)?.changed();
    // A message that was written before the server's time was known may get a new key.
    const gone = before.find((old) => !items.some((i) => i.key === old.key));
    const added = items.find((i) => !before.some((old) => old.key === i.key));
    if (gone && added && this.#waiting.has(gone.key)) {
      this.#waiting.set(added.key, this.#waiting.get(gone.key)!);
      this.#waiting.delete(gone.key);
    }
    for (const { key, conv, error } of items) {
      if (!error) continue;
      const waiting = this.#waiting.get(key);
      this.#waiting.delete(key);
      waiting?.reject(new Refusal(error));
      if (this.conversation(conv) || !this.#known) continue;
      if (!waiting) this.emit('error', new Refusal(error));
      return this.#outbox.discard(key); // which calls this method again
    }
  }

  /** Returns a conversation, and adds it if it is new. */
  #add(conv: string): Conversation {
    const known = this.conversation(conv);
    if (known) return known;
    const added = new Conversation(this.#context, conv);
    this.conversations = [added, ...this.conversations];
    this.emit('change', null);
    return added;
  }

  #remove(conv: string): void {
    this.#connection.streams.forget(conv);
    this.#context.lane.forget(conv);
    this.conversations = this.conversations.filter((c) => c.id !== conv);
    this.emit('change', null);
  }
}

function offline(): Refusal {
  return new Refusal({ code: OFFLINE, message: 'No connection' });
}
