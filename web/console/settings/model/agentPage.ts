import { fold } from '../../format/text';
import { type Agent, byId, type Config } from './config';
import type { Edits } from './edits';
import { agentsWith, rankOf } from './members';
import type { PageQuery } from './reader';
import { roleOf } from './roles';
import { levelOf } from './skills';

/** Rows of a page. */
export const PAGE = 50;

/**
 * Returns a page of agents with their unsaved changes. If the configuration has all agents, the page is found here, by
 * the rules of service/settings/agentpage.go. Otherwise it is the server's, and agents who match only with their unsaved
 * changes are added to the first page.
 */
export function agentPage(
  config: Config,
  edits: Edits,
  query: PageQuery,
): { shown: Agent[]; number: number; total: number } {
  if (config.agent_page) {
    const matches = matcher(config, query);
    const all = agentsWith(config, edits);
    const { ids, number, total } = config.agent_page;
    const onlyUnsaved = (a: Agent) => {
      const saved = byId(config.agents).get(a.id);
      return matches(a) && !(saved && matches(saved)) && !ids.includes(a.id);
    };
    const first = number === 1 ? all.filter(onlyUnsaved) : [];
    return { shown: [...first, ...ids.flatMap((id) => byId(all).get(id) ?? [])], number, total };
  }
  const found = allMatching(config, edits, query);
  const number = Math.max(1, Math.min(query.number ?? 1, Math.ceil(found.length / PAGE)));
  return { shown: found.slice((number - 1) * PAGE, number * PAGE), number, total: found.length };
}

/** Returns the agents on all pages. The configuration must have all agents. */
export function allMatching(config: Config, edits: Edits, query: PageQuery): Agent[] {
  const matches = matcher(config, query);
  // A row stays while its name, or what the filter asks for, is being changed.
  return agentsWith(config, edits).filter((a) => matches(a) || matches(byId(config.agents).get(a.id) ?? a));
}

function matcher(config: Config, query: PageQuery): (agent: Agent) => boolean {
  const { text = '', details, among, deactivated, role, queue, team, skill } = query;
  const wanted = fold(text.trim());
  const ids = among && new Set(among);
  const members = new Set(config.teams?.find(({ id }) => id === team)?.members);
  const searched = (a: Agent) =>
    details ? [a.name, a.alias, a.login, a.email, ...(a.skills ?? []).map((s) => s.name)].join(' ') : a.name;
  return (a) =>
    (deactivated || !a.deactivated) &&
    (ids?.has(a.id) ?? true) &&
    (!role || roleOf(a) === role) &&
    (!queue || rankOf(a, queue) !== undefined) &&
    (!team || members.has(a.id)) &&
    (!skill || levelOf(a, skill) !== undefined) &&
    (wanted === '' || fold(searched(a)).includes(wanted));
}
