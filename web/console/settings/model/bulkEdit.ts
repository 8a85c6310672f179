import type { Agent } from './config';

/** Returns the value that all agents have in common; undefined if they differ. */
export function common(agents: readonly Agent[], of: (agent: Agent) => string): string | undefined {
  const all = new Set(agents.map(of));
  return all.size === 1 ? [...all][0] : undefined;
}

/** How many of several agents are in a queue or a team, or have a skill. */
export type Share = 'all' | 'some' | 'none';

export const shareOf = (n: number, of: number): Share => (n === 0 ? 'none' : n === of ? 'all' : 'some');

/**
 * Returns the next state after a press on a check box: all agents, none, and then some again if only some were in it at
 * first.
 */
export function pressed(now: Share, was: Share): Share {
  if (now === 'all') return 'none';
  return now === 'none' && was === 'some' ? 'some' : 'all';
}

/**
 * Returns the rank or level of an agent after the press; null is none. Agents who had one at first get it back, and the
 * others get `usual`.
 */
export function valueAfter(share: Share, before: number | undefined, usual: number): number | null {
  return share === 'none' ? null : (before ?? (share === 'all' ? usual : null));
}

const administers = (a: Agent) => a.role === 'administrator' && !a.custom_role && !a.deactivated;

/**
 * Returns who is left out when several agents are deactivated or get a role other than administrator: the person who
 * makes the change, or else the last administrator. `all` has every agent with the unsaved changes; it is undefined in
 * a large centre whose agents are not all loaded, where the server names the last administrator.
 */
export function spared(
  chosen: readonly Agent[],
  all: readonly Agent[] | undefined,
  self: string,
): { agent: Agent; last: boolean }[] {
  const ids = new Set(chosen.map((a) => a.id));
  const own = chosen.find((a) => a.id === self);
  const none = all !== undefined && !all.some((a) => administers(a) && !ids.has(a.id));
  const last = none ? (own && administers(own) ? own : chosen.find(administers)) : undefined;
  return [...new Set([last, own])].flatMap((agent) => (agent ? [{ agent, last: agent === last }] : []));
}
