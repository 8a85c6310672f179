import type { Env, Socket } from './env';
import type { Event, HelloOK, Row } from './wire';

export interface Frame {
  id?: number;
  cmd: string;
  key?: string;
  body: Record<string, unknown>;
}

/** One connection as seen by the server of a test. */
export class Peer {
  readonly frames: Frame[] = [];
  closed: number | null = null;
  /** Receives everything and sends nothing, like a stopped process or a network that drops packets. */
  frozen = false;
  #socket: FakeSocket;

  constructor(socket: FakeSocket) {
    this.#socket = socket;
  }

  heard(frame: Frame): void {
    this.frames.push(frame);
    if (frame.cmd === 'ping' && !this.frozen) this.ok(frame);
  }

  of(cmd: string): Frame[] {
    return this.frames.filter((f) => f.cmd === cmd);
  }

  say(frame: object): void {
    this.#socket.onmessage?.({ data: JSON.stringify(frame) });
  }

  ok(frame: Frame, ok: object = {}): void {
    this.say({ re: frame.id, ok });
  }

  refuse(frame: Frame, code: string, retry_after_ms?: number): void {
    this.say({ re: frame.id, error: { code, message: code, retry_after_ms } });
  }

  drop(code = 1006, reason = ''): void {
    this.#socket.onclose?.({ code, reason });
  }

  /** As Chromium does for an address that the page's policy forbids. */
  forbid(): void {
    this.#socket.onerror?.();
  }
}

class FakeSocket implements Socket {
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  onerror: (() => void) | null = null;
  onclose: ((event: { code: number; reason: string }) => void) | null = null;
  peer = new Peer(this);

  send(text: string): void {
    this.peer.heard(JSON.parse(text) as Frame);
  }

  close(code = 1000): void {
    this.peer.closed = code;
  }
}

/** An environment for tests: time advances only with `pass`, and sockets open only with `open`. */
export class World implements Env {
  time = 1_000_000;
  readonly peers: Peer[] = [];
  /** The address of each socket. */
  readonly urls: string[] = [];
  /** Of the last address, whose parameter for this is not in urls. */
  asksForMoves = false;
  #sockets: FakeSocket[] = [];
  #timers: { at: number; run: () => void }[] = [];
  #dice = 1;

  now(): number {
    return this.time;
  }

  random(bytes: Uint8Array): void {
    for (let i = 0; i < bytes.length; i++) {
      this.#dice = (this.#dice * 1_103_515_245 + 12_345) % 2 ** 31;
      bytes[i] = this.#dice >> 16;
    }
  }

  after(ms: number, run: () => void): () => void {
    const timer = { at: this.time + ms, run };
    this.#timers.push(timer);
    return () => void (this.#timers = this.#timers.filter((t) => t !== timer));
  }

  open(url: string): Socket {
    this.urls.push(url.replace(/[?&]moves=.$/, ''));
    this.asksForMoves = url.endsWith('moves=1');
    const socket = new FakeSocket();
    this.#sockets.push(socket);
    this.peers.push(socket.peer);
    return socket;
  }

  get peer(): Peer {
    return this.peers.at(-1)!;
  }

  /** Opens the newest socket without an answer to hello. */
  opened(): Peer {
    this.#sockets.at(-1)!.onopen!();
    return this.peer;
  }

  /** Opens the newest socket and answers hello. */
  async connect(ok: Partial<HelloOK> = {}): Promise<Peer> {
    this.opened();
    this.peer.ok(this.peer.of('hello')[0]!, { now: this.time, session: 's', self: {}, limits: {}, ...ok });
    await settle();
    return this.peer;
  }

  async pass(ms: number): Promise<void> {
    await settle();
    const until = this.time + ms;
    for (;;) {
      const next = this.#timers.filter((t) => t.at <= until).sort((a, b) => a.at - b.at)[0];
      if (!next) break;
      this.#timers = this.#timers.filter((t) => t !== next);
      this.time = next.at;
      next.run();
      await settle();
    }
    this.time = until;
    await settle();
  }
}

/** An event as the server would send it; body has only the fields that the test needs. */
export function event(ev: string, seq: number, body: object = {}, more: Partial<Event> = {}): Event {
  return { ev, conv: 'cnv_1', seq, at: seq * 1000, body, ...more } as Event;
}

/** A conversation of Anna's that waits in Sales. */
export function row(more: Partial<Row> = {}): Row {
  return {
    conv: 'cnv_1',
    number: 1,
    status: 'new',
    route: 'queued',
    activity: 'active',
    contact: 'ctc_1',
    inbox: 'inb_1',
    queue: { id: 'que_1', name: 'Sales' },
    name: 'Anna',
    seq: 0,
    started_at: 0,
    customer_online: true,
    delivered: 0,
    seen: 0,
    my_seen: 0,
    peek: true,
    ...more,
  };
}

/** Waits for promises that are already settled. */
export async function settle(): Promise<void> {
  for (let i = 0; i < 20; i++) await Promise.resolve();
}
