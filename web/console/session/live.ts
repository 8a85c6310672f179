import {
  type AnswerOf,
  type BodyOf,
  type CommandName,
  Connection,
  type Env,
  type Event,
  type EventOf,
  type FileAccess,
  type HelloOK,
  Lane,
  lineText,
  type Outbox,
  type Push,
  type Row,
  type Store as Kept,
  system,
  type Thread,
} from '@parley/client';
import { watchStreams } from '../../client/streamed';
import { originOf } from '../../kit/gateway';
import type { Drafts } from '../conversation/composer/drafts';
import type { Trays } from '../conversation/composer/trays';
import { t } from '../i18n';
import { Keymap } from '../keyboard/keymap';
import { DoneToday } from '../lists/doneToday';
import { mine, takesPart } from '../lists/groups';
import { SeenBuckets } from '../lists/seenBuckets';
import { AssignmentNotices } from '../notifications/assignmentNotices';
import { Desktop, PUSH_OWNER } from '../notifications/desktop';
import { Leader, type Locks } from '../notifications/leader';
import { MentionNotices } from '../notifications/mentionNotices';
import { Notifier } from '../notifications/notifier';
import { Bell } from '../notifications/sound';
import { answerOffer } from '../offers/answerOffer';
import type { OfferCard } from '../offers/offerCards';
import { OfferTracker } from '../offers/offerTracker';
import { Subjects } from '../offers/subjects';
import { newer } from '../shell/version';
import { Background } from './background';
import { clearWithCause } from './causes';
import { Conversations } from './conversations';
import { Directory } from './directory';
import { mergeAgents, mergeQueues } from './figures';
import { sourceOf } from './inboxes';
import type { AgentsPush, Me, QueueView, WallQuery } from './me';
import { conversationPath, type Navigate } from './navigation';
import { Outgoing } from './outgoing';
import { PrefStore } from './prefs';
import { Reconnects } from './reconnects';
import { Renames } from './renames';
import { applyRole } from './role';
import type { Session } from './session';
import { type ShowToast, Store, type Toast } from './store';
import { Subscriptions } from './subscriptions';
import { ViewingReporter } from './viewingReporter';
import { expireVolatile, volatile } from './volatile';
import { Watches } from './watches';

/** The commands that may change who has the conversation. */
const REASSIGNING = new Set<CommandName>([
  'resolve',
  'unassign',
  'assign',
  'transfer',
  'leave',
  'set_status',
  'merge_conversations',
]);

/**
 * Live connects the parts of one agent's console. It passes the updates from the server to them, and is what the pages
 * use to act.
 */
export class Live {
  readonly session: Session;
  readonly kept: Kept;
  readonly connection: Connection;
  readonly subscriptions: Subscriptions;
  readonly access: FileAccess;
  readonly lane: Lane;
  readonly outbox: Outbox;
  readonly notes: Outbox;
  readonly drafts: Drafts;
  readonly trays: Trays;
  readonly prefs: PrefStore;
  readonly keymap: Keymap;
  readonly store = new Store();
  readonly background = new Background();
  readonly bell = new Bell();
  readonly desktop = new Desktop();
  readonly leader: Leader;
  readonly notifier: Notifier;
  readonly seenBuckets = new SeenBuckets();
  readonly conversations: Conversations;
  readonly offers: OfferTracker;
  readonly directory: Directory;
  readonly doneToday: DoneToday;
  readonly subjects: Subjects;
  /** The page sets this function. */
  go: Navigate = () => {};

  readonly #outgoing: Outgoing;
  readonly #assignments: AssignmentNotices;
  readonly #mentions: MentionNotices;
  readonly #viewing: ViewingReporter;
  readonly #reconnects: Reconnects;
  readonly #renames = new Renames(this.store);
  readonly #watches = new Watches(
    async (cmd, body) => {
      // Otherwise the next menu would show outdated states of agents.
      if (cmd === 'unwatch' && body.view === 'agents')
        this.store.set({ agents: null, wall: null, wallTeam: undefined });
      if (this.connection.online) await this.connection.request(cmd, body);
    },
    () => this.#short,
  );
  /** Whether the connection has the short form. A node of an older release refuses it. */
  #short = true;
  #timer: ReturnType<typeof setInterval> | undefined;
  #lastToastId = 0;

  constructor(session: Session, kept: Kept, url: string, env: Env = system()) {
    const self = session.agent.id;
    const { store, bell, desktop } = this;
    applyRole(session);
    this.session = session;
    this.kept = kept;
    this.prefs = new PrefStore(kept, self);
    this.keymap = new Keymap(() => this.prefs.value);
    this.leader = new Leader((globalThis.navigator as { locks?: Locks } | undefined)?.locks, self, kept);
    this.notifier = new Notifier({
      bell,
      desktop,
      leader: this.leader,
      prefs: () => this.prefs.value,
      inFront: () => globalThis.document?.visibilityState === 'visible' && document.hasFocus(),
      hidden: () => globalThis.document?.visibilityState === 'hidden',
      source: (row) => sourceOf(store.state, row),
      open: (row) => this.go(row ? conversationPath(row) : '/work'),
      accept: (card) => void this.answer(card, 'accept'),
    });
    const hello = () => ({ role: 'agent' as const, token: session.token, ...(this.#short && { short: true }) });
    const connection = new Connection({ url, hello, env });
    this.connection = connection;
    this.subscriptions = new Subscriptions(connection);
    this.directory = new Directory(connection, this.subscriptions, store);
    this.access = {
      get origin() {
        return originOf(connection.address);
      },
      authorization: () => `Bearer ${session.token}`,
    };
    this.lane = new Lane(connection);
    this.conversations = new Conversations(connection, this.lane, store, self);
    this.doneToday = new DoneToday({
      self,
      store,
      subscriptions: this.subscriptions,
      ask: (cmd, body) => connection.call(cmd, body),
      view: (conv) => this.conversations.view(conv, 'call'),
    });
    this.subjects = new Subjects((conv, before) => connection.request('history', { conv, before }));

    const go: Navigate = (...args) => this.go(...args);
    const toast: ShowToast = (...args) => this.toast(...args);
    const { conversations, notifier, access, directory, prefs } = this;
    this.#outgoing = new Outgoing({ self, store, connection, kept, access, directory, toast, go });
    this.outbox = this.#outgoing.replies;
    this.notes = this.#outgoing.notes;
    this.drafts = this.#outgoing.drafts;
    this.trays = this.#outgoing.trays;
    this.offers = new OfferTracker({ self, store, connection, notifier, bell, prefs });
    this.#assignments = new AssignmentNotices({ self, store, connection, conversations, notifier, toast, go });
    this.#mentions = new MentionNotices({ self, store, connection, conversations, notifier, toast, go });
    this.#viewing = new ViewingReporter(connection, conversations);
    this.#reconnects = new Reconnects(connection, store);

    conversations.onChange = (conv) => this.#assignments.announceIfNew(conv);
    desktop.go = (to) => this.go(to);
    store.set({ self: session.agent });
    clearWithCause(store);
    this.#listen();
    this.#assignments.followParked(this.subscriptions);
  }

  /** Returns the server's time in Unix milliseconds. */
  now(): number {
    return this.connection.now();
  }

  start(): void {
    this.leader.start();
    this.desktop.start();
    // A page that was used before it was reloaded may play sounds at once.
    void this.bell.wake();
    this.connection.start();
    this.#timer = setInterval(() => this.#tick(), 1_000);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.bell.ring(false);
    this.leader.stop();
    this.connection.stop();
  }

  /** Pauses what a hidden tab does not need, or continues it. Offers and conversations always go on. */
  followVisibility(): void {
    const need = this.background.update(globalThis.document?.visibilityState === 'hidden', performance.now());
    const paused = need !== 'everything';
    if (paused) this.subscriptions.pause();
    else this.subscriptions.resume();
    const { sound, desktop } = this.prefs.value;
    this.#watches.setPaused('queues', need === 'nothing' && !sound.queue && !desktop.queue);
    this.#watches.setPaused('agents', paused);
  }

  /**
   * Sends a command. One that may reassign a conversation waits for the replies that were just written. They could
   * otherwise be refused after it, and the customer would never get them.
   *
   * Errors: Refusal, also those of Outgoing.flush.
   */
  async command<C extends CommandName>(cmd: C, body: BodyOf<C>): Promise<AnswerOf<C>> {
    const { conv } = body as { conv?: string };
    if (conv && REASSIGNING.has(cmd)) await this.#outgoing.flush(conv);
    return this.connection.call(cmd, body);
  }

  thread(conv: string): Thread {
    return this.conversations.thread(conv);
  }

  view(conv: string): Promise<Row | undefined> {
    return this.conversations.view(conv);
  }

  /** Records that the agent has read up to seq. */
  saw(conv: string, seq: number): void {
    this.notifier.seen(conv);
    this.conversations.saw(conv, seq);
    this.#mentions.markRead();
  }

  /** Records that a conversation was opened at one of its messages. */
  openedAt(conv: string, seq: number): void {
    this.#mentions.markRead({ conv, seq });
  }

  /** Watches the queues or the agents, or only a part of them. The returned function ends the watch. */
  watch(
    view: 'queues' | 'agents',
    only: { agents?: string[]; wall?: WallQuery; waiting_only?: boolean } = {},
  ): () => void {
    return this.#watches.add({ view, ...only });
  }

  answer(card: OfferCard, what: 'accept' | 'decline', reason?: string): Promise<void> {
    return answerOffer(this, card, what, reason);
  }

  /** Turns Web Push for this browser on or off, according to the preferences. Errors: Refusal. */
  async syncPush(): Promise<void> {
    const { subscribe } = await import('../notifications/push');
    await subscribe({
      worker: this.desktop.worker,
      kept: this.kept,
      agent: this.session.agent.id,
      prefs: this.prefs.value,
      call: (cmd, body) => this.connection.call(cmd, body),
    });
  }

  /** Returns the field of `list` that limits its counts, or nothing if the node is too old to accept it. */
  countLimit(most: number): { count_limit?: number } {
    return this.#short ? { count_limit: most } : {};
  }

  toast(text: string, more: Omit<Toast, 'id' | 'words'> = {}): void {
    this.store.set({ toast: { id: ++this.#lastToastId, words: text, ...more } });
  }

  /** Checks whether this tab is older than its server. */
  async checkVersion(): Promise<void> {
    if (!this.store.state.stale && (await newer())) this.store.set({ stale: true });
  }

  #listen(): void {
    const { connection, store } = this;
    connection.on('state', (net) => {
      if (net.kind === 'stopped' && net.error.code === 'unknown_field' && this.#short) {
        this.#short = false;
        return connection.start();
      }
      if (net.kind === 'waiting') this.#short = true;
      if (net.kind === 'connecting') this.conversations.prune();
      store.set({ net });
    });
    connection.on('hello', (ok) => this.#onHello(ok));
    connection.on('event', (event) => this.#onEvent(event));
    connection.on('push', (push) => this.#onPush(push));
    watchStreams(connection, (conv, stream) => store.put('streams', conv, stream ?? undefined));
    connection.on('restored', () => [...store.state.rows.keys()].forEach((conv) => this.conversations.rewind(conv)));
    connection.on('reset', ({ conv }) => {
      this.conversations.rewind(conv);
      this.conversations.reset(conv);
    });
  }

  #onHello(ok: HelloOK): void {
    const { centre, limits } = this.store.state;
    this.store.set({
      self: ok.self,
      centre: (this.#short && centre) || (ok.centre ?? null),
      limits: { ...limits, ...ok.limits },
    });
    this.conversations.resumed();
    this.#watches.resume();
    const isReconnect = this.#reconnects.onHello();
    if (isReconnect) {
      // A server that was unreachable may have been upgraded.
      void this.checkVersion();
    } else if (this.prefs.value.push || this.kept.get(PUSH_OWNER)) {
      // The server keeps the subscription until the session ends, and one of another agent ends now. Problems are shown
      // in the settings.
      this.syncPush().catch(() => {});
    }
  }

  #onEvent(event: Event): void {
    const { conv } = event;
    const before = this.store.state.rows.get(conv);
    this.conversations.event(event);
    this.offers.onEvent(event);
    if (event.ev === 'message' && event.body.from.kind === 'customer') this.#onCustomerMessage(event);
    if ((event.ev === 'joined' || event.ev === 'assigned') && event.body.agent.id === this.session.agent.id) {
      this.offers.unaccepted.delete(conv);
      // An invited agent of another queue may read the earlier notes from here on.
      if (this.thread(conv).events.some((e) => e.ev === 'other')) this.conversations.reset(conv);
    }
    this.#assignments.onEvent(event, before);
    this.conversations.changed(conv);
  }

  #onCustomerMessage({ conv, body: { text, files, note, notice } }: EventOf<'message'>): void {
    const self = this.session.agent.id;
    this.store.put('peek', conv, undefined);
    this.store.put('typing', conv, undefined);
    const row = this.store.state.rows.get(conv);
    if (row && !notice && (mine(row, self) || takesPart(row, self)))
      this.notifier.message(row, note ? t('note') : lineText(text, files), this.now());
  }

  #onPush(push: Push): void {
    const { ev, conv } = push;
    if (ev === 'me') this.#onMe(push.body);
    else if (ev === 'row') this.conversations.row(push.body.row);
    else if (ev === 'queues') this.#onQueues(push.body.queues, push.body.all ?? !this.#short);
    else if (ev === 'agents') this.#onAgents(push.body);
    else if (ev === 'hidden' && conv) {
      if (push.body.erased === true) this.#outgoing.erase(conv);
      this.conversations.hide(conv);
    } else if (conv) this.#onVolatile(conv, ev, push.body);
  }

  #onVolatile(conv: string, ev: string, body: Record<string, unknown>): void {
    const self = this.session.agent.id;
    const colleagueArrived = volatile(this.store, self, this.now(), conv, ev, body);
    if (colleagueArrived) this.#viewing.repeat();
    // The agent has read further on another device.
    if (ev === 'marks' && body.of === self) this.conversations.count(conv);
  }

  #onMe(me: Me): void {
    const before = this.store.state.me;
    this.store.set({ me });
    if (me.name) this.#renames.apply([{ id: this.session.agent.id, name: me.name }]);
    this.notifier.me(me);
    this.#mentions.onMe(me, before);
    this.#assignments.onMe(me, before);
    this.offers.onMe(me, before);
    this.conversations.reconcile(me, before);
  }

  #onQueues(changed: QueueView[], all: boolean): void {
    const queues = mergeQueues(this.store.state, changed, all);
    this.#renames.apply(changed);
    this.notifier.queues(queues);
    this.store.set({ queues, figuresAt: this.now() });
  }

  #onAgents(push: AgentsPush): void {
    if (!this.#watches.has('agents')) return;
    this.#renames.apply(push.agents);
    this.store.set({ ...mergeAgents(this.store.state, push), allAgents: !this.#short, figuresAt: this.now() });
  }

  /** Runs once a second, and does everything that depends on the time. */
  #tick(): void {
    const now = this.now();
    this.offers.expire(now);
    expireVolatile(this.store, now);
    this.#viewing.update(this.store.state.current, now);
    this.followVisibility();
    this.#reconnects.expire(now);
  }
}
