/** What a connection needs from its environment. Tests pass their own. */
export interface Env {
  /** Unix milliseconds of this device. They may be wrong; hello corrects them. */
  now(): number;
  /** Fills bytes with random values for keys and delays. */
  random(bytes: Uint8Array): void;
  /** Calls run once after ms. The returned function cancels this. */
  after(ms: number, run: () => void): () => void;
  open(url: string, protocol: string): Socket;
}

/** The part of a WebSocket that is used. */
export interface Socket {
  readonly readyState?: number;
  send(text: string): void;
  close(code?: number, reason?: string): void;
  onopen: (() => void) | null;
  onmessage: ((event: { data: unknown }) => void) | null;
  onerror?: (() => void) | null;
  onclose: ((event: { code: number; reason: string }) => void) | null;
}

/** A store that survives a reload, such as localStorage. It may refuse to store a value. */
export interface Store {
  get(name: string): string | null;
  /** Returns whether the value will be there after a reload. */
  set(name: string, value: string): boolean;
  remove(name: string): void;
  /** The names that start with prefix, in any order. */
  names(prefix: string): string[];
}

/** The device's own clock, randomness, timers and sockets. */
export function system(): Env {
  return {
    now: () => Date.now(),
    random: (bytes) => void crypto.getRandomValues(bytes as Uint8Array<ArrayBuffer>),
    after,
    open: (url, protocol) => new WebSocket(url, protocol) as unknown as Socket,
  };
}

/**
 * In a hidden tab, Chrome runs timers only once a minute if each was started by the one before, as those of the
 * heartbeat are. A timer that starts in a message event begins a new chain.
 * See developer.chrome.com/blog/timer-throttling-in-chrome-88.
 */
function after(ms: number, run: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let cancelled = false;
  const start = () => {
    if (!cancelled) timer = setTimeout(run, ms);
  };
  if ((globalThis as { document?: { hidden: boolean } }).document?.hidden) {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      start();
    };
    port2.postMessage(0);
  } else start();
  return () => {
    cancelled = true;
    clearTimeout(timer);
  };
}

/** A Store that is lost on reload: for tests, and for browsers that store nothing for this page. */
export function memory(): Store {
  const kept = new Map<string, string>();
  return {
    get: (name) => kept.get(name) ?? null,
    set: (name, value) => (kept.set(name, value), false),
    remove: (name) => void kept.delete(name),
    names: (prefix) => [...kept.keys()].filter((name) => name.startsWith(prefix)),
  };
}

/** A random number from 0 up to, but not including, 1. */
export function fraction(env: Env): number {
  const bytes = new Uint8Array(4);
  env.random(bytes);
  return new DataView(bytes.buffer).getUint32(0) / 2 ** 32;
}
