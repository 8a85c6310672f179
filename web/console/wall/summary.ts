import { agentsFor } from '../conversation/mentions';
import { type AgentView, effectivePresence, type WallQuery, type WallSummary } from '../session/me';
import { byNeed, inHand } from './alerts';

/** The size of the server's pages. */
export const AGENTS_OF_PAGE = 60;

/** Computes a summary from all agents of a scope. A node of release 0.2 sends these and no summary. */
export function summarize(agents: readonly AgentView[], query: WallQuery): WallSummary {
  const { presence, text = '', offset = 0 } = query;
  const sorted = byNeed(agents);
  const ids = sorted.map((a) => a.id);
  const matches = agentsFor(sorted, text).filter((a) => !presence || effectivePresence(a) === presence);
  const accepting = agents.filter((a) => effectivePresence(a) === 'accepting');
  const counts: WallSummary['counts'] = {};
  for (const p of agents.map(effectivePresence)) counts[p] = (counts[p] ?? 0) + 1;
  return {
    query,
    counts,
    slots: accepting.reduce((n, a) => n + a.limit, 0),
    free: accepting.reduce((n, a) => n + Math.max(0, a.limit - a.workload), 0),
    in_hand: agents.reduce((n, a) => n + inHand(a), 0),
    matches: matches.length,
    page: matches.slice(offset, offset + AGENTS_OF_PAGE).map((a) => a.id),
    alerts: ids, // `hints` selects among them
    export: ids,
  };
}
