import { type Agent, byId, type Config, type Inbox, keyOf, kindOf, type Queue } from './config';
import type { Edits } from './edits';
import { memberCounts, rankOf } from './members';
import { saveOrder } from './saveOrder';

/** The number of queues that are tried in a chain of fallbacks, as in engine/centre. */
const FALLBACKS = 8;

/**
 * Succession predicts which queue serves conversations once the unsaved changes are written, as `Config.Serving` in
 * engine/centre and `home` in engine/conversation decide it.
 */
export class Succession {
  #config: Config;
  #edits: Edits;
  #members: Record<string, number>;

  /**
   * self is the agent who saves. With `upTo`, the prediction is for the moment in which that agent is written, because
   * that is when the agent's conversations look for their queue.
   */
  constructor(config: Config, edits: Edits, self: string, upTo?: string) {
    this.#config = config;
    this.#edits = edits;
    this.#members = { ...memberCounts(config) };
    const agents = new Set(saveOrder(config, edits, self).map(({ key }) => key));
    for (const key of agents) {
      if (kindOf(key) !== 'agent') continue;
      const agent = edits.of(config, key) as unknown as Agent;
      this.#count(byId(config.agents).get(agent.id), -1);
      this.#count(agent, 1);
      if (agent.id === upTo) break;
    }
  }

  /** Returns the queue itself if it has members, or else the one that replaces it. */
  serving(id: string | undefined): Queue | undefined {
    let queue = this.#queue(id);
    for (let n = 0; queue && n < FALLBACKS; n += 1) {
      if (this.#members[queue.id]) return queue;
      const step = queue.overflow?.find(
        (s) => !s.after_ms && (!s.when || s.when === 'unstaffed') && this.#members[s.queue],
      );
      queue = this.#queue(step?.queue ?? queue.fallback);
    }
    return undefined;
  }

  /** Returns the queue to which an open conversation goes when its agent leaves its queue; undefined if it stays. */
  destination(agent: string, conversation: { queue: string; inbox: string; topic?: string }): Queue | undefined {
    const inbox = this.#edits.of(this.#config, keyOf('inbox', conversation.inbox)) as Partial<Inbox> | undefined;
    const topic = inbox?.topics?.find(({ name }) => name === conversation.topic);
    const home = this.serving(conversation.queue) ?? this.serving(topic?.queue ?? inbox?.queue);
    const owner = this.#edits.of(this.#config, keyOf('agent', agent)) as unknown as Agent;
    return home && rankOf(owner, home.id) === undefined ? home : undefined;
  }

  #queue(id: string | undefined): Queue | undefined {
    return id ? (this.#edits.of(this.#config, keyOf('queue', id)) as unknown as Queue | undefined) : undefined;
  }

  #count(agent: Agent | undefined, n: number): void {
    for (const { queue } of agent?.deactivated ? [] : (agent?.queues ?? []))
      this.#members[queue] = (this.#members[queue] ?? 0) + n;
  }
}
