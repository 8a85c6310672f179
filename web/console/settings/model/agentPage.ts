import { fold } from '../../format/text';
import { type Agent, byId, type Config } from './config';
import type { Edits } from './edits';
import { agentsWith } from './members';
import type { PageQuery } from './reader';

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
  const matches = matcher(query);
  const all = agentsWith(config, edits);
  if (config.agent_page) {
    const { ids, number, total } = config.agent_page;
    const onlyUnsaved = (a: Agent) => {
      const saved = byId(config.agents).get(a.id);
      return matches(a) && !(saved && matches(saved)) && !ids.includes(a.id);
    };
    const first = all.filter((a) => (number === 1 || a.id === query.include) && onlyUnsaved(a));
    return { shown: [...first, ...ids.flatMap((id) => byId(all).get(id) ?? [])], number, total };
  }
  // A row stays while its name is being changed.
  const found = all.filter((a) => matches(a) || matches(byId(config.agents).get(a.id) ?? a));
  const wanted = query.number ?? Math.floor(found.findIndex((a) => a.id === query.include) / PAGE) + 1;
  const number = Math.max(1, Math.min(wanted, Math.ceil(found.length / PAGE)));
  return { shown: found.slice((number - 1) * PAGE, number * PAGE), number, total: found.length };
}

function matcher({ text = '', details, among, deactivated, include }: PageQuery): (agent: Agent) => boolean {
  const wanted = fold(text.trim());
  const ids = among && new Set(among);
  const searched = (a: Agent) =>
    details ? [a.name, a.login, ...(a.skills ?? []).map((s) => s.name)].join(' ') : a.name;
  return (a) =>
    a.id === include ||
    ((deactivated || !a.deactivated) &&
      (ids?.has(a.id) ?? true) &&
      (wanted === '' || fold(searched(a)).includes(wanted)));
}
