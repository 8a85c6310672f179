import { backoff, LONGEST_MS, retryDelay } from './backoff';
import { Emitter } from './emitter';
import { type Env, fraction, type Socket, system } from './env';
import { afterClose, DISCONNECTED, NO_ANSWER, OFFLINE, Refusal } from './errors';
import { makeKey } from './key';
import { Streams } from './streams';
import type { AnswerOf, BodyOf, CommandName, Event, HelloBody, HelloOK, Push, WireError } from './wire';

export const PROTOCOL = 'parley.v1';

/** WebSocket.CLOSING, which does not exist where the client runs without a browser. */
const CLOSING = 2;
/** If an answer takes longer than this, the connection counts as dead. */
export const ANSWER_MS = 15_000;
/**
 * How long a connection may be silent before the client sends a ping, until hello sets another time; and how long the
 * answer may take.
 */
const QUIET_MS = 15_000;
const LIFE_MS = 10_000;
/** The same while the page is visible, or after its network has changed. */
const LOOK_MS = 5_000;
/** If nothing has arrived for this long while an answer is awaited, the gateway may be frozen and gets a ping. */
const DOUBT_MS = 2_000;
/** How long the gateway that `bye` names may take to answer hello. Pages report an outage after 2 s. */
const MOVE_MS = 1_500;
/** How long `call` repeats a command with one key. */
export const PATIENCE_MS = 20_000;
/**
 * If the server reports this many invalid frames in a row, the fault is in this client and reconnecting does not help.
 */
const BROKEN_LIMIT = 3;

export type State =
  | { kind: 'idle' }
  | { kind: 'connecting'; since: number; why?: WireError }
  | { kind: 'online' }
  /**
   * Not connected since `since`; the next attempt is at retryAt (this device's clock). why: the reason that the server
   * gave, if any. Browsers do not show the reason if the handshake itself is refused. It is kept during the next
   * attempt, so that it does not flicker.
   */
  | { kind: 'waiting'; since: number; retryAt: number; why?: WireError }
  /** There will be no further attempt. code `sign_in_again` requires a new token. */
  | { kind: 'stopped'; error: WireError };

export interface Options {
  /** ws: or wss: address of the gateway's socket. */
  url: string;
  /** Returns the first frame for each connection; resume is added here. */
  hello: () => Omit<HelloBody, 'resume'>;
  /** Reports whether the customer has no conversation. An overloaded gateway then refuses with the handshake. */
  visitor?: () => boolean;
  env?: Env;
}

interface Heard {
  state: State;
  /** Signed in. Missed events follow as ordinary events. */
  hello: HelloOK;
  /** Each event of a followed conversation, once and in order, without a gap. */
  event: Event;
  push: Push;
  /** Too many events of this conversation were missed, or the server has lost some: load it again. */
  reset: { conv: string };
  /** The centre was restored, so a known seq may stand for another event. A `reset` follows for each cursor. */
  restored: null;
}

interface Asked {
  resolve: (ok: never) => void;
  reject: (refusal: Refusal) => void;
  cancel: () => void;
}

/** One signed-in session over several consecutive sockets. */
export class Connection extends Emitter<Heard> {
  readonly env: Env;
  readonly streams: Streams;
  state: State = { kind: 'idle' };
  /** Server's clock minus this device's, in ms; 0 until the first hello. */
  offset = 0;

  #options: Options;
  /** Addresses to connect to, the next one first. */
  #addresses: string[];
  #socket: Socket | null = null;
  #asked = new Map<number, Asked>();
  #nextId = 1;
  #tries = 0;
  /** Of the last hello that had one. */
  #epoch?: string;
  /** Those of them that reached a gateway. The attempts during an outage say nothing about its load. */
  #reachedTries = 0;
  /** Whether the last attempt reached a gateway. */
  #reached = false;
  #broken = 0;
  #lostAt = 0;
  /** The number of received frames and the time of the last one; any frame shows that the connection works. */
  #frames = 0;
  #heardAt = 0;
  #quietMs = QUIET_MS;
  #cancelListen = () => {};
  #byeMs = 0;
  /** The gateway that `bye` has named. */
  #moveTo?: string;
  /** Whether the first address is such a gateway, and has not answered hello yet. */
  #moving = false;
  /** Whether the last move has failed. The next connection then asks for no further ones. */
  #stays = false;
  #cancelRetry = () => {};

  constructor(options: Options) {
    super();
    this.#options = options;
    this.#addresses = [options.url];
    this.env = options.env ?? system();
    this.streams = new Streams(
      (conv, after) => this.request('history', { conv, after, limit: 200 }),
      (event) => this.emit('event', event),
      this.env,
    );
  }

  get online(): boolean {
    return this.state.kind === 'online';
  }

  /** The socket's address. It changes when a gateway fails. */
  get address(): string {
    return this.#addresses[0]!;
  }

  /** The server's time, as far as this client knows it. */
  now(): number {
    return this.env.now() + this.offset;
  }

  /** A new key for a command. */
  key(): string {
    return makeKey(this.env, this.now());
  }

  start(): void {
    if (this.state.kind === 'idle' || this.state.kind === 'stopped') this.#connect();
  }

  /** Closes the connection until start is called. */
  stop(): void {
    this.#cancelRetry();
    this.#drop(1000);
    this.#set({ kind: 'idle' });
  }

  /** Tries to connect at once instead of at retryAt. */
  retry(): void {
    if (this.state.kind === 'waiting') this.#connect();
  }

  /** Checks a connection that seems to work. Call it when the page becomes visible or the device is online again. */
  probe(): void {
    // A server that has given a reason has also said when to come back.
    if (!('why' in this.state)) this.retry();
    if (this.online) this.#alive(LOOK_MS);
  }

  /**
   * Sends one command over the current connection and waits for its answer. Errors: Refusal. After the codes
   * no_connection, disconnected and no_answer the outcome is unknown, and the same key may be sent again.
   */
  request<C extends CommandName>(cmd: C, body: BodyOf<C>, key?: string): Promise<AnswerOf<C>> {
    if (!this.online) return Promise.reject(refused(OFFLINE, 'No connection'));
    return this.#ask(cmd, body, key);
  }

  /**
   * Sends a command until it is answered or patience (ms) has passed, across reconnects and "busy", always with the
   * same key. Errors: Refusal.
   */
  async call<C extends CommandName>(
    cmd: C,
    body: BodyOf<C>,
    patience = PATIENCE_MS,
    key = this.key(),
  ): Promise<AnswerOf<C>> {
    const until = this.env.now() + patience;
    for (let tries = 0; ;) {
      try {
        return await this.request(cmd, body, key);
      } catch (error) {
        const refusal = error as Refusal;
        // An attempt without a connection reaches no server, so it need not back off.
        const wait = this.online ? retryDelay(this.env, tries++, refusal.retryAfter) : 250;
        if (refusal.do !== 'retry' || this.state.kind === 'stopped' || this.env.now() + wait > until) throw refusal;
        await new Promise<void>((resolve) => void this.env.after(wait, resolve));
      }
    }
  }

  /** Sends a volatile command. There is no answer and no second attempt, and without a connection it is dropped. */
  tell<C extends CommandName>(cmd: C, body: BodyOf<C>): void {
    if (this.online) this.#write({ cmd, body });
  }

  /** Sends a frame unless the socket is closing: it would drop the frame, and the browser would report an error. */
  #write(frame: object): void {
    if ((this.#socket?.readyState ?? 0) < CLOSING) this.#socket?.send(JSON.stringify(frame));
  }

  #ask<T>(cmd: string, body: object, key?: string): Promise<T> {
    const id = this.#nextId++;
    const before = this.#frames;
    return new Promise<T>((resolve, reject) => {
      // A gateway that is only slow with this answer answers the ping at once, and the connection is kept.
      const calm = this.env.after(DOUBT_MS, () => this.online && this.#frames === before && this.#alive(LOOK_MS));
      const late = this.env.after(ANSWER_MS, () => {
        this.#asked.delete(id);
        reject(refused(NO_ANSWER, 'No answer'));
        this.#lost(SILENT);
      });
      this.#asked.set(id, { resolve: resolve as (ok: never) => void, reject, cancel: () => (calm(), late()) });
      this.#write({ id, cmd, key, body });
    });
  }

  /** Browsers do not show the server's pings to pages, so a client that only listens has to send its own. */
  #listen(): void {
    const now = this.env.now();
    this.#heardAt = Math.min(this.#heardAt, now); // the device's clock may have been set back
    let wait = this.#quietMs - (now - this.#heardAt);
    if (wait <= 0) {
      this.#alive(LIFE_MS);
      wait = this.#quietMs;
    }
    this.#cancelListen = this.env.after(wait, () => this.#listen());
  }

  /** Sends a ping. If no answer arrives within ms, the client changes to another gateway. */
  #alive(within: number): void {
    const socket = this.#socket;
    const before = this.#frames;
    this.#write({ id: this.#nextId++, cmd: 'ping' });
    this.env.after(within, () => {
      if (this.#socket === socket && this.#frames === before) this.#lost(SILENT);
    });
  }

  #connect(): void {
    this.#cancelRetry();
    this.#drop(1000);
    this.#byeMs = 0;
    this.#moveTo = undefined;
    this.#lostAt ||= this.env.now();
    const why = this.state.kind === 'waiting' ? this.state.why : undefined;
    this.#set({ kind: 'connecting', since: this.#lostAt, ...(why && { why }) });
    let socket: Socket;
    try {
      const visitor = this.#options.visitor?.() ? `visitor=${this.#nextId}&` : '';
      socket = this.env.open(`${this.address}?${visitor}moves=${Number(!this.#stays)}`, PROTOCOL);
    } catch {
      // Some browsers throw an exception if the page's policy forbids the address, such as that of a gateway that
      // joined later.
      return this.#lost(SILENT);
    }
    this.#socket = socket;
    // If packets are dropped, no error is ever reported, so the client stops waiting itself.
    const giveUp = () => this.#socket === socket && this.#lost(SILENT);
    const cancel = this.env.after(this.#moving ? MOVE_MS : ANSWER_MS, giveUp);
    this.#cancelRetry = cancel;
    this.#reached = false;
    socket.onopen = () => {
      this.#reached = true;
      if (!this.#moving) cancel();
      this.#hello(socket);
    };
    socket.onmessage = ({ data }) => typeof data === 'string' && this.#frame(data);
    // Chromium reports only an error, and no close, if the page's policy forbids the address.
    socket.onerror = () => this.env.after(0, giveUp);
    socket.onclose = ({ code, reason }) => {
      // Of a refusal that comes with the handshake, Firefox often reports only the close frame.
      if (this.#reached || code !== 1001 || !reason) return this.#lost(code, reason);
      this.#reached = true;
      this.#lost(SILENT, '', refused('busy', 'Busy'));
    };
  }

  #hello(socket: Socket): void {
    const body: HelloBody = { ...this.#options.hello(), resume: this.streams.cursors() };
    this.#ask<HelloOK>('hello', body).then(
      (ok) => {
        if (this.#socket !== socket) return;
        this.#tries = 0;
        this.#reachedTries = 0;
        this.#broken = 0;
        this.#lostAt = 0;
        this.#moving = false;
        this.#cancelRetry();
        this.#others(ok.gateways ?? []);
        this.offset = ok.now - this.env.now();
        this.#quietMs = (ok.limits.ping_ms ?? 0) * 0.6 || QUIET_MS;
        this.#listen();
        this.#set({ kind: 'online' });
        const restored = this.#epoch && ok.epoch && this.#epoch !== ok.epoch;
        this.#epoch = ok.epoch ?? this.#epoch;
        if (restored) this.emit('restored', null);
        for (const { conv, too_old } of ok.resumed ?? []) {
          if (!too_old && !restored) continue;
          this.streams.forget(conv);
          this.emit('reset', { conv });
        }
        // The others continue from their current end; earlier events are loaded with history.
        for (const { conv, seq } of ok.conversations ?? []) {
          if (this.streams.cursor(conv) === undefined) this.streams.follow(conv, seq);
        }
        this.emit('hello', ok);
      },
      (refusal: Refusal) => {
        if (this.#socket !== socket) return;
        if (refusal.do === 'retry' || this.#moving) this.#lost(SILENT, '', refusal);
        else this.#halt({ code: refusal.code, message: refusal.message, details: refusal.details });
      },
    );
  }

  #frame(text: string): void {
    this.#frames++;
    this.#heardAt = this.env.now();
    let frame: { re?: number; ok?: never; error?: WireError; ev?: string; seq?: number; body?: unknown };
    try {
      frame = JSON.parse(text);
    } catch {
      return this.#lost(4400, 'not JSON');
    }
    if (frame.re !== undefined) {
      const asked = this.#asked.get(frame.re);
      this.#asked.delete(frame.re);
      asked?.cancel();
      if (frame.error) asked?.reject(new Refusal(frame.error));
      else asked?.resolve((frame.ok ?? {}) as never);
    } else if (typeof frame.ev === 'string') {
      if (typeof frame.seq === 'number') this.streams.accept(frame as Event);
      else this.#push(frame as Push);
    }
  }

  #push(push: Push): void {
    if (push.ev === 'bye') {
      this.#byeMs = push.body.reconnect_ms;
      this.#moveTo = push.body.gateway;
    }
    this.emit('push', push);
  }

  /** Stores the addresses of other gateways and keeps the configured one. */
  #others(gateways: string[]): void {
    this.#addresses = [...new Set([this.address, ...gateways.filter((g) => this.#usable(g)), this.#options.url])];
  }

  /** A client that connected with TLS uses only addresses with TLS. */
  #usable(gateway: string): boolean {
    return gateway.startsWith('wss:') || !this.#options.url.startsWith('wss:');
  }

  /**
   * Connects to the gateway that `bye` has named, or to the same address, which may be that of a load balancer. After
   * a failed move it returns. It sets no timer, because browsers delay those of hidden pages.
   */
  #move(): void {
    const to = this.#moveTo ?? this.address;
    const moves = to !== this.address && this.#usable(to);
    if (this.#moving) this.#addresses.shift();
    if (moves) this.#addresses.unshift(to);
    this.#moving = moves;
    this.#connect();
  }

  /** The current socket is no longer used. */
  #lost(code: number, reason = '', refusal?: Refusal): void {
    this.#drop(code >= 4000 ? code : 1000);
    this.#stays = this.#moving;
    if (this.#moving || this.#moveTo) return this.#move();
    const what = afterClose(code);
    if (what === 'fix') this.#broken++;
    if (what === 'sign_in') return this.#halt({ code: 'sign_in_again', message: reason });
    if (what === 'stop') return this.#halt({ code: 'not_allowed', message: reason });
    if (this.#broken >= BROKEN_LIMIT) return this.#halt({ code: 'broken_frames', message: reason });
    this.#lostAt ||= this.env.now();
    // If a node failed, is stopping or does not answer, the next one is tried. After a mere interruption the same one
    // is tried once more.
    if (this.#tries > 0 || this.#byeMs > 0 || code === SILENT) this.#addresses.push(this.#addresses.shift()!);
    let delay = backoff(this.env, this.#reached ? this.#reachedTries++ : this.#tries, this.#reached);
    this.#tries++;
    if (code === 4429) delay = Math.max(delay, LONGEST_MS / 6);
    if (refusal) delay = Math.max(delay, refusal.retryAfter);
    // The server says when it expects to be back. The time is randomised, so that not all clients reconnect at once.
    if (this.#byeMs > 0) delay = Math.min(LONGEST_MS, Math.round(this.#byeMs * (1 + fraction(this.env) / 2)));
    const retryAt = this.env.now() + delay;
    this.#cancelRetry = this.env.after(delay, () => this.#connect());
    const why = refusal?.code ?? (code === 4429 ? 'rate_limited' : '');
    this.#set({
      kind: 'waiting',
      since: this.#lostAt,
      retryAt,
      ...(WORDED.has(why) && {
        why: { code: why, message: refusal?.message ?? 'Too many requests in a short time. Wait a moment.' },
      }),
    });
  }

  #halt(error: WireError): void {
    this.#cancelRetry();
    this.#drop(1000);
    this.#set({ kind: 'stopped', error });
  }

  #drop(code: number): void {
    const socket = this.#socket;
    this.#socket = null;
    this.#cancelListen();
    if (socket) {
      socket.onopen = socket.onmessage = socket.onerror = socket.onclose = null;
      // Browsers throw an exception for codes other than 1000 and 3000-4999. Closing a closed socket has no effect.
      socket.close(code);
    }
    const asked = [...this.#asked.values()];
    this.#asked.clear();
    for (const { reject, cancel } of asked) {
      cancel();
      reject(refused(DISCONNECTED, 'The connection was lost'));
    }
  }

  #set(state: State): void {
    this.state = state;
    this.emit('state', state);
  }
}

/** The close code if a gateway sends nothing, or only refuses hello. */
const SILENT = 4408;

/** Refusals of hello whose reason is shown. The others are treated like an interrupted connection. */
const WORDED = new Set(['too_many_connections', 'rate_limited', 'busy', 'disk_full']);

function refused(code: string, message: string): Refusal {
  return new Refusal({ code, message });
}
