import { type Connection, type Conv, Emitter } from '@parley/client';
import type { Estimate } from '../kit/waitrange';

/** An estimated wait is not considered exceeded before this time has passed. */
const MINUTE_MS = 60_000;

export interface Place {
  /** Position in the queue as displayed; it never increases while on screen. 0 means not known yet. */
  shown: number;
  /** True if a returning customer was placed ahead, which is why the displayed position does not change. */
  overtaken: boolean;
  /** Estimated wait; undefined if there is no estimate. */
  wait?: Estimate;
  /** The estimated wait has passed. */
  late?: boolean;
  /** No agent is serving the queue at the moment, so there is no position. */
  unstaffed?: boolean;
  /** A supervisor has closed the queue; the conversation still waits. */
  closed?: boolean;
  /** When a closed queue opens. */
  opensAt?: number;
  /** What a supervisor tells everybody who waits. */
  say?: string;
  /** Until this time the conversation is kept for its previous agent, who is on a break; there is no position. */
  returnUntil?: number;
}

interface Events {
  /** An estimated wait has passed. */
  change: null;
  /** The server has sent a position. The value is the data of the page's event `queue:changed`. */
  position: { position: number; wait_ms: number | null };
  /** The server has said why a conversation waits without a position. */
  notice: { conv: string; before: Place | null };
}

/** QueuePlaces holds the place in the queue of each waiting conversation. */
export class QueuePlaces extends Emitter<Events> {
  /** The tickets whose queue takes no chats at the moment. */
  readonly noChat = new Set<string>();

  #connection: Connection;
  #places = new Map<string | null, Place>();

  constructor(connection: Connection) {
    super();
    this.#connection = connection;
    connection.on('event', ({ ev, conv }) => ev === 'assigned' && this.#places.delete(conv));
    connection.on('push', ({ ev, conv, body }) => {
      if (!conv) return;
      if (ev === 'chat_availability') {
        if (body.available) this.noChat.delete(conv);
        else this.noChat.add(conv);
      }
      if (ev !== 'queue') return;
      const { closed, say, unstaffed, opens_at: opensAt, return_until: returnUntil } = body;
      if (unstaffed || returnUntil || closed || say) {
        const before = this.get(conv);
        this.#places.set(conv, { shown: 0, overtaken: false, unstaffed, returnUntil, closed, opensAt, say });
        this.emit('notice', { conv, before });
      } else if (body.position > 0) this.#setPosition(conv, body.position, body);
      else this.#places.delete(conv);
    });
  }

  get(conv: string | null): Place | null {
    return this.#places.get(conv) ?? null;
  }

  /** Takes the positions of hello. For conversations that wait without one, the server sends the reason again. */
  resume(convs: Conv[]): void {
    this.noChat.clear();
    for (const [conv, { shown }] of this.#places) if (shown === 0) this.#places.delete(conv);
    for (const { conv, position } of convs) if (position) this.#setPosition(conv, position);
  }

  #setPosition(conv: string, position: number, wait: Estimate = {}): void {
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
      this.#connection.env.after(Math.max(MINUTE_MS, place.wait.wait_to_ms ?? place.wait.wait_ms!), () => {
        if (this.#places.get(conv) !== place) return;
        this.#places.set(conv, { ...place, late: true });
        this.emit('change', null);
      });
    }
    this.emit('position', { position: shown, wait_ms: waitMs ?? null });
  }
}
