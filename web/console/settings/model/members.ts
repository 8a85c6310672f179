import { compareNames } from '../../format/names';
import { type Agent, byId, type Config, idOf, type Key, keyOf, kindOf, type Member, type Queue } from './config';
import type { Edits } from './edits';

/** The range of ranks; agents with a smaller rank get offers first. */
export const FIRST = 1;
export const LAST = 100;

export function rankOf(agent: Pick<Agent, 'queues'>, queue: string): number | undefined {
  const member = agent.queues?.find((m) => m.queue === queue);
  return member && (member.rank || FIRST);
}

/** Reports whether an agent serves a queue; a deactivated one does not. */
const serves = (queue: string) => (a: Agent) => !a.deactivated && rankOf(a, queue) !== undefined;

/** Returns the members of a queue in the order in which they get offers: by rank, then by name. */
export function membersOf(agents: readonly Agent[], queue: string): Agent[] {
  return agents
    .filter(serves(queue))
    .sort((a, b) => rankOf(a, queue)! - rankOf(b, queue)! || compareNames(a.name, b.name));
}

/** Returns the number of saved members by queue, including those that are not loaded. */
export function memberCounts(config: Config): Record<string, number> {
  if (config.member_counts) return config.member_counts;
  const counts: Record<string, number> = {};
  for (const a of config.agents)
    for (const { queue } of a.deactivated ? [] : (a.queues ?? [])) counts[queue] = (counts[queue] ?? 0) + 1;
  return counts;
}

/** Returns the numbers of members after an agent was saved. */
export function countsWith(config: Config, agent: Agent): Record<string, number> {
  const counts = { ...memberCounts(config) };
  const add = (a: Agent | undefined, n: number) => {
    for (const { queue } of a?.deactivated ? [] : (a?.queues ?? [])) counts[queue] = (counts[queue] ?? 0) + n;
  };
  add(byId(config.agents).get(agent.id), -1);
  add(agent, 1);
  return counts;
}

/** Returns the queues that a person may change, as engine/centre/access.go decides it. */
export function managed(
  { agents, queues, roles }: Pick<Config, 'agents' | 'queues' | 'roles'>,
  person: string,
): Queue[] {
  const self = agents.find((a) => a.id === person);
  const custom = roles?.find((role) => role.id === self?.custom_role);
  const all = custom ? custom.scope === 'all' : self?.role === 'administrator' || self?.access !== 'own_queues';
  return queues.filter((q) => all || rankOf(self!, q.id) !== undefined);
}

/** Returns the queues in which an agent's place differs, with the new rank; null = the agent leaves the queue. */
export function moves(
  was: Pick<Agent, 'queues'>,
  now: Pick<Agent, 'queues'>,
): { queue: string; rank: number | null }[] {
  const all = new Set([...(was.queues ?? []), ...(now.queues ?? [])].map((m) => m.queue));
  return [...all]
    .filter((queue) => rankOf(was, queue) !== rankOf(now, queue))
    .map((queue) => ({ queue, rank: rankOf(now, queue) ?? null }));
}

/** Returns an agent's queues with a different rank in one of them; null removes the agent from that queue. */
export function withRank(queues: readonly Member[] | undefined, queue: string, rank: number | null): Member[] {
  const all = queues ?? [];
  if (rank === null) return all.filter((m) => m.queue !== queue);
  const kept = Number.isFinite(rank) ? Math.min(LAST, Math.max(FIRST, Math.round(rank))) : FIRST;
  return all.some((m) => m.queue === queue)
    ? all.map((m) => (m.queue === queue ? { ...m, rank: kept } : m))
    : [...all, { queue, rank: kept }];
}

/** Returns all agents with the unsaved changes applied; new agents come first. */
export function agentsWith(config: Config, edits: Edits): Agent[] {
  const now = (key: Key) => edits.of(config, key) as unknown as Agent;
  const keys = edits.keys.filter((key) => kindOf(key) === 'agent');
  const changed = new Map(keys.map((key) => [idOf(key), now(key)]));
  const fresh = keys.filter((key) => edits.fresh.has(key)).map(now);
  return [...fresh, ...config.agents.map((a) => changed.get(a.id) ?? a)];
}

/** Returns the agents that have unsaved changes, as they are saved. */
function edited(config: Config, edits: Edits): Agent[] {
  return edits.keys.flatMap((key) => (kindOf(key) === 'agent' && byId(config.agents).get(idOf(key))) || []);
}

/** A queue that loses its last member, and the queues that can serve its customers. */
export interface Emptied {
  queue: Queue;
  others: Queue[];
}

/** Returns the queues that have members as saved, but none after the changes. */
export function emptied(config: Config, edits: Edits): Emptied[] {
  const now = agentsWith(config, edits);
  const left = new Set(
    edited(config, edits).flatMap((a) => (a.deactivated ? [] : (a.queues ?? []).map((m) => m.queue))),
  );
  const served = ({ id }: Queue) =>
    now.some(serves(id)) || (config.member_counts?.[id] ?? 0) > config.agents.filter(serves(id)).length;
  return config.queues
    .filter((q) => left.has(q.id) && !served(q))
    .map((q) => {
      const queue = edits.of(config, keyOf('queue', q.id)) as unknown as Queue;
      return {
        queue,
        others: config.queues.filter((o) => o.id !== q.id && (served(o) || o.id === queue.fallback)),
      };
    });
}

/** An agent who will stop serving a queue. */
export interface Leaver {
  agent: Agent;
  queue: Queue;
}

/**
 * Returns the agents who serve a queue as saved, but not after the changes. Deactivated accounts are not included,
 * because that change explains its own effect.
 */
export function leavers(config: Config, edits: Edits): Leaver[] {
  return edited(config, edits).flatMap((agent) => {
    const now = edits.of(config, keyOf('agent', agent.id)) as unknown as Agent;
    if (agent.deactivated || now.deactivated) return [];
    const left = (agent.queues ?? []).filter((m) => rankOf(now, m.queue) === undefined);
    return left.flatMap((m) => byId(config.queues).get(m.queue) ?? []).map((queue) => ({ agent, queue }));
  });
}
