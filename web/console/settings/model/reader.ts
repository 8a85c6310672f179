import { type BodyOf, Refusal, type SendCommand } from '@parley/client';
import { byId, type Config, withSortedLists } from './config';

/** The server's limit for the agents that a request names. */
const NAMED_MOST = 500;

export type PageQuery = NonNullable<NonNullable<BodyOf<'config'>['only']>['page']>;

/**
 * Agents whom a page shows: all, or those with some ids, the members of some queues and a page of a table. That page
 * replaces the previous one; null is none.
 */
export type Shown = 'all' | { agents?: readonly string[]; membersOf?: readonly string[]; page?: PageQuery | null };

/** The configuration as it was read last. */
export interface Read {
  config: Config;
  /** Undefined if `config` has all agents. Otherwise the queues whose members it has. */
  membersOf?: readonly string[];
  /** The query that `config.agent_page` answers. */
  page?: PageQuery;
}

/**
 * Reads the configuration. Of a large centre it reads only the agents that pages have shown, and after the first time
 * only the objects that have changed.
 */
export class ConfigReader {
  readonly #call: SendCommand;
  readonly #large: () => Promise<boolean>;
  #all = false;
  #agents: Set<string>;
  #queues = new Set<string>();
  #page: PageQuery | undefined;
  #last: Read | undefined;
  #running: Promise<unknown> = Promise.resolve();
  /** The read that waits for the running one. */
  #next: Promise<Read> | undefined;

  constructor(call: SendCommand, self: string, large: () => Promise<boolean> = async () => false) {
    this.#call = call;
    this.#large = large;
    this.#agents = new Set([self]);
  }

  /** Adds agents to all later reads, and returns whether one is needed to get them. */
  want(shown: Shown): boolean {
    const loaded = byId(this.#last?.config.agents ?? []);
    let needed = false;
    if (shown !== 'all') {
      const { agents = [], membersOf = [], page } = shown;
      needed =
        !!page ||
        agents.some((id) => !this.#agents.has(id) && !loaded.has(id)) ||
        membersOf.some((id) => !this.#last?.membersOf?.includes(id));
      for (const id of agents) this.#agents.add(id);
      for (const id of membersOf) this.#queues.add(id);
      if (page !== undefined) this.#page = page ?? undefined;
    }
    this.#all ||= shown === 'all' || this.#agents.size > NAMED_MOST;
    return (needed || this.#all) && (!this.#last || this.#last.membersOf !== undefined);
  }

  /** Errors: Refusal. */
  async read(): Promise<Read> {
    if (!(await this.#large())) {
      const config = await this.#call('config', {});
      return (this.#last = { config: withSortedLists(config) });
    }
    // Each read builds on the one before it.
    this.#next ??= this.#running.then(() => {
      this.#next = undefined;
      return this.#readChanges();
    });
    this.#running = this.#next.catch(() => {});
    return this.#next;
  }

  async #readChanges(): Promise<Read> {
    const before = this.#last;
    const some = !this.#all && (!before || before.membersOf !== undefined);
    const body: BodyOf<'config'> = {
      ...(some && { only: { agents: [...this.#agents], members_of: [...this.#queues], page: this.#page } }),
      ...(before && (some || !before.membersOf) && { since_version: before.config.version }),
    };
    let { only } = body;
    const answer = await this.#call('config', body).catch((error: unknown) => {
      if (!(error instanceof Refusal) || error.code !== 'unknown_field') throw error;
      only = undefined; // an older node
      return this.#call('config', {});
    });
    const membersOf = only?.members_of;
    const config = { ...answer };
    if (before && answer.since_version) {
      config.queues = merged(before.config.queues, answer.queues);
      config.inboxes = merged(before.config.inboxes, answer.inboxes);
      config.teams = merged(before.config.teams ?? [], answer.teams ?? []);
      if (!membersOf) config.agents = merged(before.config.agents, answer.agents);
    }
    // An agent of the previous page may have been edited or selected meanwhile, and must not get lost.
    const lost = (id: string) => before && byId(before.config.agents).has(id) && !byId(config.agents).has(id);
    if (only && [...this.#agents].slice(only.agents!.length).some(lost)) return this.#readChanges();
    return (this.#last = { config: withSortedLists(config), membersOf, page: only?.page });
  }
}

/** Returns a list with changed and new objects. */
function merged<T extends { id: string }>(list: T[], changed: readonly T[]): T[] {
  if (changed.length === 0) return list;
  const all = new Map([...list, ...changed].map((o) => [o.id, o]));
  return [...all.values()];
}
