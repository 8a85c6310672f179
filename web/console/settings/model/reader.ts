import { type BodyOf, Refusal, type SendCommand } from '@parley/client';
import type { Config } from './config';

/** The server's limit for the agents that a request names. */
const NAMED_MOST = 500;

/** Agents whom a page shows: all, or those with some ids and the members of some queues. */
export type Shown = 'all' | { agents?: readonly string[]; membersOf?: readonly string[] };

/** The configuration as it was read last. */
export interface Read {
  config: Config;
  /** Undefined if `config` has all agents. Otherwise the queues whose members it has. */
  membersOf?: readonly string[];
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
  #last: Read | undefined;

  constructor(call: SendCommand, self: string, large: () => Promise<boolean> = async () => false) {
    this.#call = call;
    this.#large = large;
    this.#agents = new Set([self]);
  }

  /** Adds agents to all later reads, and returns whether one is needed to get them. */
  want(shown: Shown): boolean {
    const wanted = () => (this.#all ? Infinity : this.#agents.size + this.#queues.size);
    const before = wanted();
    if (shown !== 'all') {
      for (const id of shown.agents ?? []) this.#agents.add(id);
      for (const id of shown.membersOf ?? []) this.#queues.add(id);
    }
    this.#all ||= shown === 'all' || this.#agents.size > NAMED_MOST;
    return wanted() > before && (!this.#last || this.#last.membersOf !== undefined);
  }

  /** Errors: Refusal. */
  async read(): Promise<Read> {
    if (!(await this.#large())) return (this.#last = { config: await this.#call('config', {}) });
    const before = this.#last;
    const some = !this.#all && (!before || before.membersOf !== undefined);
    const body: BodyOf<'config'> = {
      ...(some && { only: { agents: [...this.#agents], members_of: [...this.#queues] } }),
      ...(before && (some || !before.membersOf) && { since_version: before.config.version }),
    };
    const answer = await this.#call('config', body).catch((error: unknown) => {
      if (error instanceof Refusal && error.code === 'unknown_field') return this.#call('config', {}); // an older node
      throw error;
    });
    const membersOf = answer.member_counts && body.only?.members_of;
    const config = { ...answer };
    if (before && answer.since_version) {
      config.queues = merged(before.config.queues, answer.queues);
      config.inboxes = merged(before.config.inboxes, answer.inboxes);
      config.teams = merged(before.config.teams ?? [], answer.teams ?? []);
      if (!membersOf) config.agents = merged(before.config.agents, answer.agents);
    }
    // Another read may have ended meanwhile, and may have more agents.
    if (this.#last !== before) return this.read();
    return (this.#last = { config, membersOf });
  }
}

/** Returns a list with changed and new objects, sorted by name as the server does it. */
function merged<T extends { id: string; name: string }>(list: T[], changed: readonly T[]): T[] {
  if (changed.length === 0) return list;
  const all = new Map([...list, ...changed].map((o) => [o.id, o]));
  return [...all.values()].sort((a, b) => ((a.name === b.name ? a.id < b.id : a.name < b.name) ? -1 : 1));
}
