import { type Config, keyOf, kindOf, type Team } from './config';
import type { Edits } from './edits';

/** Returns the teams with the unsaved changes applied; new teams come first. */
export function teamsWith(config: Config, edits: Edits): Team[] {
  const fresh = [...edits.fresh.keys()].filter((key) => kindOf(key) === 'team');
  return [...fresh, ...(config.teams ?? []).map(({ id }) => keyOf('team', id))].map(
    (key) => edits.of(config, key) as Team,
  );
}

/** The two lists of agents that a team has. */
export type TeamList = 'members' | 'supervisors';

/** Returns by agent the teams that list the agent and are not archived. */
export function teamsByAgent(teams: readonly Team[] = [], list: TeamList = 'members'): Map<string, Team[]> {
  const of = new Map<string, Team[]>();
  for (const team of teams)
    for (const id of team.archived ? [] : (team[list] ?? [])) of.set(id, [...(of.get(id) ?? []), team]);
  return of;
}

/** Returns a list of ids with some added and the others of `among` removed. Those who stay keep their order. */
export function withIds(ids: readonly string[] = [], among: ReadonlySet<string>, added: readonly string[]): string[] {
  const wanted = new Set(added);
  return [...new Set([...ids.filter((id) => !among.has(id) || wanted.has(id)), ...added])];
}
