import { type AnswerOf, type BodyOf, type CommandName, type Connection, type Push, Refusal } from '@parley/client';
import { retryDelay } from '../../client/backoff';
import { fraction } from '../../client/env';
import { applyPatch } from './patch';

/** The current answer to a read. It is empty until the first one arrives, and stays while there is no connection. */
export interface Result<T> {
  value?: T;
  /** Why the read is refused now. The value stays only if the reason is temporary. */
  error?: Refusal;
}

export interface SubscribeOptions<Field = string> {
  /** The fields of the answer that are needed; `partial` is always included. */
  fields?: readonly Field[];
  /** Selects the period of this length that ends now. */
  windowMs?: number;
  /** The answer is read again only when a conversation is deleted, restored or erased, or loses text. */
  onlyRemovals?: boolean;
  /** The least time between two reads, up to a minute. */
  pauseMs?: number;
  /** How often a visible page repeats the read at a node without subscriptions. */
  pollMs?: number;
  /** It goes on in a hidden tab, because its changes notify the agent. */
  whileHidden?: boolean;
}

/** The chosen fields of a command's answer. */
export type Selected<C extends CommandName, F extends keyof AnswerOf<C>> = Pick<
  AnswerOf<C>,
  F | ('partial' & keyof AnswerOf<C>)
>;

export interface Subscription {
  close: () => void;
  /** Requests an answer that includes all writes acknowledged so far. */
  refresh: () => void;
}

type Request = Omit<BodyOf<'subscribe'>, 'sub' | 'version'>;
type Listener = (result: Result<never>) => void;

interface Entry {
  sub: number;
  request: Request;
  pollMs: number;
  whileHidden: boolean;
  /** It is not subscribed until the tab is shown again. */
  paused: boolean;
  result: Result<unknown>;
  /** Of result.value, if the server has given it one. */
  version?: string;
  listeners: Set<Listener>;
  /** Cancels the next attempt, and ignores the answer to the current one. */
  cancel: () => void;
}

/** The default of pollMs. Hidden pages use the slow one, as do the commands whose answers rarely change. */
export const POLL_MS = 15_000;
export const SLOW_POLL_MS = 60_000;
const SLOW_COMMANDS = new Set(['short_config', 'agents', 'views', 'answers', 'card', 'report']);

const PENDING: Result<never> = {};

/** Returns a text that is the same for equal requests. */
export function requestKey(cmd: CommandName, body: unknown, options: SubscribeOptions<PropertyKey> = {}): string {
  const { fields, windowMs, onlyRemovals, pauseMs, pollMs, whileHidden } = options;
  return JSON.stringify({
    cmd,
    body,
    fields,
    window_ms: windowMs,
    only_removals: onlyRemovals,
    pause_ms: pauseMs,
    pollMs,
    whileHidden,
  });
}

/** The reads whose answers the server keeps current. Equal requests share a subscription, which outlasts reconnects. */
export class Subscriptions {
  readonly #connection: Connection;
  /** By requestKey. */
  #entries = new Map<string, Entry>();
  #nextSub = 1;
  /** Whether the connection is to a node of release 0.3.0, which has no subscriptions. */
  #polling = false;

  constructor(connection: Connection) {
    this.#connection = connection;
    connection.on('hello', () => {
      this.#polling = false;
      for (const entry of this.#entries.values()) void this.#send(entry, entry.version);
    });
    connection.on('push', ({ ev, body }) => ev === 'result' && this.#receive(body));
  }

  /** Calls listener with each result, but never before this function has returned. */
  subscribe<C extends CommandName, F extends keyof AnswerOf<C> = keyof AnswerOf<C>>(
    cmd: C,
    body: BodyOf<C>,
    listener: (result: Result<Selected<C, F>>) => void,
    options?: SubscribeOptions<F>,
  ): Subscription {
    const key = requestKey(cmd, body, options);
    return { close: this.listen(key, listener), refresh: () => this.refresh(key) };
  }

  /** Subscribes by requestKey. The returned function ends it. */
  listen(key: string, listener: Listener): () => void {
    const entry = this.#entries.get(key) ?? this.#add(key);
    const own: Listener = (result) => listener(result);
    entry.listeners.add(own);
    if (entry.result !== PENDING) queueMicrotask(() => entry.listeners.has(own) && own(this.result(key)));
    return () => {
      entry.listeners.delete(own);
      // An effect that runs again, or the next page, may make the same request at once.
      queueMicrotask(() => this.#removeUnused(key));
    };
  }

  result<T>(key: string): Result<T> {
    return (this.#entries.get(key)?.result ?? PENDING) as Result<T>;
  }

  refresh(key: string): void {
    const entry = this.#entries.get(key);
    if (entry) void this.#send(entry);
  }

  /** After a write, repeats the reads of a command at once if the node cannot push their changes. */
  pollNow(cmd: CommandName): void {
    for (const entry of this.#entries.values()) if (this.#polling && entry.request.cmd === cmd) void this.#send(entry);
  }

  /**
   * Ends the subscriptions that a hidden tab does not need, and keeps their values. Those that look only for removals
   * go on, because they cost nothing until then.
   */
  pause(): void {
    for (const entry of this.#entries.values()) {
      if (entry.whileHidden || entry.request.only_removals || !entry.result.value || entry.paused) continue;
      this.#unsubscribe(entry);
      entry.paused = true;
      // A patch that is under way must not change the value after its version was sent.
      entry.sub = this.#nextSub++;
    }
  }

  /** Requests what has changed since `pause`. */
  resume(): void {
    for (const entry of this.#entries.values()) {
      if (!entry.paused) continue;
      entry.paused = false;
      void this.#send(entry, entry.version);
    }
  }

  #add(key: string): Entry {
    const {
      pollMs,
      whileHidden = false,
      ...request
    } = JSON.parse(key) as Request & Pick<SubscribeOptions, 'pollMs' | 'whileHidden'>;
    const entry: Entry = {
      sub: this.#nextSub++,
      request,
      pollMs: pollMs ?? (SLOW_COMMANDS.has(request.cmd) ? SLOW_POLL_MS : POLL_MS),
      whileHidden,
      paused: false,
      result: PENDING,
      listeners: new Set(),
      cancel: () => {},
    };
    this.#entries.set(key, entry);
    void this.#send(entry);
    return entry;
  }

  #removeUnused(key: string): void {
    const entry = this.#entries.get(key);
    if (!entry || entry.listeners.size > 0) return;
    this.#entries.delete(key);
    if (!entry.paused) this.#unsubscribe(entry);
  }

  #unsubscribe(entry: Entry): void {
    entry.cancel();
    if (this.#connection.online && !this.#polling)
      this.#connection.call('unsubscribe', { sub: entry.sub }).catch(() => {});
  }

  /** A version may be sent only while the connection lacks the subscription, whose patches would outdate it. */
  async #send(entry: Entry, version?: string, tries = 0): Promise<void> {
    const connection = this.#connection;
    const { sub, request } = entry;
    entry.cancel();
    if (!connection.online || entry.paused) return;
    let cancelled = false;
    entry.cancel = () => (cancelled = true);
    const repeat = (ms: number, failures: number, kept?: string): void => {
      entry.cancel = connection.env.after(ms, () => void this.#send(entry, kept, failures));
    };
    const polling = this.#polling;
    const result: Result<unknown> = {};
    try {
      if (!polling)
        return void (await connection.request('subscribe', { sub, ...request, ...(version && { version }) }));
      result.value = await readOnce(connection, request);
    } catch (error) {
      result.error = error as Refusal;
    }
    if (cancelled) return;
    if (result.error?.do === 'retry') {
      // After other failures, the server may have the subscription.
      const notExecuted = result.error.code === 'rate_limited';
      repeat(retryDelay(connection.env, tries, result.error.retryAfter), tries + 1, notExecuted ? version : undefined);
      // Only a page that has nothing to show needs to say why.
      if (entry.result.value || !connection.online || notExecuted) return;
    } else if (polling) {
      const delay = globalThis.document?.hidden ? SLOW_POLL_MS : entry.pollMs;
      // A read that looks for removals scans the history, which is too much to repeat.
      if (!request.only_removals) repeat(delay * (1 + fraction(connection.env) / 4), 0);
    } else if (result.error?.code === 'unknown_command') {
      this.#polling = true;
      return this.#send(entry);
    } else if (result.error?.code === 'unknown_field' && version) {
      return this.#send(entry); // release 0.4.0
    } else if (result.error?.code === 'unknown_field' && 'with_attributes' in (request.body ?? {})) {
      const { with_attributes: _, ...body } = request.body as Record<string, unknown>;
      entry.request = { ...request, body };
      return this.#send(entry); // release 0.5.0
    }
    this.#publish(entry, result);
  }

  #receive({ sub, version, value, patch, error }: Extract<Push, { ev: 'result' }>['body']): void {
    const entry = [...this.#entries.values()].find((e) => e.sub === sub);
    if (!entry) return;
    const old = entry.result.value;
    const refusal = error && new Refusal(error);
    if (refusal) this.#publish(entry, { error: refusal, ...(refusal.do === 'retry' && { value: old }) });
    else if (value ?? old) this.#publish(entry, { value: value ?? applyPatch(old, patch ?? {}) }, version);
  }

  #publish(entry: Entry, result: Result<unknown>, version?: string): void {
    entry.result = result;
    entry.version = version;
    // A listener that is added meanwhile gets the result from `listen`.
    for (const listener of Array.from(entry.listeners))
      if (entry.listeners.has(listener)) listener(result as Result<never>);
  }
}

/** Sends the read as a plain command, without the fields that release 0.3.0 refuses. The answer may thus have more. */
async function readOnce(connection: Connection, { cmd, body, window_ms }: Request): Promise<unknown> {
  const { part: _part, returns_to: _agent, parked, ...plain } = body as Record<string, unknown>;
  if (parked) plain.ended = false;
  if (window_ms) {
    const now = Math.round(connection.now());
    const since = now - window_ms;
    Object.assign(plain, plain.score ? { rated_since: since } : { since, until: now + 1_000 });
  }
  const read = (fields: object) => connection.request(cmd as CommandName, fields as never);
  try {
    return await read(plain);
  } catch (error) {
    if ((error as Refusal).code !== 'unknown_field' || !plain.count_limit) throw error;
    return read({ ...plain, count_limit: undefined }); // release 0.2
  }
}
