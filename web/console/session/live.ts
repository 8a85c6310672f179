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
  type Item,
  Lane,
  lineText,
  type Named,
  Outbox,
  type Push,
  Refusal,
  type Row,
  type Store as Kept,
  system,
  type Thread,
  upload,
  settled,
} from '@parley/client';
import { watchStreams } from '../../client/streamed';
import { originOf } from '../../kit/gateway';
import { Drafts } from '../conversation/composer/drafts';
import { asNotes } from '../conversation/composer/notes';
import { Trays } from '../conversation/composer/trays';
import { firstName } from '../conversation/firstName';
import { mentionPath, toldOf } from '../conversation/mentions';
import { conversationLabel } from '../conversation/rows';
import { sortedByName } from '../format/names';
import { t } from '../i18n';
import { Keymap } from '../keyboard/keymap';
import { DoneToday } from '../lists/doneToday';
import { asked, mine, parked, takesPart } from '../lists/groups';
import type { ListRow } from '../lists/listTypes';
import { SeenBuckets } from '../lists/seenBuckets';
import { Desktop, PUSH_OWNER } from '../notifications/desktop';
import { Leader, type Locks } from '../notifications/leader';
import { Notifier } from '../notifications/notifier';
import { Bell } from '../notifications/sound';
import { acceptOfferById, answerOffer } from '../offers/answerOffer';
import { AssignmentTracker } from '../offers/assignmentTracker';
import { ofEvent, ofMe } from '../offers/offerActions';
import { type OfferAction, type OfferCard, reduceOffers } from '../offers/offerCards';
import { Subjects } from '../offers/subjects';
import { newer } from '../shell/version';
import { Background } from './background';
import { clearWithCause, isMine } from './causes';
import { renameCentre, renameRow } from './centre';
import { Conversations } from './conversations';
import { Directory } from './directory';
import { refusal } from './errorText';
import { inboxName, sourceOf } from './inboxes';
import type { AgentsPush, AgentView, Me, Mention, QueueView, WallQuery } from './me';
import { PrefStore } from './prefs';
import { applyRole } from './role';
import type { Session } from './session';
import { local } from './storage';
import { Store, type Toast } from './store';
import { Subscriptions } from './subscriptions';
import { volatile } from './volatile';
import { Watches } from './watches';

/** Commands that may change who has the conversation. */
const PARTS = new Set<CommandName>([
  'resolve',
  'unassign',
  'assign',
  'transfer',
  'leave',
  'set_status',
  'merge_conversations',
]);

/** How often the page repeats which conversation it shows. */
const SHOWN_MS = 25_000;

/**
 * How long a message is awaited. After that the customer may have written again, so the agent should look again before
 * the next step.
 */
const LATE_MS = 8_000;

/** The state of one agent's console: updates from the server go to the store, and the agent's actions to the server. */
export class Live {
  readonly session: Session;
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
  readonly looked = new SeenBuckets();
  /** Conversations that this agent was offered and has not accepted. */
  readonly onlyOffered = new Set<string>();
  readonly conversations: Conversations;
  readonly directory: Directory;
  readonly doneToday: DoneToday;
  readonly subjects: Subjects;
  readonly kept: Kept;
  /** Opens an address of the console; set by the page. */
  go: (to: string, state?: object) => void = () => {};

  readonly notifier: Notifier;
  #given: AssignmentTracker;
  #watches = new Watches(
    async (cmd, body) => {
      // Otherwise the next menu would take them for current ones.
      if (cmd === 'unwatch' && body.view === 'agents')
        this.store.set({ agents: null, wall: null, wallTeam: undefined });
      if (this.connection.online) await this.connection.request(cmd, body);
    },
    () => this.#short,
  );
  /** Whether the connection has the short form. A node of an older release refuses it. */
  #short = true;
  #names = new Map<string, string>();
  #caughtUp = 0;
  /** A client that is sent to another node and arrives before this time does not report that it is back. */
  #quietUntil = 0;
  #wasOnline = false;
  #readNow = new Set<string>();
  #shown = { conv: '', until: 0 };
  #timer: ReturnType<typeof setInterval> | undefined;
  #toasts = 0;

  constructor(session: Session, kept: Kept, url: string, env: Env = system()) {
    this.session = session;
    applyRole(session);
    this.kept = kept;
    this.prefs = new PrefStore(kept, session.agent.id);
    this.keymap = new Keymap(() => this.prefs.value);
    this.leader = new Leader((globalThis.navigator as { locks?: Locks } | undefined)?.locks, session.agent.id, kept);
    this.notifier = new Notifier({
      bell: this.bell,
      desktop: this.desktop,
      leader: this.leader,
      prefs: () => this.prefs.value,
      inFront: () => globalThis.document?.visibilityState === 'visible' && document.hasFocus(),
      hidden: () => globalThis.document?.visibilityState === 'hidden',
      source: (row) => sourceOf(this.store.state, row),
      open: (row) => this.#open(row),
      accept: (card) => void this.answer(card, 'accept'),
    });
    const hello = () => ({ role: 'agent' as const, token: session.token, ...(this.#short && { short: true }) });
    const connection = new Connection({ url, hello, env });
    this.connection = connection;
    this.subscriptions = new Subscriptions(connection);
    this.directory = new Directory(connection, this.subscriptions, this.store);
    this.access = {
      get origin() {
        return originOf(connection.address);
      },
      authorization: () => `Bearer ${session.token}`,
    };
    this.trays = new Trays(
      (conv, file, abort, progress) => upload(this.access, conv, file.name, file, abort, progress),
      (conv, mode) => {
        const { limits, rows } = this.store.state;
        const channel = mode === 'reply' ? rows.get(conv)?.messaging : undefined;
        const most = channel?.capabilities.max_file_bytes ?? Infinity;
        return { ...limits, file_bytes: Math.min(limits.file_bytes, most), file_types: channel?.file_types };
      },
      local('sessionStorage'),
      session.agent.id,
    );
    this.lane = new Lane(this.connection);
    this.conversations = new Conversations(this.connection, this.lane, this.store, session.agent.id);
    this.conversations.told = (conv) => this.#gave(conv);
    this.doneToday = new DoneToday({
      self: session.agent.id,
      store: this.store,
      subscriptions: this.subscriptions,
      ask: (cmd, body) => connection.call(cmd, body),
      view: (conv) => this.view(conv),
    });
    this.#given = new AssignmentTracker(session.agent.id);
    this.subjects = new Subjects((conv, before) => this.connection.request('history', { conv, before }));
    this.outbox = new Outbox(this.connection, kept, `parley.line.${session.agent.id}.`);
    this.notes = new Outbox(
      asNotes(this.connection, (text) => this.directory.mentionable(text)),
      kept,
      `parley.note.${session.agent.id}.`,
    );
    this.drafts = new Drafts(kept, session.agent.id);
    this.desktop.go = (to) => this.go(to);
    this.store.set({ self: session.agent, outbox: [...this.outbox.items], notes: [...this.notes.items] });
    clearWithCause(this.store);
    this.#listen();
    this.#followParked();
  }

  #open(row: Row | undefined): void {
    this.go(row ? `/c/${row.number}?id=${row.conv}` : '/work');
  }

  now(): number {
    return this.connection.now();
  }

  start(): void {
    this.leader.start();
    this.desktop.start();
    // A page that was used before it was reloaded may play sounds at once.
    void this.bell.wake();
    this.connection.start();
    this.#timer = setInterval(() => this.#sweep(), 1_000);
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

  // The agent's actions; each promise settles with the server's answer.

  /** Errors: Refusal; line_refused and line_waits if an earlier message was refused or is still being sent. */
  async command<C extends CommandName>(cmd: C, body: BodyOf<C>): Promise<AnswerOf<C>> {
    const { conv } = body as { conv?: string };
    if (conv && PARTS.has(cmd)) await this.#linesFirst(conv);
    return this.connection.call(cmd, body);
  }

  /**
   * Messages that were just written are sent first. Otherwise they could be refused after this command, and the
   * customer would never get them.
   */
  async #linesFirst(conv: string): Promise<void> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const late = new Promise<never>((_, refuse) => {
      timer = setTimeout(() => refuse(new Refusal({ code: 'line_waits', message: '' })), LATE_MS);
    });
    try {
      if (!(await Promise.race([settled(this.outbox, conv), late])))
        throw new Refusal({ code: 'line_refused', message: '' });
    } finally {
      clearTimeout(timer);
    }
  }

  thread(conv: string): Thread {
    return this.conversations.thread(conv);
  }

  older(conv: string): Promise<void> {
    return this.conversations.older(conv);
  }

  reach(conv: string, seq: number): Promise<void> {
    return this.conversations.reach(conv, seq);
  }

  view(conv: string): Promise<Row | undefined> {
    return this.conversations.view(conv);
  }

  find(number: number): Promise<Row | undefined> {
    return this.conversations.find(number);
  }

  follow(conv: string): () => void {
    return this.conversations.follow(conv);
  }

  seen(conv: string): number {
    return this.conversations.seen(conv);
  }

  /** The agent has read up to seq. */
  saw(conv: string, seq: number): void {
    this.notifier.seen(conv);
    this.conversations.saw(conv, seq);
    this.#readMentions();
  }

  /** A conversation was opened at one of its messages. */
  openedAt(conv: string, seq: number): void {
    this.#readMentions({ conv, seq });
  }

  /** only: no other agents, or no figures of queues, are needed. The returned function ends it. */
  watch(
    view: 'queues' | 'agents',
    only: { agents?: string[]; wall?: WallQuery; waiting_only?: boolean } = {},
  ): () => void {
    return this.#watches.add({ view, ...only });
  }

  offers(act: OfferAction): void {
    if (act.type === 'appear') this.onlyOffered.add(act.conv);
    const offers = reduceOffers(this.store.state.offers as never, act);
    if (offers === this.store.state.offers) return;
    this.store.set({ offers });
    this.#ring();
  }

  /** While an offer is being answered and the answer can still arrive in time. */
  #ring(): void {
    const { offers, rows, silenced } = this.store.state;
    this.notifier.offers(offers, rows, this.now());
    const quiet =
      this.prefs.value.sound.offer &&
      this.prefs.value.volume > 0 &&
      this.bell.blocked &&
      offers.some((c) => c.state === 'open');
    if (quiet !== silenced) this.store.set({ silenced: quiet });
  }

  /** Accepts or declines an offer and shows the result on its card. To decline a colleague's transfer without a reason opens the dialog that asks for one. */
  async answer(card: OfferCard, what: 'accept' | 'decline', reason?: string): Promise<void> {
    const row = this.store.state.rows.get(card.conv);
    const question = row && asked(row, this.session.agent.id);
    if (what === 'decline' && reason === undefined && question?.transfer && !question.unattended)
      return this.store.set({ declining: { offer: card.offer, by: question.by } });
    return answerOffer(this, card, what, reason);
  }

  /** Accepts an offer after a click on a notification. */
  take(offer: string): void {
    acceptOfferById(this, offer);
  }

  /**
   * Turns notifications in this browser while no page is open on or off, according to the preferences. Errors: Refusal.
   */
  async push(): Promise<void> {
    const { subscribe } = await import('../notifications/push');
    await subscribe({
      worker: this.desktop.worker,
      kept: this.kept,
      agent: this.session.agent.id,
      prefs: this.prefs.value,
      call: (cmd, body) => this.connection.call(cmd, body),
    });
  }

  /** The field of `list` that makes its counts stop at a number. A node of an older release would refuse it. */
  countLimit(most: number): { count_limit?: number } {
    return this.#short ? { count_limit: most } : {};
  }

  toast(text: string, more: Omit<Toast, 'id' | 'words'> = {}): void {
    this.store.set({ toast: { id: ++this.#toasts, words: text, ...more } });
  }

  // From the server.

  #listen(): void {
    const { connection, store } = this;
    connection.on('state', (net) => {
      if (net.kind === 'stopped' && net.error.code === 'unknown_field' && this.#short) {
        this.#short = false;
        return connection.start();
      }
      if (net.kind === 'waiting') this.#short = true;
      if (net.kind !== 'online' && this.#wasOnline) this.#caughtUp = 0;
      if (net.kind === 'connecting') this.conversations.prune();
      store.set({ net });
    });
    connection.on('hello', (ok) => this.#hello(ok));
    connection.on('event', (event) => this.#event(event));
    connection.on('push', (push) => this.#push(push));
    watchStreams(connection, (conv, stream) => store.put('streams', conv, stream ?? undefined));
    connection.on('restored', () => [...store.state.rows.keys()].forEach((conv) => this.conversations.rewind(conv)));
    connection.on('reset', ({ conv }) => {
      this.conversations.rewind(conv);
      this.conversations.reset(conv);
    });
    const put = (name: 'outbox' | 'notes') => (items: Item[]) => {
      const failed = items.find(
        (i) =>
          i.state === 'failed' &&
          i.conv !== store.state.current &&
          store.state[name].some((old) => old.key === i.key && old.state !== 'failed'),
      );
      store.set({ [name]: items });
      if (failed) this.#notSent(failed);
    };
    this.outbox.on('sent', ({ item, moved }) => {
      if (moved) this.#moved(item.conv, moved);
    });
    this.outbox.on('change', put('outbox'));
    this.notes.on('change', put('notes'));
  }

  /**
   * Fetches parked conversations that a colleague assigns to this agent. They take no capacity, so `me` does not tell of
   * them. The server follows each from its `view` on. Those of the first complete answer are not announced.
   */
  #followParked(): void {
    const owner = this.session.agent.id;
    const has = (conv: string) => this.store.state.rows.get(conv)?.owner?.id === owner;
    const load = async (rows: readonly ListRow[], announce: boolean) => {
      for (const { conv } of rows.filter(parked)) {
        const view = has(conv) ? undefined : await this.connection.call('view', { conv }).catch(() => undefined);
        if (!view) continue;
        this.conversations.row(view.row);
        if (!announce || !has(conv)) continue;
        this.#given.parked(conv);
        this.#gave(conv);
      }
    };
    let complete = false;
    let loading = Promise.resolve();
    this.subscriptions.subscribe(
      'list',
      { owner, parked: true, limit: 200 },
      ({ value }) => {
        if (!value) return;
        const announce = complete;
        complete ||= !value.partial;
        loading = loading.then(() => load(value.rows, announce));
      },
      { fields: ['rows'], pollMs: 20_000, whileHidden: true },
    );
  }

  #hello(ok: HelloOK): void {
    const { centre, limits } = this.store.state;
    this.store.set({
      self: ok.self,
      centre: (this.#short && centre) || (ok.centre ?? null),
      limits: { ...limits, ...ok.limits },
    });
    this.conversations.resumed();
    this.#watches.resume();
    if (this.#wasOnline) {
      // Missed events follow at once and can be counted after a moment.
      if (this.connection.env.now() >= this.#quietUntil)
        setTimeout(() => this.store.set({ back: { lines: this.#caughtUp, at: this.now() } }), 600);
      this.#quietUntil = 0;
      // A server that was unreachable may have been upgraded.
      void this.checkVersion();
    } else if (this.prefs.value.push || this.kept.get(PUSH_OWNER)) {
      // The server keeps the subscription until the session ends, and one of another agent ends now. Problems are shown
      // in the settings.
      this.push().catch(() => {});
    }
    this.#wasOnline = true;
  }

  /** The message was refused while its author looks at something else. */
  #notSent({ conv, error, key, text }: Item): void {
    const row = this.store.state.rows.get(conv);
    if (!row) this.toast(t('answerNotSent', { text }), { bad: true });
    else
      this.toast(
        t('lineNotSent', { conv: conversationLabel(row), why: error ? refusal(new Refusal(error)).said : '' }).trim(),
        {
          bad: true,
          action: { name: t('open'), run: () => this.#open(row) },
          cause: ({ outbox, notes }) => [...outbox, ...notes].some((i) => i.key === key && i.state === 'failed'),
        },
      );
  }

  /** The conversation was closed, so the message started a new one. The text being written moves there. */
  #moved(from: string, { conv, number }: { conv: string; number: number }): void {
    this.trays.move(from, conv);
    this.drafts.move(from, conv);
    const open = () => this.go(`/c/${number}?id=${conv}`);
    this.toast(t('lineBegan', { number }), { action: { name: t('openNumber', { number }), run: open } });
  }

  /** Checks whether this tab is older than its server. */
  async checkVersion(): Promise<void> {
    if (!this.store.state.stale && (await newer())) this.store.set({ stale: true });
  }

  #event(event: Event): void {
    const { conv } = event;
    const had = this.store.state.rows.get(conv);
    this.#caughtUp += event.ev === 'message' ? 1 : 0;
    this.conversations.event(event);
    const act = ofEvent(
      event,
      this.session.agent.id,
      this.store.state.me?.misses ?? 0,
      this.now(),
      this.store.state.rows.get(conv),
    );
    if (act) this.offers(act);
    if (event.ev === 'message') this.#message(event);
    if (event.ev === 'invitation_ended') this.#stays(event);
    // An invited agent of another queue may read the earlier notes from here on.
    const joins = (event.ev === 'joined' || event.ev === 'assigned') && event.body.agent.id === this.session.agent.id;
    if (joins) this.onlyOffered.delete(conv);
    if (joins && this.thread(conv).events.some((e) => e.ev === 'other')) this.conversations.reset(conv);
    if (
      event.ev === 'assigned' &&
      event.body.how === 'relieved' &&
      had &&
      event.seq > had.seq &&
      mine(had, this.session.agent.id)
    )
      this.toast(t('lateTaken', { name: event.body.agent.name, conv: conversationLabel(had) }));
    this.conversations.changed(conv);
  }

  /** A colleague did not take over or join a conversation of this agent. Its customer may be waiting for somebody. */
  #stays({ conv, at, body: { agent, why, reason } }: EventOf<'invitation_ended'>): void {
    const row = this.store.state.rows.get(conv);
    if (
      !row ||
      conv === this.store.state.current ||
      why === 'withdrawn' ||
      !mine(row, this.session.agent.id) ||
      this.now() - at > 60_000
    )
      return;
    const said = t(why === 'declined' ? 'nameDeclined' : why === 'lapsed' ? 'nameLapsed' : 'nameLost', {
      name: agent.name,
    });
    this.toast(`${conversationLabel(row)}: ${said}${reason ? ` “${reason}”` : ''}`, {
      action: { name: t('open'), run: () => this.#open(row) },
      cause: isMine(conv, this.session.agent.id),
    });
  }

  #message({ conv, body: { from, text, files, note, notice } }: EventOf<'message'>): void {
    if (from.kind === 'customer') {
      this.store.put('peek', conv, undefined);
      this.store.put('typing', conv, undefined);
      const row = this.store.state.rows.get(conv);
      if (row && !notice && (mine(row, this.session.agent.id) || takesPart(row, this.session.agent.id)))
        this.notifier.message(row, note ? t('note') : lineText(text, files), this.now());
    }
  }

  /** The conversation came without an offer: somebody or its queue assigned it, its customer wrote again, or its snooze ended. */
  #gave(conv: string): void {
    const row = this.store.state.rows.get(conv);
    const came = row && this.#given.how(conv, this.thread(conv).events);
    if (!came) return;
    const returned = came.how === 'returned';
    const reopened = this.thread(conv).events.findLast((e) => e.ev === 'reopened')?.body;
    if (returned && reopened?.side_reply) return; // #mentioned announces it
    if (returned && !reopened?.snooze_over) return this.notifier.message(row, row.last?.text ?? '', this.now());
    const inbox = inboxName(this.store.state, row.inbox);
    const label = conversationLabel(row) + (inbox === undefined ? '' : ` (${inbox})`);
    const said = returned
      ? t('snoozeEndedFor', { conv: label })
      : came.by
        ? t('gaveYou', { name: firstName(came.by.name), conv: label })
        : t(came.how === 'automatic' ? 'newForYou' : 'wereGiven', { conv: label });
    this.notifier.given(row, said, this.now());
    this.toast(said, {
      action: { name: t('open'), run: () => this.#open(row) },
      cause: isMine(conv, this.session.agent.id),
    });
  }

  /** What was written for an erased conversation and not sent goes with it. */
  #hidden(conv: string, erased: boolean): void {
    if (erased) {
      this.drafts.erase(conv);
      this.trays.drop(conv);
      for (const box of [this.outbox, this.notes]) for (const { key } of box.of(conv)) box.discard(key);
    }
    this.conversations.hide(conv);
  }

  #push(push: Push): void {
    const { ev, conv } = push;
    if (ev === 'me') this.#me(push.body);
    else if (ev === 'bye' && push.body.reconnect_ms <= 1) this.#quietUntil = this.connection.env.now() + 2_000;
    else if (ev === 'row') this.conversations.row(push.body.row);
    else if (ev === 'queues') this.#queues(push.body.queues, push.body.all ?? !this.#short);
    else if (ev === 'agents') this.#agents(push.body);
    else if (ev === 'hidden' && conv) this.#hidden(conv, push.body.erased === true);
    else if (conv) this.#volatile(conv, ev, push.body);
  }

  #volatile(conv: string, ev: string, body: Record<string, unknown>): void {
    // A colleague who has just come does not know of this page yet.
    if (volatile(this.store, this.session.agent.id, this.now(), conv, ev, body)) this.#shown.until = 0;
    // The agent has read further on another device.
    if (ev === 'marks' && body.of === this.session.agent.id) this.conversations.count(conv);
  }

  /** Queues and agents contain current names, which may differ from those loaded before. */
  #named(told: readonly Named[]): void {
    const names = new Map(
      told.filter(({ id, name }) => this.#names.get(id) !== name).map(({ id, name }) => [id, name]),
    );
    if (names.size === 0) return;
    for (const [id, name] of names) this.#names.set(id, name);
    const { centre, rows, self } = this.store.state;
    if (self && names.has(self.id)) this.store.set({ self: { ...self, name: names.get(self.id)! } });
    if (centre) this.store.set({ centre: renameCentre(centre, names) });
    for (const [conv, row] of rows) this.store.put('rows', conv, renameRow(row, names));
  }

  /** all: they replace the queues sent earlier. */
  #queues(changed: QueueView[], all: boolean): void {
    const before = all ? [] : (this.store.state.queues ?? []);
    const byId = new Map([...before, ...changed].map((q) => [q.id, q]));
    const queues = sortedByName([...byId.values()]);
    this.#named(changed);
    this.notifier.queues(queues);
    this.store.set({ queues, figuresAt: this.now() });
  }

  #me(me: Me): void {
    const before = this.store.state.me;
    this.store.set({ me });
    if (me.name) this.#named([{ id: this.session.agent.id, name: me.name }]);
    this.notifier.me(me);
    for (const m of me.mentions ?? [])
      if (m.unread && before && !before.mentions?.some((old) => old.conv === m.conv && old.seq >= m.seq))
        void this.#mentioned(m);
    this.#readMentions();
    for (const conv of this.#given.me(me, before)) this.#gave(conv);
    for (const act of ofMe(me, before, this.store.state.offers, this.now())) this.offers(act);
    const { rows } = this.store.state;
    for (const { conv } of [...(me.offers ?? []), ...(me.work ?? []), ...(me.done ?? [])]) {
      if (!rows.has(conv))
        setTimeout(() => this.store.state.rows.has(conv) || void this.view(conv).catch(() => {}), 250);
    }
    // The agent had it in the last state and no longer has it: find out what happened.
    const work = new Set((me.work ?? []).map((w) => w.conv));
    for (const { conv } of before?.work ?? []) {
      const row = rows.get(conv);
      if (row && !work.has(conv) && mine(row, this.session.agent.id))
        setTimeout(() => void this.view(conv).catch(() => {}), 500);
    }
  }

  /** A colleague mentions this agent in a note, or the server has a notice for them. */
  async #mentioned(mention: Mention): Promise<void> {
    const { conv, by, seq } = mention;
    const row = this.store.state.rows.get(conv) ?? (await this.view(conv).catch(() => undefined));
    if (!row || this.seen(conv) >= seq) return;
    const said = t(toldOf(mention, row, this.session.agent.id), { name: by.name });
    // What is typed for a third party must not land in the customer's reply field.
    const stay = mention.reason === 'side_reply' || mention.reason === 'side_failed';
    const open = () => this.go(mentionPath(mention), stay ? { stay } : undefined);
    this.notifier.given(row, said, this.now(), open);
    this.toast(`${said}: ${conversationLabel(row)}`, { action: { name: t('open'), run: open } });
  }

  /** `shown` is a note that is on the screen, although the agent has not read up to it. */
  #readMentions(shown?: { conv: string; seq: number }): void {
    for (const { conv, seq, unread } of this.store.state.me?.mentions ?? []) {
      const read = this.seen(conv) >= seq || (shown?.conv === conv && shown.seq === seq);
      if (!unread || !read || this.#readNow.has(`${conv} ${seq}`)) continue;
      this.#readNow.add(`${conv} ${seq}`);
      this.connection.call('read_mention', { conv }).catch(() => this.#readNow.delete(`${conv} ${seq}`));
    }
  }

  /**
   * Tells colleagues which conversation this page shows, and again from time to time, because a page can go without a
   * word.
   */
  #show(now: number): void {
    const { current } = this.store.state;
    const conv = current && this.connection.online && globalThis.document?.visibilityState === 'visible' ? current : '';
    const old = this.#shown;
    if (conv === old.conv && now < old.until) return;
    if (old.conv && old.conv !== conv && this.connection.online)
      this.connection.tell('viewing', { conv: old.conv, on: false });
    const next = { conv, until: 0 };
    this.#shown = next;
    if (!this.conversations.followed(conv)) return; // the server would answer not_found
    next.until = now + SHOWN_MS;
    this.connection.request('viewing', { conv, on: true }).catch(() => (next.until = now + 2_000));
  }

  /** all: they replace the agents sent earlier. */
  #agents({ agents: changed, all, gone = [], wall, team }: AgentsPush): void {
    if (!this.#watches.has('agents')) return;
    const agents = new Map<string, AgentView>(all ? [] : this.store.state.agents);
    for (const a of changed) agents.set(a.id, a);
    for (const id of gone) agents.delete(id);
    this.#named(changed);
    const before = all ? null : this.store.state;
    const earlier = before?.wall?.page;
    const page = wall?.appended
      ? earlier?.filter((id) => agents.has(id)).concat(wall.page ?? [])
      : (wall?.page ?? earlier);
    this.store.set({
      agents,
      allAgents: !this.#short,
      wall: wall ? { alerts: before?.wall?.alerts, ...wall, page } : (before?.wall ?? null),
      wallTeam: team ?? before?.wallTeam,
      figuresAt: this.now(),
    });
  }

  #sweep(): void {
    const now = this.now();
    this.offers({ type: 'sweep', now });
    this.#ring();
    for (const name of ['typing', 'peek'] as const) {
      for (const [conv, { until }] of this.store.state[name]) if (until < now) this.store.put(name, conv, undefined);
    }
    this.#show(now);
    this.followVisibility();
    for (const [conv, all] of this.store.state.viewers)
      if (all.some((v) => v.until < now))
        this.store.put(
          'viewers',
          conv,
          all.filter((v) => v.until >= now),
        );
    const { back } = this.store.state;
    if (back && now - back.at > 3_000) this.store.set({ back: null });
  }
}
