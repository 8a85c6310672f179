import type { Event, EventOf, Named } from '@parley/client';
import type { Me } from '../session/me';

/**
 * How a conversation came without an offer: assigned by hand (by: the person, if known), because its customer wrote
 * again, at the end of a snooze, or from a queue that accepts automatically.
 */
export interface Assignment {
  how: 'by_hand' | 'returned' | 'automatic';
  by?: Named;
}

/**
 * Finds out how this agent got a conversation without an offer. It arrives with `me` and its row. The event is already
 * in its loaded messages, or still to come if they were loaded.
 */
export class AssignmentTracker {
  #self: string;
  /** Conversations that this agent got for a reason that is not known yet. */
  #fresh = new Set<string>();
  /** The same for parked ones, which are not in `me`. */
  #parked = new Set<string>();

  constructor(self: string) {
    this.#self = self;
  }

  /** Returns the conversations that are new since the last state. The first state is only stored. */
  me(me: Me, before: Me | null): string[] {
    const convs = (of: Me | null) => new Set((of?.work ?? []).map((w) => w.conv));
    const [had, has] = [convs(before), convs(me)];
    for (const conv of this.#fresh) if (!has.has(conv)) this.#fresh.delete(conv);
    const came = before ? [...has].filter((conv) => !had.has(conv)) : [];
    for (const conv of came) this.#fresh.add(conv);
    return came;
  }

  /** Adds a parked conversation that has become this agent's. */
  parked(conv: string): void {
    this.#parked.add(conv);
  }

  /** Returns once for each of them. Undefined: the agent took it or had it before, or the reason is not known yet. */
  how(conv: string, lines: readonly Event[]): Assignment | undefined {
    if (!this.#fresh.has(conv) && !this.#parked.has(conv)) return undefined;
    // If the agent had it before, it may be back before the event with the reason.
    const last = lines.findLast((e) => /assigned|resolved|reopened/.test(e.ev));
    const { agent, how, by, automatic } = (last?.body ?? {}) as Partial<EventOf<'assigned'>['body']>;
    if (agent?.id !== this.#self) return undefined;
    this.#fresh.delete(conv);
    if (this.#parked.delete(conv) && by?.id === this.#self) return undefined;
    if (automatic) return { how: 'automatic' };
    return how === 'by_hand' || how === 'returned' ? { how, by } : undefined;
  }
}
