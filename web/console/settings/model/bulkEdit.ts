import type { Agent } from './config';
import { FIRST, rankOf } from './members';

/** Returns the value that all agents have in common; undefined if they differ. */
export function common(agents: readonly Agent[], of: (agent: Agent) => string): string | undefined {
  const all = new Set(agents.map(of));
  return all.size === 1 ? [...all][0] : undefined;
}

/** How many of several agents are in a queue. */
export type Share = 'all' | 'some' | 'none';

export function shareOf(agents: readonly Agent[], queue: string): Share {
  const n = agents.filter((a) => rankOf(a, queue) !== undefined).length;
  return n === 0 ? 'none' : n === agents.length ? 'all' : 'some';
}

/**
 * Returns the next state after a press on a queue: all agents, none, and then some again if only some were in it at
 * first.
 */
export function pressed(now: Share, was: Share): Share {
  if (now === 'all') return 'none';
  return now === 'none' && was === 'some' ? 'some' : 'all';
}

/**
 * Returns the rank of an agent after the press; null removes the agent from the queue. Agents who had a rank at first
 * get it back.
 */
export function rankBy(share: Share, queue: string, now: Agent, was: Agent | undefined): number | null {
  if (share === 'none') return null;
  const before = was && rankOf(was, queue);
  return share === 'some' ? (before ?? null) : (rankOf(now, queue) ?? before ?? FIRST);
}
