import type { BodyOf, Connection, Named } from '@parley/client';
import { sortedByName } from '../format/names';
import { type Colleague, type ConsoleConfig, namesOf } from './centre';
import { RefCounts } from './refCounts';
import type { Store } from './store';
import type { Subscriptions } from './subscriptions';

export type AgentQuery = Omit<BodyOf<'agents'>, 'after'>;

/** How many answers are kept that no page uses any more. */
const UNUSED_MOST = 10;
/** They are dropped at this age, because their agents may have been renamed or deactivated. */
const UNUSED_MS = 60_000;
/** The key of the agents that came with the configuration. */
const CONFIG = '';

/**
 * Keeps the names of the centre in the store. The configuration has all agents of a small centre. Of a large one, the
 * store has the agent's colleagues and those that pages have asked for.
 */
export class Directory {
  readonly #connection: Pick<Connection, 'call'>;
  readonly #subscriptions: Subscriptions;
  readonly #store: Store;
  readonly #loaded: Promise<unknown>;
  #parts: { shared?: ConsoleConfig; own?: ConsoleConfig } = {};
  #config: ConsoleConfig | undefined;
  /** By query, the newest last. */
  #answers = new Map<string, { agents: readonly Colleague[]; at: number }>();
  #used = new RefCounts<string>();

  constructor(connection: Pick<Connection, 'call'>, subscriptions: Subscriptions, store: Store) {
    this.#connection = connection;
    this.#subscriptions = subscriptions;
    this.#store = store;
    this.#loaded = Promise.all([this.#subscribe('shared'), this.#subscribe('own')]);
  }

  /** Waits until the store has the configuration, or the server has refused it. */
  async loaded(): Promise<void> {
    await this.#loaded;
  }

  /**
   * Keeps the agents that match in the store until the returned function is called. With each answer, listener is told
   * whether there may be more.
   */
  watch(query: AgentQuery, listener: (more: boolean) => void): () => void {
    const key = JSON.stringify(query);
    const release = this.#used.look(key);
    const { close } = this.#subscriptions.subscribe('agents', query, ({ value }) => {
      if (value) this.#add(key, value.agents);
      listener(!value || value.more === true);
    });
    return () => (close(), release());
  }

  /** Returns agents and teams among which are all that a text mentions by name. Errors: Refusal. */
  async mentionable(text: string): Promise<readonly Named[]> {
    if (!text.includes('@')) return [];
    if (!this.#store.state.centre?.agents.length) await this.#loaded;
    if (this.#config?.more_agents) {
      const query = { mentioned_in: text };
      this.#add(JSON.stringify(query), (await this.#connection.call('agents', query)).agents);
    }
    return [...(this.#store.state.centre?.agents ?? []), ...(this.#config?.teams ?? [])];
  }

  /** The promise is resolved by the first answer. */
  #subscribe(part: 'shared' | 'own'): Promise<void> {
    return new Promise((resolve) => {
      this.#subscriptions.subscribe('short_config', { part }, ({ value, error }) => {
        if (error?.do !== 'retry') resolve();
        if (value) this.#parts[part] = value.config;
        const { shared, own } = this.#parts;
        if (!shared || !own) return;
        this.#config = { ...shared, supervised_teams: own.supervised_teams };
        this.#add(CONFIG, (shared.more_agents ? own : shared).agents ?? []);
      });
    });
  }

  #add(key: string, agents: readonly Colleague[]): void {
    this.#answers.delete(key);
    this.#answers.set(key, { agents, at: performance.now() });
    this.#publish();
  }

  #publish(): void {
    const unused = [...this.#answers.keys()].filter((k) => k !== CONFIG && !this.#used.has(k));
    for (const key of unused)
      if (performance.now() - this.#answers.get(key)!.at >= UNUSED_MS) this.#answers.delete(key);
    for (const old of unused.slice(0, -UNUSED_MOST)) this.#answers.delete(old);
    if (!this.#config) return;
    const known = new Map([...this.#answers.values()].flatMap((answer) => answer.agents).map((a) => [a.id, a]));
    const names = namesOf(this.#config, sortedByName([...known.values()]));
    const { centre, former, properties } = this.#store.state;
    if (JSON.stringify(names) !== JSON.stringify({ centre, former, properties })) this.#store.set(names);
  }
}
