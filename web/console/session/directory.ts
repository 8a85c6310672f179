import type { BodyOf, Connection, Named } from '@parley/client';
import { type Colleague, type ConsoleConfig, namesOf, withChanges } from './centre';
import { RefCounts } from './refCounts';
import type { Store } from './store';

export type AgentQuery = Omit<BodyOf<'agents'>, 'after'> & {
  /** Loads every page. */
  all?: boolean;
};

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
  readonly #store: Store;
  #config: ConsoleConfig | undefined;
  #etag = '';
  /** By query, the newest last. */
  #answers = new Map<string, { agents: readonly Colleague[]; at: number }>();
  #used = new RefCounts<string>();
  #refreshed = -Infinity;
  #reading = Promise.resolve();

  constructor(connection: Pick<Connection, 'call'>, store: Store) {
    this.#connection = connection;
    this.#store = store;
  }

  /** Loads what has changed, unless that was done within maxAge ms. Errors: Refusal. */
  refresh(maxAge: number): Promise<void> {
    if (performance.now() - this.#refreshed >= maxAge) {
      this.#refreshed = performance.now();
      this.#reading = this.#read();
      this.#reading.catch(() => (this.#refreshed = -Infinity));
    }
    return this.#reading;
  }

  /** Keeps the answer to a query, and loads it again with each refresh, until the returned function is called. */
  keep(query: AgentQuery): () => void {
    return this.#used.look(JSON.stringify(query));
  }

  /** Adds the agents that match to the store, and returns whether there are more. Errors: Refusal. */
  async find(query: AgentQuery): Promise<boolean> {
    const { all: _, ...body } = query;
    let page = await this.#connection.call('agents', body);
    const found = page.agents;
    while (query.all && page.more) {
      page = await this.#connection.call('agents', { ...body, after: found.at(-1)!.id });
      found.push(...page.agents);
    }
    this.#add(JSON.stringify(query), found);
    return page.more === true;
  }

  /** Returns agents and teams among which are all that a text mentions by name. Errors: Refusal. */
  async mentionable(text: string): Promise<readonly Named[]> {
    if (!text.includes('@')) return [];
    if (!this.#store.state.centre?.agents.length) await this.refresh(60_000);
    if (this.#config?.more_agents) await this.find({ mentioned_in: text });
    return [...(this.#store.state.centre?.agents ?? []), ...(this.#config?.teams ?? [])];
  }

  async #read(): Promise<void> {
    const used = this.#used.keys().map((key) => this.find(JSON.parse(key) as AgentQuery));
    const before = this.#config;
    const [{ etag, config: whole, changes }] = await Promise.all([
      this.#connection.call('short_config', { etag: this.#etag }),
      ...used,
    ]);
    // The changes belong to the etag that was sent, and another answer may have arrived meanwhile.
    const config = whole ?? (before && changes && withChanges(before, changes));
    if (!config) return this.#publish();
    [this.#etag, this.#config] = [etag, config];
    this.#add(CONFIG, config.agents);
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
    const names = namesOf(
      this.#config,
      [...known.values()].sort((a, b) => a.name.localeCompare(b.name)),
    );
    const { centre, former, properties } = this.#store.state;
    if (JSON.stringify(names) !== JSON.stringify({ centre, former, properties })) this.#store.set(names);
  }
}
