import type { State } from './store';

/**
 * Returns the time between two requests that every console repeats, in ms: at least `least`, and so long that all
 * agents of the centre together send at most `perSecond` of them.
 */
export function pollInterval({ centre }: Pick<State, 'centre'>, least: number, perSecond: number): number {
  return Math.max(least, ((centre?.agent_count ?? centre?.agents.length ?? 0) * 1_000) / perSecond);
}
