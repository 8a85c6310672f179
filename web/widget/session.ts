import {
  type ArticleCard,
  type Availability,
  Connection,
  type Conv,
  Emitter,
  ended,
  type Env,
  type Event,
  type FileAccess,
  type FileRef,
  type HelloOK,
  type Inbox,
  Lane,
  type Limits,
  NEW,
  Outbox,
  type Push,
  type State,
  type Store,
  system,
  type Thread,
  type Who,
} from '@parley/client';
import { Credentials } from '../client/credentials';
import { trimmed } from '../kit/blank';
import { originOf } from '../kit/gateway';
import type { User } from '../loader/messages';
import { availabilityOf, type TopicAvailability } from './availability';
import { ConversationList } from './conversationList';
import { Customer, type Identity } from './customer';
import { Drafts } from './drafts';
import type { Host } from './host';
import { t } from './i18n';
import { forwardDescriptions } from './lazyDescriber';
import type { View } from './local';
import { type Outages, watchOutages } from './outages';
import { PageReporter } from './pageReporter';
import { PendingMessages } from './pendingMessages';
import { type Place, QueuePlaces } from './queuePlaces';
import { clearStore, scopedStore } from './scopedStore';
import { type Answers, StartForm } from './startForm';
import { Tick } from './tick';
import { type Typists, watchTyping } from './typing';

/** These limits apply until hello provides those of the server. */
const LIMITS: Limits = { text: 10_000, file_bytes: 25 * 2 ** 20, files: 10, ping_ms: 25_000, frame_bytes: 65_536 };

interface Options {
  /** The key of the inbox, from the loader's data-key. */
  key: string;
  /** The address of the gateway, without a trailing slash. */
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

/**
 * Session connects the parts of one customer's chat, and decides which conversation is on screen. Screens read its
 * fields and call its methods. Changes made in the same turn of the event loop cause a single change event.
 */
export class Session extends Emitter<{ change: null; say: string; forget: null }> {
  readonly host: Host;
  readonly connection: Connection;
  readonly outbox: Outbox;
  readonly lane: Lane;
  readonly access: FileAccess;
  readonly tick: Tick;
  readonly customer: Customer;
  readonly drafts: Drafts;
  readonly form: StartForm;
  readonly pending: PendingMessages;
  readonly places: QueuePlaces;
  readonly outages: Outages;
  readonly page: PageReporter;
  /** The attached files as JSON, by conversation. Other tabs do not get them, as they would not see them being sent. */
  readonly files: Store;
  readonly lasting: boolean;
  readonly view: View;
  readonly reload: () => void;

  inbox: Inbox | null = null;
  limits = LIMITS;
  /** Whether somebody answers a new conversation. It is null until the server has said so. */
  availability: Availability | null = null;
  /** Whether the inbox has published articles. */
  hasArticles?: boolean;
  /** The greeting in the visitor's language, if the inbox has several (greeting.ts). */
  translatedGreeting?: string;
  /** Whether the default greeting is shown, because the script that translates it failed to load. */
  defaultGreeting?: boolean;
  /** The conversation on screen, NEW for one that is being started, or null for the list or the form. */
  current: string | null;
  /** The articles that cover the chat: the one of a card, or else all. */
  help: { card?: ArticleCard } | null = null;
  /** Whether the server has a newer version of this frame. */
  newer = false;
  /** The conversation that was rated in this tab, for which a thank-you is shown. */
  rated = '';
  /** The number of attached files that a reload would lose. */
  holding = 0;
  /** Whether the page can store entries for a frame without storage. It is undefined until the page has answered. */
  pageStores?: boolean;

  #prefix: string;
  #store: Store;
  #credentials: Credentials;
  #conversations: ConversationList;
  #typists: Typists;
  #afterHello = false;
  #changeQueued = false;

  constructor({
    key,
    origin,
    host,
    store: shared,
    tab = shared,
    lasting = true,
    reload = () => {},
    env = system(),
    view = { conv: null, below: 0 },
  }: Options) {
    super();
    const prefix = `parley:${key}:`;
    const store = scopedStore(shared, prefix);
    const credentials = new Credentials(shared, prefix, env);
    const connection = new Connection({
      url: `${origin.replace(/^http/, 'ws')}/ws`,
      hello: () => ({ role: 'customer', inbox: key, ...credentials.hello }),
      // A signed-in customer may have begun a conversation on another device, and a start without an answer may have
      // been accepted.
      visitor: () => !this.current && !store.get('last') && !store.get('subject'),
      env,
    });
    this.#prefix = prefix;
    this.#store = store;
    this.#credentials = credentials;
    this.host = host;
    this.connection = connection;
    this.lasting = lasting;
    this.view = view;
    this.reload = reload;
    this.access = {
      get origin() {
        return originOf(connection.address);
      },
      authorization: () => `Visitor ${key}:${credentials.secret}`,
    };
    this.outbox = new Outbox(connection, shared, `${prefix}out:`, true);
    this.lane = new Lane(connection);
    this.tick = new Tick(store, 'sound');
    this.drafts = new Drafts(shared, prefix);
    this.files = scopedStore(tab, `files:${prefix}`);
    this.page = new PageReporter(host, connection);
    // The parts add their listeners before the session does, so they are up to date when its listeners run.
    this.customer = new Customer(connection, store, credentials);
    this.form = new StartForm(host, this.outbox, this.drafts);
    this.pending = new PendingMessages(connection, this.outbox);
    this.places = new QueuePlaces(connection);
    this.outages = watchOutages(connection, () => this.changed());
    this.#typists = watchTyping(connection, () => this.changed());
    this.#conversations = new ConversationList(connection, this.lane, store);
    this.current = this.outbox.of(NEW).length > 0 ? NEW : view.conv;
    this.#listen();
    forwardDescriptions(host, connection, store, () => this.#conversations.open?.conv);
  }

  start(): void {
    this.connection.start();
  }

  get state(): State {
    return this.connection.state;
  }

  /** The conversations, newest first. */
  get convs(): Conv[] {
    return this.#conversations.all;
  }

  /** Whether the customer can begin another conversation, which is possible beside tickets. */
  get mayBegin(): boolean {
    return !this.#conversations.chat && !this.inbox?.archived;
  }

  get unread(): number {
    return this.convs.reduce((sum, c) => sum + (c.unread ?? 0), 0);
  }

  get conv(): Conv | null {
    return this.#conversations.find(this.current) ?? null;
  }

  get thread(): Thread | null {
    return this.current && this.current !== NEW ? this.#conversations.thread(this.current) : null;
  }

  /** Who is typing. Only the agent who is assigned to the conversation is shown. */
  get typing(): Who | null {
    const who = this.#typists.get(this.current)?.who;
    return who && who.id === this.conv?.agent?.id ? who : null;
  }

  get place(): Place | null {
    return this.places.get(this.current);
  }

  /** Whether the conversation on screen is answered by e-mail. */
  get ticket(): boolean {
    return this.conv ? this.conv.kind === 'ticket' : this.pending.startsTicket(this.current);
  }

  /**
   * Whether the next page loads the chat at once. A first message counts from the moment it is sent, because the
   * visitor may leave the page before the server answers. So does a message to a closed conversation.
   */
  get known(): boolean {
    return this.pending.inFlight || this.convs.some((c) => c.status !== 'closed' || c.unread > 0);
  }

  /** Whether the visitor is recognized after a reload: by the frame's storage, a sign-in, or the page (remember.ts). */
  get remembered(): boolean {
    return this.lasting || this.customer.signedIn || (this.#siteRemembers && this.pageStores !== false);
  }

  /** Whether unsent messages and drafts survive a reload: in the frame's storage, or in the page's (pageStore.ts). */
  get keepsUnsent(): boolean {
    return this.lasting ? this.outbox.stored : this.#siteRemembers && this.pageStores === true;
  }

  get #siteRemembers(): boolean {
    return !!(this.inbox?.remember_on_site && this.host.origin);
  }

  /** Returns whether somebody answers a new conversation about a topic. A ticket does not go to the inbox's bot. */
  availabilityFor(topic = '', withoutBot = this.ticket): TopicAvailability {
    return availabilityOf(this.availability, topic, withoutBot);
  }

  /** Opens a conversation, the list (null) or the form for a new conversation (NEW). */
  show(conv: string | null): void {
    this.lane.quiet();
    if (conv !== this.current) this.view.below = 0;
    this.current = conv;
    this.#loadCurrent();
    this.form.removed = false;
    this.showHelp(null);
  }

  /** Opens the articles, or returns from them (null). */
  showHelp(help: Session['help']): void {
    this.help = help;
    this.markSeen();
    this.changed();
  }

  /** Starts a conversation with the content of the form. */
  begin(identity: Identity, text: string, answers: Answers = {}): void {
    // Only the page on which the visitor writes first may get the secret (remember.ts).
    if (!this.convs[0]) this.#store.set('site', this.host.origin);
    this.customer.identity = identity;
    this.current = NEW;
    this.form.submit(identity, text, answers);
    this.page.event('form_submitted', {});
  }

  send(text: string, files: FileRef[]): void {
    if (!this.current) return;
    this.lane.quiet();
    this.outbox.post(this.current, { text: trimmed(text), ...(files.length > 0 && { files }) });
  }

  /** Marks the current conversation as read if it is visible. */
  markSeen(): void {
    const visible = this.conv && !this.help && this.host.mode.open && document.visibilityState !== 'hidden';
    this.#conversations.markSeen(visible ? this.current : null);
  }

  setUser(user: User): void {
    this.customer.setUser(user);
    this.publish();
  }

  /** Deletes the secret, messages and drafts, and reloads the frame for the next visitor of a shared computer. */
  logout(): void {
    // A new visitor has only a secret. Reloading for that would never end on a page that calls logout at each "ready".
    if (this.convs.length === 0 && this.#store.names('').length < 2) return;
    this.#forget();
    this.reload();
  }

  /** Reloads when the visitor logs out in another tab of the site, and marks as read what was read there. */
  followOtherTabs(self: Window): void {
    self.addEventListener('storage', ({ key, oldValue, newValue }) => {
      if (key === `${this.#prefix}secret` && oldValue !== null && newValue !== oldValue) {
        clearStore(this.files);
        this.reload();
      }
      this.drafts.changed(key, newValue);
      if (key !== `${this.#prefix}read` || !newValue) return;
      this.#conversations.setReadElsewhere(newValue);
      this.markSeen();
      this.changed();
    });
  }

  /** Removes what is stored of conversations that were erased while the page was closed or had no connection. */
  removeErased(): void {
    const last = this.#store.get('last');
    if (last && !this.convs[0]) this.#remove(last);
  }

  /** Schedules the change event, after which the screens are rendered again. */
  changed(): void {
    if (this.#changeQueued) return;
    this.#changeQueued = true;
    queueMicrotask(() => {
      this.#changeQueued = false;
      this.view.conv = this.current === NEW ? null : this.current;
      this.emit('change', null);
    });
  }

  /** Sends the state to the page, and schedules the change event. */
  publish(): void {
    this.#report();
    this.changed();
  }

  #report(): void {
    this.page.state(this, this.#afterHello);
  }

  #listen(): void {
    const { connection, outbox, host, customer, places, page } = this;
    const conversations = this.#conversations;
    connection.on('hello', (ok) => this.#onHello(ok));
    connection.on('event', (event) => this.#onEvent(event));
    connection.on('push', (push) => this.#onPush(push));
    connection.on('reset', ({ conv }) => {
      conversations.thread(conv).clear();
      if (conv === this.current) this.#loadCurrent();
    });
    connection.on('state', ({ kind }) => {
      if (kind !== 'online') page.availability(this.availability); // Otherwise hello follows and reports it.
      this.changed();
    });
    outbox.on('change', () => {
      const open = conversations.open ?? this.convs.find((c) => c.status === 'resolved');
      if (this.pending.forwardRefused(open) || this.form.recoverRefused(open)) this.show(open!.conv);
      this.publish();
    });
    outbox.on('sent', ({ item, conv }) => {
      // The address that the site has signed takes the place of a typed one.
      if (item.start?.email && !this.customer.signedIn) this.customer.acceptAddress(conv, item.start.email);
      if (conv === item.conv || (this.current !== item.conv && this.current !== NEW)) return;
      this.current = conv;
      this.#loadCurrent();
    });
    outbox.on('startedElsewhere', (conv) => this.current === NEW && this.show(conv));
    host.on('user', (user) => this.setUser(user));
    host.on('logout', () => this.logout());
    host.on('proactive', (message) => {
      if (conversations.open) return;
      this.form.proactive = message;
      this.show(NEW);
    });
    host.on('mode', () => {
      this.markSeen();
      this.publish();
    });
    customer.on('change', () => this.changed());
    customer.on('tokenWanted', (why) => page.event('identity_wanted', { why }));
    customer.on('forget', () => this.#forget());
    customer.on('reload', () => this.reload());
    places.on('change', () => this.changed());
    places.on('position', (data) => page.event('queue:changed', data));
    conversations.on('update', () => this.#report());
    conversations.on('load', () => {
      this.markSeen();
      this.changed();
    });
  }

  #onHello(ok: HelloOK): void {
    const first = !this.#afterHello;
    const before = this.convs;
    this.#afterHello = true;
    this.inbox = ok.inbox ?? this.inbox;
    this.hasArticles = ok.has_articles;
    this.limits = ok.limits?.text ? ok.limits : LIMITS;
    this.availability = ok.availability ?? null;
    this.page.availability(this.availability);
    this.#conversations.replace(ok.conversations ?? []);
    this.removeErased();
    this.#chooseCurrent(before, first);
    this.#loadCurrent();
    this.places.resume(this.convs);
    this.#report();
    this.markSeen();
    this.changed();
  }

  /**
   * Chooses the screen after hello. A returning visitor sees the conversation that is still open, or else the list of
   * earlier ones. Another tab may have started a conversation while this one showed the form without a connection.
   */
  #chooseCurrent(before: Conv[], firstHello: boolean): void {
    if (this.current === NEW || this.conv) return;
    this.current = null;
    // A running chat comes before a newer ticket.
    const best = this.#conversations.chat ?? this.convs[0];
    if (!best) return;
    const opens = ended(best) ? firstHello && !this.convs[1] : !before.some((c) => c.conv === best.conv);
    if (!opens) return;
    this.current = best.conv;
    if (firstHello) return;
    const moveText = () => this.form.moveTextTo(this.#conversations.thread(best.conv));
    this.thread!.older()
      .finally(moveText)
      .catch(() => {});
  }

  #onEvent(event: Event): void {
    const { ev, conv } = event;
    const before = this.#conversations.find(conv);
    this.#conversations.apply(event);
    // The conversation was started in another tab while this one shows the form.
    if (!before) this.current ??= conv;
    if (ev === 'message' && !before?.last && this.current === conv) this.form.moveTextTo(this.thread!);
    if (ev === 'started' && event.body.greeting) this.page.event('greeting_displayed', { conversation: conv });
    this.page.event('new_event', { kind: ev, conversation: conv });
    this.markSeen();
    this.publish();
  }

  #onPush({ ev, conv, body }: Push): void {
    if (ev === 'availability') {
      this.availability = body;
      this.page.availability(body);
    } else if (ev === 'inbox') {
      // A visitor who is already writing has not read that agents see unsent text.
      this.inbox = { ...body, peek: body.peek && this.inbox!.peek };
      this.#report();
    } else if (ev === 'hidden' && conv) {
      this.#remove(conv);
    }
    this.changed();
  }

  #loadCurrent(): void {
    if (this.current && this.current !== NEW) this.#conversations.load(this.current);
  }

  /** Removes a conversation that was deleted or erased, with everything that is stored for it. */
  #remove(conv: string): void {
    this.#conversations.remove(conv);
    if (this.current === conv) {
      this.form.takeTextFrom(conv);
      this.current = this.convs[0] ? NEW : null;
      this.emit('say', t('hasEnded'));
    }
    for (const { key } of this.outbox.of(conv)) this.outbox.discard(key);
    this.drafts.erase(conv);
    this.files.remove(conv);
    this.customer.eraseIdentity();
    this.#report();
  }

  /**
   * Disconnects and deletes everything stored. The new secret is written immediately, so that other tabs do not each
   * create their own.
   */
  #forget(): void {
    this.emit('forget', null);
    this.connection.stop();
    this.outbox.clear();
    clearStore(this.#store);
    this.drafts.reset();
    clearStore(this.files);
    this.#credentials.renew();
  }
}
