import {
  type ArticleCard,
  type Availability,
  Connection,
  type Conv,
  Emitter,
  ended,
  type Env,
  type Event,
  type EventOf,
  type FileAccess,
  type FileRef,
  type HelloOK,
  type Inbox,
  type Item,
  Lane,
  type Limits,
  NEW,
  Outbox,
  type Push,
  type Score,
  type Sent,
  type Start,
  type State,
  type Store,
  system,
  take,
  Thread,
  type Ticket,
  type Who,
  type WireError,
} from '@parley/client';
import { Credentials, subjectOf } from '../client/credentials';
import type { Estimate } from '../kit/waitrange';
import { trimmed } from '../kit/blank';
import { originOf } from '../kit/gateway';
import type { CustomerStatus, User } from '../loader/messages';
import type { Describer } from './describer';
import { Drafts } from './drafts';
import type { Host, Proactive } from './host';
import { count, t } from './i18n';
import { Tick } from './tick';
import { answerWords, formerAgent, type Place, ticketWords, waitWords } from './wait';

/** How long a typing indicator is shown without being renewed. */
const TYPING_ENDS_MS = 10_000;
/** Outages shorter than this are not reported. */
export const OUTAGE_MS = 2000;
/** An estimated wait is not considered exceeded before this time has passed. */
const MINUTE_MS = 60_000;
/** How long the strip stays on screen after the connection is restored. */
const BACK_MS = 3000;
/** How long the page may take to hand in a new token. */
const TOKEN_MS = 5_000;
/** Used until the server's hello provides the actual limits. */
const LIMITS: Limits = { text: 10_000, file_bytes: 25 * 2 ** 20, files: 10, ping_ms: 25_000, frame_bytes: 65_536 };

export interface Identity {
  name: string;
  email: string;
}

interface Options {
  /** Key of the inbox, from the loader's data-key. */
  key: string;
  /** Address of the gateway, without a trailing slash. */
  origin: string;
  host: Host;
  store: Store;
  /** The storage of this tab alone. */
  tab?: Store;
  /** Whether the store survives a reload. */
  lasting?: boolean;
  /** Reloads the frame, which discards everything in memory. */
  reload?: () => void;
  env?: Env;
  /** What this tab showed on the previous page. */
  view?: View;
}

/** What one tab shows; kept when the visitor moves to another page. */
export interface View {
  /** The conversation on screen; null for the list or the form. */
  conv: string | null;
  /** How far above the end the visitor has scrolled, in pixels; 0 = at the end. */
  below: number;
}

/**
 * Session holds everything the widget shows, from the connection of one visitor. Screens read its fields and call its
 * methods. Changes made in the same turn of the event loop cause a single change event.
 */
export class Session extends Emitter<{ change: null; say: string; forget: null }> {
  readonly connection: Connection;
  readonly outbox: Outbox;
  readonly lane: Lane;
  readonly access: FileAccess;
  readonly tick: Tick;
  readonly host: Host;

  inbox: Inbox | null = null;
  /** The greeting in the visitor's language, if the inbox has several (greeting.ts). */
  translatedGreeting?: string;
  /** The script that translates the greeting failed to load, so the default one is shown. */
  defaultGreeting?: boolean;
  /** Whether the inbox has published articles. */
  hasArticles?: boolean;
  /** Set while articles cover the chat: the one of a card, or else all. */
  help: { card?: ArticleCard } | null = null;
  limits = LIMITS;
  /** Whether somebody answers a new conversation; null until the server has said so. */
  availability: Availability | null = null;
  /** The visitor wants an answer by e-mail, also if somebody is available. */
  byMail = false;
  /** Newest first. */
  convs: Conv[] = [];
  /** The conversation on screen, NEW for one that is being started, or null for the list or the form. */
  current: string | null = null;
  /** Number of messages received since an outage ended; null hides the strip. */
  caughtUp: number | null = null;
  /** Why the server refused the form; its text is put back into the form. */
  formFault: Item['error'] | null = null;
  /** The proactive message that the visitor is answering; it is sent with their first message. */
  proactive: Proactive | null = null;
  /** The conversation on screen was deleted or erased; the form says that it has ended. */
  removed = false;
  /** The server has a newer version of this frame. */
  newer = false;
  /** The conversation that was rated in this tab, for which a thank-you is shown. */
  rated = '';
  /** Increases when a draft changes outside of the text field, which then shows it. */
  redrafted = 0;
  /** Number of attached files that a reload would lose. */
  holding = 0;
  /** Whether there has been an outage since the frame was loaded. */
  lostOnce = false;
  /** Tickets whose queue takes no chats at the moment. */
  readonly noChat = new Set<string>();
  readonly lasting: boolean;
  readonly view: View;
  readonly reload: () => void;

  #store: Store;
  #tab: Store;
  #drafts: Drafts;
  /** How far the visitor has read in another tab. */
  #read = { conv: '', seq: 0 };
  #prefix: string;
  #who: Credentials;
  /** Loaded when the page describes its visitor. */
  #describer: Promise<Describer> | null = null;
  #threads = new Map<string, Thread>();
  #typing = new Map<string, { who: Who; end: () => void }>();
  #places = new Map<string, Place>();
  /** Conversations from hello whose unread messages are not counted yet, with the range of events to count. */
  #uncounted = new Map<string, { after: number; until: number }>();
  /** Messages that the server has accepted but whose events have not arrived; they stay on screen until then. */
  #echoes: (Sent & { key: string })[] = [];
  #told = false;
  /** Local time at which the connection was lost; 0 while connected. */
  #lostAt = 0;
  #started = false;
  #status: CustomerStatus = 'browsing';
  /** What the page was last told about the availability, as JSON. */
  #reached = '';

  constructor({
    key,
    origin,
    host,
    store,
    tab = store,
    lasting = true,
    reload = () => {},
    env = system(),
    view = { conv: null, below: 0 },
  }: Options) {
    super();
    this.lasting = lasting;
    this.reload = reload;
    this.host = host;
    this.view = view;
    this.#store = store;
    this.#tab = tab;
    this.#prefix = `parley:${key}:`;
    this.#drafts = new Drafts(store, this.#prefix);
    this.#who = new Credentials(store, this.#prefix, env);
    const connection = new Connection({
      url: `${origin.replace(/^http/, 'ws')}/ws`,
      hello: () => ({ role: 'customer', inbox: key, ...this.#who.hello }),
      // A signed-in customer may have begun a conversation on another device, and a start without an answer may have
      // been accepted.
      visitor: () =>
        !this.current && !this.#store.get(`${this.#prefix}last`) && !this.#store.get(`${this.#prefix}subject`),
      env,
    });
    this.connection = connection;
    this.access = {
      get origin() {
        return originOf(connection.address);
      },
      authorization: () => `Visitor ${key}:${this.#who.secret}`,
    };
    this.outbox = new Outbox(this.connection, store, `${this.#prefix}out:`);
    this.lane = new Lane(this.connection);
    this.tick = new Tick(store, `${this.#prefix}sound`);
    this.current = this.outbox.of(NEW).length > 0 ? NEW : view.conv;
    this.#listen();
  }

  start(): void {
    this.connection.start();
  }

  get state(): State {
    return this.connection.state;
  }

  get conv(): Conv | null {
    return this.convs.find((c) => c.conv === this.current) ?? null;
  }

  get thread(): Thread | null {
    return this.current && this.current !== NEW ? this.#thread(this.current) : null;
  }

  /** Who is typing; only the agent assigned to the conversation is shown. */
  get typing(): Who | null {
    const who = this.current && this.#typing.get(this.current)?.who;
    return who && who.id === this.conv?.agent?.id ? who : null;
  }

  get place(): Place | null {
    return (this.current && this.#places.get(this.current)) || null;
  }

  /**
   * Whether somebody answers a new conversation about a topic; without one, about the topic that is answered first.
   * withoutBot: the bot of the inbox does not get the conversation.
   */
  availabilityFor(topic = '', withoutBot = this.ticket): Omit<Availability, 'topics'> | null {
    const all = (withoutBot && this.availability?.agents) || this.availability;
    return all?.topics?.find((one) => one.topic === topic) ?? all;
  }

  /** Whether the conversation on screen is answered by e-mail. */
  get ticket(): boolean {
    if (this.conv) return this.conv.kind === 'ticket';
    const sent = this.#echoes.filter((e) => e.conv === this.current).map((e) => e.item);
    return [...this.outbox.of(NEW), ...sent].some(({ start }) => start && 'subject' in start);
  }

  /** Explains to the customer why they are waiting. */
  get wait(): { title: string; more?: string } {
    if (this.ticket)
      return ticketWords(this.conv?.number, answerWords(this.inbox?.mail, this.identity.email), this.availabilityFor());
    return waitWords(this.place, formerAgent(this.thread?.events ?? []));
  }

  /**
   * Whether the next page loads the chat at once. A first message counts from the moment it is sent, because the
   * visitor may leave the page before the server answers.
   */
  get known(): boolean {
    return this.outbox.of(NEW).length > 0 || this.#echoes.length > 0 || this.convs.some((c) => c.status !== 'closed');
  }

  get unread(): number {
    return this.convs.reduce((sum, c) => sum + (c.unread ?? 0), 0);
  }

  /** Messages of the current conversation that were sent, or are being sent, and whose events have not arrived. */
  get pending(): { echoes: Sent[]; items: Item[] } {
    const events = this.thread?.events ?? [];
    const have = new Set(events.filter((e) => e.ev === 'message').map((e) => e.body.key));
    return {
      echoes: this.#echoes.filter((e) => e.conv === this.current && !have.has(e.key)),
      items: this.current ? this.outbox.of(this.current).filter((i) => !have.has(i.key)) : [],
    };
  }

  /** Name and e-mail address given earlier, to fill in the form. */
  get identity(): Identity {
    try {
      return { name: '', email: '', ...(JSON.parse(this.#store.get(`${this.#prefix}who`) ?? '{}') as object) };
    } catch {
      return { name: '', email: '' };
    }
  }

  set identity(who: Identity) {
    this.#store.set(`${this.#prefix}who`, JSON.stringify(who));
    this.#change();
  }

  /** The visitor's identifier as set by the page; empty if the page has not set one. */
  get user(): string {
    return this.#store.get(`${this.#prefix}user`) ?? '';
  }

  draft(conv: string): string {
    return this.#drafts.get(conv);
  }

  keepDraft(conv: string, text: string): void {
    this.#drafts.set(conv, text);
  }

  editDraft(conv: string, text: string): void {
    this.#drafts.edit(conv, text);
  }

  /**
   * The files attached in this tab, as JSON. Other tabs do not get them, because they would not learn that a file was
   * sent.
   */
  files(conv: string | null): string {
    return this.#tab.get(`files:${this.#prefix}${conv}`) ?? '[]';
  }

  keepFiles(conv: string | null, json: string): void {
    const name = `files:${this.#prefix}${conv}`;
    if (json === '[]') this.#tab.remove(name);
    else if (json !== this.files(conv)) this.#tab.set(name, json);
  }

  #forgetFiles(): void {
    for (const name of this.#tab.names(`files:${this.#prefix}`)) this.#tab.remove(name);
  }

  /** Opens a conversation, the list (null) or the form for a new conversation (NEW). */
  show(conv: string | null): void {
    this.lane.quiet();
    if (conv !== this.current) this.view.below = 0;
    this.current = conv;
    if (conv && conv !== NEW) this.#load(conv);
    this.removed = false;
    this.showHelp(null);
  }

  /** Opens the articles, or returns from them (null). */
  showHelp(help: Session['help']): void {
    this.help = help;
    this.markSeen();
    this.#change();
  }

  /** What was typed into the form, apart from the message; kept until the conversation has begun. */
  get typedForm(): Record<string, string | boolean> {
    return JSON.parse(this.draft('form') || '{}') as Record<string, string | boolean>;
  }

  set typedForm(typed: Record<string, string | boolean>) {
    this.keepDraft('form', JSON.stringify(typed));
  }

  /** Whether the form asks for a message that is answered by e-mail, although somebody is available. */
  answerByMail(want: boolean): void {
    this.byMail = want;
    this.#change();
  }

  /** Starts a conversation, or a ticket if the answers have a subject. */
  begin(
    who: Identity,
    text: string,
    answers:
      | Pick<Start, 'topic' | 'consent' | 'answers' | 'arrival'>
      | (Pick<Ticket, 'topic' | 'consent' | 'fields'> & { subject: string }) = {},
  ): void {
    this.formFault = null;
    this.removed = false;
    // Only the page on which the visitor writes first may get the secret (remember.ts).
    if (!this.convs[0]) this.#store.set(`${this.#prefix}site`, this.host.origin);
    this.identity = who;
    this.current = NEW;
    this.outbox.post(NEW, {
      text: trimmed(text),
      start: {
        ...(who.name && { name: who.name }),
        ...(who.email && { email: who.email }),
        ...(this.host.mode.page && { page: this.host.mode.page }),
        language: this.host.language,
        ...(this.proactive && { proactive: this.proactive.text }),
        ...answers,
      },
    });
    this.#tellEvent('form_submitted', {});
  }

  send(text: string, files: FileRef[]): void {
    if (!this.current) return;
    this.lane.quiet();
    this.outbox.post(this.current, { text: trimmed(text), ...(files.length > 0 && { files }) });
  }

  typed(text: string): void {
    if (this.conv) this.lane.typed(this.conv.conv, text, this.inbox?.peek === true);
  }

  /** Answers the question for the e-mail address. Errors: Refusal. */
  async giveEmail(email: string): Promise<void> {
    await this.connection.call('give_email', { email });
    this.keepDraft('email', '');
    this.identity = { ...this.identity, email };
  }

  async rate(score: Score, comment: string): Promise<void> {
    if (!this.conv) return;
    this.rated = this.conv.conv;
    await this.connection.call('rate', { conv: this.conv.conv, score, ...(comment && { comment }) });
    this.#tellEvent('rating_submitted', { score });
  }

  /** Loads the previous page of events. Errors are not reported here; the connection strip shows them. */
  older(): void {
    const thread = this.thread;
    if (thread?.more && !thread.loading)
      void thread.older().then(
        () => this.#change(),
        () => this.#change(),
      );
  }

  /**
   * Fills in the form with what the page knows about its visitor. If the visitor is a different person than before,
   * everything stored for the previous one is deleted.
   */
  setUser({ id, name = '', email = '', token = '' }: User): void {
    const subject = subjectOf(token);
    const before = this.#store.get(`${this.#prefix}subject`) ?? '';
    const other = (this.user !== '' && this.user !== id) || (before !== '' && subject !== '' && before !== subject);
    if (other) this.#forget();
    this.#store.set(`${this.#prefix}user`, id);
    if (subject) this.#store.set(`${this.#prefix}subject`, subject);
    const known = this.identity;
    this.identity = { name: name || known.name, email: email || known.email };
    if (other) this.reload();
    else if (token && this.#who.take(token) && (!this.signedIn || this.state.kind === 'stopped')) this.#reconnect();
    this.#tellHost();
    this.#change();
  }

  /** Whether the visitor is recognized after a reload: by the frame's storage, a sign-in, or the page (remember.ts). */
  get remembered(): boolean {
    return this.lasting || this.signedIn || !!(this.inbox?.remember_on_site && this.host.origin);
  }

  /** Whether the site has signed in the customer, who then needs no form. */
  get signedIn(): boolean {
    return this.#who.signedIn;
  }

  #reconnect(): void {
    if (this.state.kind === 'idle') return; // start follows
    this.connection.stop();
    this.connection.start();
  }

  /**
   * Handles refusals of who this is. The page is asked for a token. If it has none, a customer whose sign-in has
   * expired is an anonymous visitor again, and others see why they cannot write.
   */
  #stopped({ code, details }: WireError): void {
    const { env } = this.connection;
    const want = (why: unknown) => this.#tellEvent('identity_wanted', { why });
    if (code.startsWith('identity_') && this.#who.refused()) {
      want(details?.why ?? 'used');
      queueMicrotask(() => this.#reconnect());
    } else if (code === 'identity_required') want('required');
    else if (code === 'identity_joined' || (this.signedIn && (code === 'not_signed_in' || code === 'sign_in_again'))) {
      want('expired');
      env.after(TOKEN_MS, () => {
        if (this.state.kind !== 'stopped') return;
        this.#forget();
        this.reload();
      });
    }
  }

  /** For shared computers: deletes the secret, messages and drafts, and reloads the frame for a new visitor. */
  logout(): void {
    // Only a new visitor's secret is stored. Reloading here would never end on a page that calls logout at each
    // "ready".
    if (this.convs.length === 0 && this.#store.names(this.#prefix).length < 2) return;
    this.#forget();
    this.reload();
  }

  /**
   * Follows other tabs of the same site: reloads when the visitor logs out there, and marks as read what was read
   * there.
   */
  follow(self: Window): void {
    self.addEventListener('storage', ({ key, oldValue, newValue }) => {
      if (key === `${this.#prefix}secret` && oldValue !== null && newValue !== oldValue) {
        this.#forgetFiles();
        this.reload();
      }
      this.#drafts.changed(key, newValue);
      if (key !== `${this.#prefix}read` || !newValue) return;
      const [conv, seq] = newValue.split(' ');
      this.#read = { conv: conv!, seq: Number(seq) };
      this.markSeen();
      this.#change();
    });
  }

  /** Records that a newer version of the frame is available. */
  renewed(): void {
    this.newer = true;
    this.#change();
  }

  /** Sends the page its texts again after the language has changed. */
  reworded(): void {
    this.#tellHost();
    this.#change();
  }

  /**
   * Disconnects and deletes everything stored. The new secret is written immediately, so that other tabs do not each
   * create their own.
   */
  #forget(): void {
    this.emit('forget', null);
    this.connection.stop();
    this.outbox.clear();
    for (const name of this.#store.names(this.#prefix)) this.#store.remove(name);
    this.#drafts = new Drafts(this.#store, this.#prefix);
    this.#forgetFiles();
    this.#who.renew();
  }

  #listen(): void {
    const { connection, outbox, host } = this;
    connection.on('hello', (ok) => this.#hello(ok));
    connection.on('event', (event) => this.#event(event));
    connection.on('push', (push) => this.#push(push));
    connection.on('reset', ({ conv }) => {
      this.#thread(conv).clear();
      if (conv === this.current) this.#load(conv);
    });
    connection.on('state', (state) => {
      if (state.kind === 'waiting' && this.#started) {
        this.#lostAt = state.since;
        this.lostOnce = true;
      }
      if (state.kind === 'stopped') this.#stopped(state.error);
      if (state.kind !== 'online') this.#availability(); // hello follows
      this.#change();
    });
    outbox.on('change', () => {
      this.#refused();
      this.#tellHost();
      this.#change();
    });
    outbox.on('sent', (sent) => this.#sent(sent));
    host.on('user', (user) => this.setUser(user));
    host.on('logout', () => this.logout());
    host.on(
      'describe',
      (about) =>
        void this.#describing().then(
          (d) => d.add(about),
          () => {},
        ),
    );
    host.on('proactive', (said) => {
      if (this.convs.some((c) => !ended(c))) return;
      this.proactive = said;
      this.show(NEW);
    });
    host.on('mode', () => {
      this.markSeen();
      this.#tellHost();
      this.#change();
    });
  }

  #hello(ok: HelloOK): void {
    this.#who.accepted(ok.self?.id ?? '');
    const first = !this.#started;
    this.#started = true;
    this.inbox = ok.inbox ?? this.inbox;
    this.hasArticles = ok.has_articles;
    this.limits = ok.limits?.text ? ok.limits : LIMITS;
    this.availability = ok.availability ?? null;
    this.#availability();
    const before = new Map(this.convs.map((c) => [c.conv, c]));
    this.convs = (ok.conversations ?? []).map((c) => {
      const resumed = this.connection.streams.cursor(c.conv);
      const old = before.get(c.conv);
      // The missed events follow and are counted as they arrive.
      if (old && resumed !== undefined && resumed < c.seq) return { ...old, delivered: c.delivered, seen: c.seen };
      // They may have been read in another tab.
      if (old) return { ...c, unread: Math.min(old.unread, c.unread) };
      if (c.unread > 0 && c.last && c.last.from !== 'customer')
        this.#uncounted.set(c.conv, { after: c.seq - c.unread, until: c.seq });
      return { ...c, unread: 0 };
    });
    for (const conv of this.#uncounted.keys()) this.#load(conv);
    // Conversations may have been erased while the page was closed or had no connection.
    const last = this.#store.get(`${this.#prefix}last`);
    if (this.convs[0]) this.#store.set(`${this.#prefix}last`, this.convs[0].conv);
    else if (last) this.#removeConv(last);
    const { env } = this.connection;
    if (this.#lostAt > 0 && env.now() - this.#lostAt >= OUTAGE_MS) {
      this.caughtUp = 0;
      env.after(BACK_MS, () => {
        this.caughtUp = null;
        this.#change();
      });
    }
    this.#lostAt = 0;
    // A running chat comes before a newer ticket.
    const only = this.convs.find((c) => !ended(c) && c.kind !== 'ticket') ?? this.convs[0];
    if (this.current !== NEW && !this.convs.some((c) => c.conv === this.current)) this.current = null;
    // A returning visitor sees the conversation that is still open, or else the list of earlier ones. Another tab may
    // have started it while this one showed the form without a connection.
    if (this.current === null && only && (ended(only) ? first && !this.convs[1] : !before.has(only.conv))) {
      this.current = only.conv;
      if (!first)
        this.#thread(only.conv)
          .older()
          .finally(() => this.#moveFormText(only.conv))
          .catch(() => {});
    }
    if (this.current && this.current !== NEW) this.#load(this.current);
    // The server sends the reason again for conversations that wait without a position.
    this.noChat.clear();
    for (const [conv, { shown }] of this.#places) if (shown === 0) this.#places.delete(conv);
    for (const { conv, position } of this.convs) if (position) this.#queue(conv, position);
    this.#tellHost();
    this.markSeen();
    this.#change();
    this.#describe();
  }

  /** Sends what the page has said about the visitor, if anything waits for a conversation. */
  #describe(): void {
    if (this.#store.get(`${this.#prefix}about`))
      void this.#describing().then(
        (d) => d.send(),
        () => {},
      ); // the script cannot be loaded while the line is cut
  }

  #describing(): Promise<Describer> {
    return (this.#describer ??= import('./describer').then(
      ({ Describer }) =>
        new Describer(
          this.connection,
          this.#store,
          `${this.#prefix}about`,
          () => this.convs.find((c) => !ended(c))?.conv,
        ),
    ));
  }

  #event(event: Event): void {
    const known = this.convs.find((c) => c.conv === event.conv);
    const conv = known ?? fresh(event);
    const next = take(conv, event);
    // The badge counts messages, whereas the server's unread counts all events.
    next.unread = conv.unread + (event.ev === 'message' && event.body.from.kind !== 'customer' ? 1 : 0);
    this.convs = [next, ...this.convs.filter((c) => c.conv !== event.conv)].sort((a, b) => b.started_at - a.started_at);
    // The event is added even before the first page is loaded; that page then ends just before this event.
    this.#thread(event.conv).add(event);
    if (event.ev === 'assigned') this.#places.delete(event.conv);
    if (event.ev === 'started') this.#describe();
    if (!known) this.#store.set(`${this.#prefix}last`, event.conv);
    // The conversation was started in another tab while this one shows the form.
    if (!known && this.current === null) this.current = event.conv;
    if (event.ev === 'message') {
      if (!conv.last && this.current === event.conv) this.#moveFormText(event.conv);
      this.#message(event);
    }
    if (event.ev === 'started' && event.body.greeting)
      this.#tellEvent('greeting_displayed', { conversation: event.conv });
    this.#tellEvent('new_event', { kind: event.ev, conversation: event.conv });
    this.markSeen();
    this.#tellHost();
    this.#change();
  }

  /** Makes what was typed into the form of this tab the draft of the next message, unless a message has it. */
  #moveFormText(conv: string): void {
    const text = this.draft(NEW);
    this.keepDraft(NEW, '');
    if (this.#thread(conv).events.some(({ ev, body }) => ev === 'message' && body.text.includes(text.trim()))) return;
    // The visitor may have typed on since the conversation appeared.
    this.keepDraft(conv, text + this.draft(conv));
    this.redrafted++;
  }

  #message(event: EventOf<'message'>): void {
    const { from, key } = event.body;
    this.#echoes = this.#echoes.filter((e) => e.key !== key);
    if (from.kind === 'customer') return;
    this.lane.mark(event.conv, event.seq);
    this.#stopTyping(event.conv);
    if (this.caughtUp !== null) this.caughtUp++;
  }

  #push({ ev, conv, body }: Push): void {
    if (ev === 'availability') {
      this.availability = body;
      this.#availability();
    } else if (ev === 'inbox') {
      // A visitor who is already writing has not read that agents see unsent text.
      this.inbox = { ...body, peek: body.peek && this.inbox!.peek };
      this.#tellHost();
    }
    if (!conv) return this.#change();
    if (ev === 'queue') {
      if (body.unstaffed || body.return_until || body.closed || body.say) {
        const { closed, say, unstaffed, opens_at: opensAt, return_until: returnUntil } = body;
        const before = this.wait;
        this.#places.set(conv, { shown: 0, overtaken: false, unstaffed, returnUntil, closed, opensAt, say });
        const { title, more } = this.wait;
        if (title !== before.title || (say && more !== before.more))
          this.emit('say', say ? `${title}. ${more}` : title);
      } else if (body.position > 0) this.#queue(conv, body.position, body);
      else this.#places.delete(conv);
    } else if (ev === 'chat_availability') {
      if (body.available) this.noChat.delete(conv);
      else this.noChat.add(conv);
    } else if (ev === 'conv') {
      this.convs = this.convs.map((c) =>
        c.conv === conv && c.seq <= body.conv.seq ? { ...body.conv, unread: c.unread } : c,
      );
      // The missed events before this push did not say how they changed the conversation.
      this.#tellHost();
    } else if (ev === 'hidden') {
      this.#removeConv(conv);
    } else if (ev === 'typing') {
      this.#stopTyping(conv);
      if (body.on) {
        const end = this.connection.env.after(TYPING_ENDS_MS, () => {
          this.#typing.delete(conv);
          this.#change();
        });
        this.#typing.set(conv, { who: body.who, end });
      }
    } else if (ev === 'marks') {
      const { of, delivered, seen } = body;
      if (of === 'customer') return;
      this.convs = this.convs.map((c) =>
        c.conv === conv
          ? { ...c, delivered: Math.max(c.delivered ?? 0, delivered, seen), seen: Math.max(c.seen ?? 0, seen) }
          : c,
      );
    }
    this.#change();
  }

  #queue(conv: string, position: number, wait: Estimate = {}): void {
    const { wait_ms: waitMs } = wait;
    const old = this.#places.get(conv);
    const shown = old?.shown ? Math.min(old.shown, position) : position;
    // Without a new estimate the previous one stays, including whether it has passed: the server sends none after an
    // estimate has passed.
    const place: Place = {
      shown,
      overtaken: position > shown,
      wait: waitMs ? wait : old?.wait,
      late: waitMs === undefined && old?.late,
    };
    this.#places.set(conv, place);
    if (place.wait && !place.late) {
      this.connection.env.after(Math.max(MINUTE_MS, place.wait.wait_to_ms ?? place.wait.wait_ms!), () => {
        if (this.#places.get(conv) !== place) return;
        this.#places.set(conv, { ...place, late: true });
        this.#change();
      });
    }
    this.#tellEvent('queue:changed', { position: shown, wait_ms: waitMs ?? null });
  }

  #sent(sent: Sent): void {
    const { item, conv } = sent;
    this.#echoes = [...this.#echoes, { ...sent, key: item.key }];
    if (item.start) {
      this.proactive = null;
      this.keepDraft('form', '');
      this.byMail = false;
    }
    if (conv !== item.conv && (this.current === item.conv || this.current === NEW)) {
      this.current = conv;
      this.#load(conv);
    }
  }

  /**
   * Handles refused messages. If a conversation could not be started, its text goes back into the form, or into the
   * conversation that another tab has started meanwhile. A message to a closed conversation is sent to the open one
   * instead. If it has files it stays where it is and shows the error, because files are stored for one conversation.
   */
  #refused(): void {
    const open = this.convs.find((c) => !ended(c)) ?? this.convs.find((c) => c.status === 'resolved');
    const late = this.outbox.items.find(
      (i) => i.conv !== NEW && i.conv !== open?.conv && i.error?.code === 'conversation_open' && !i.files?.length,
    );
    if (late && open) {
      this.outbox.discard(late.key);
      this.outbox.forward(late, open.conv);
      return this.show(open.conv);
    }
    const item = this.outbox.of(NEW).find((i) => i.state === 'failed' && i.start);
    if (!item?.error) return;
    // Otherwise the messages written after the first would start the conversation, without the answers of the form.
    const items = this.outbox.of(NEW);
    for (const { key } of items) this.outbox.discard(key);
    if (item.error.code === 'conversation_open' && open) {
      this.proactive = null;
      for (const one of items) this.outbox.forward(one, open.conv);
      return this.show(open.conv);
    }
    const begun = this.draft(NEW);
    this.keepDraft(NEW, [...items.map((i) => i.text), ...(begun ? [begun] : [])].join('\n'));
    this.formFault = item.error;
  }

  #thread(conv: string): Thread {
    let thread = this.#threads.get(conv);
    if (!thread) this.#threads.set(conv, (thread = new Thread(this.connection, conv)));
    return thread;
  }

  /** Loads the newest page of events, unless it is loaded already. */
  #load(conv: string): void {
    const thread = this.#thread(conv);
    if (thread.loaded || !this.connection.online) return;
    const done = () => {
      this.#count(thread);
      this.markSeen();
      this.#change();
    };
    void thread.older().then(done, done);
  }

  /**
   * Counts the unread messages for the badge. The server's unread counts all events since the customer last looked;
   * the badge counts only messages from others.
   */
  #count({ conv, loaded, events }: Thread): void {
    const span = this.#uncounted.get(conv);
    if (!span || !loaded) return;
    this.#uncounted.delete(conv);
    const lines = events.filter(
      (e) => e.seq > span.after && e.seq <= span.until && e.ev === 'message' && e.body.from.kind !== 'customer',
    ).length;
    this.convs = this.convs.map((c) => (c.conv === conv ? { ...c, unread: c.unread + lines } : c));
    this.#tellHost();
  }

  /**
   * The conversation was deleted or erased. What was being typed goes into the form. Name and address are forgotten,
   * unless the page has set them.
   */
  #removeConv(conv: string): void {
    this.connection.streams.forget(conv);
    this.#threads.delete(conv);
    this.convs = this.convs.filter((c) => c.conv !== conv);
    if (this.current === conv) {
      const unsent = this.outbox.of(conv).map((i) => i.text);
      this.keepDraft(NEW, [this.draft(NEW), ...unsent, this.draft(conv)].filter(Boolean).join('\n'));
      this.current = this.convs[0] ? NEW : null;
      this.removed = true;
      this.emit('say', t('hasEnded'));
    }
    for (const { key } of this.outbox.of(conv)) this.outbox.discard(key);
    this.#drafts.erase(conv);
    this.keepFiles(conv, '[]');
    if (!this.convs[0]) this.#store.remove(`${this.#prefix}last`);
    if (!this.user) this.#store.remove(`${this.#prefix}who`);
    this.#tellHost();
  }

  #stopTyping(conv: string): void {
    this.#typing.get(conv)?.end();
    this.#typing.delete(conv);
  }

  /** Marks the current conversation as read if it is visible. */
  markSeen(): void {
    const { conv: there, seq } = this.#read;
    if (this.convs.some((c) => c.conv === there && c.seq <= seq && c.unread)) this.#none(there);
    const conv = this.conv;
    if (!conv || this.help || !this.host.mode.open || document.visibilityState === 'hidden') return;
    this.lane.mark(conv.conv, conv.seq, conv.seq);
    this.#uncounted.delete(conv.conv);
    if (!conv.unread) return;
    this.#store.set(`${this.#prefix}read`, `${conv.conv} ${conv.seq}`);
    this.#none(conv.conv);
  }

  /** Sets the unread count of a conversation to zero. */
  #none(conv: string): void {
    this.convs = this.convs.map((c) => (c.conv === conv ? { ...c, unread: 0 } : c));
    this.#tellHost();
  }

  #tellHost(): void {
    const unread = this.host.mode.open ? 0 : this.unread;
    this.host.say({ parley: 'unread', count: unread, words: unread > 0 ? count('newMessages', unread) : '' });
    // Before hello the conversations are not known, and the page remembers what it is sent.
    if (this.#started) this.host.say({ parley: 'known', known: this.known, brand: this.inbox?.brand });
    const last = this.convs[0];
    const status = statusOf(last);
    this.host.say({
      parley: 'facts',
      facts: {
        chat: last
          ? { conversation: last.conv, number: last.number, status: last.status, agent: last.agent?.name ?? null }
          : null,
        customer: { id: this.user || null, ...this.identity, status },
      },
    });
    if (status === this.#status) return;
    this.#status = status;
    this.#tellEvent('customer_status_changed', { status });
  }

  #tellEvent(type: string, data: object): void {
    this.host.say({ parley: 'event', type, data });
  }

  /**
   * Tells the page whether the chat is reachable, and whether somebody answers. Outages shorter than OUTAGE_MS are not
   * reported.
   */
  #availability(): void {
    const { kind } = this.state;
    const tell = (available: boolean) => {
      const data = { available, ...(available && this.availability && { state: this.availability.state }) };
      const reached = JSON.stringify(data);
      if (this.#reached === reached) return;
      this.#reached = reached;
      this.#tellEvent('availability_changed', data);
    };
    if (kind === 'online') tell(true);
    else if (kind === 'stopped') tell(false);
    else if (kind === 'waiting') this.connection.env.after(OUTAGE_MS, () => !this.connection.online && tell(false));
  }

  #change(): void {
    if (this.#told) return;
    this.#told = true;
    queueMicrotask(() => {
      this.#told = false;
      this.view.conv = this.current === NEW ? null : this.current;
      this.emit('change', null);
    });
  }
}

/** Returns the initial state of a conversation that was just started, here or in another tab. */
function fresh(event: Event): Conv {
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

/** Returns the visitor's status for the page, derived from the newest conversation. */
function statusOf(conv: Conv | undefined): CustomerStatus {
  if (!conv) return 'browsing';
  if (ended(conv)) return 'ended';
  return conv.status === 'new' ? 'queued' : 'chatting';
}
