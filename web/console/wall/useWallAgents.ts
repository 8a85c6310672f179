import type { Presence } from '@parley/client';
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import type { AgentView, WallQuery, WallSummary } from '../session/me';
import type { State } from '../session/store';
import { usePaged } from '../ui/Pager';
import { t } from './locales';
import { AGENTS_OF_PAGE, summarize } from './summary';
import type { Scope } from './useScope';

const scopeKey = ({ team, queues }: WallQuery) => team ?? queues?.join();

/** Returns the states of those of the agents that are known. */
export function statesOf(ids: readonly string[] | null | undefined, known: State['agents']): AgentView[] {
  return ids?.flatMap((id) => known?.get(id) ?? []) ?? [];
}

/** Watches further agents, beside those of the wall's page and alerts. */
export function useAlsoWatched(agents: readonly string[]): void {
  const live = useLive();
  const ids = [...new Set(agents)].sort().join();
  useEffect(() => (ids ? live.watch('agents', { agents: ids.split(',') }) : undefined), [live, ids]);
}

/**
 * Watches the agents of a scope, a page at a time. The summary is null until one of this scope has arrived. After
 * another page or filter was chosen, the previous summary stays until the next one arrives.
 */
export function useWallAgents(
  scope: Scope | undefined,
  { presence, text, saving }: { presence?: Presence; text?: string; saving: boolean },
): { summary: WallSummary | null; pager: ReactNode } {
  const live = useLive();
  const among = scope ? scope.query : {};
  const [matches, setMatches] = useState(0);
  const offsets = useMemo(() => Array.from({ length: matches }, (_, i) => i), [matches]);
  const reset = JSON.stringify([among, presence, text]);
  const { shown, pager } = usePaged(offsets, AGENTS_OF_PAGE, t('agents'), { reset });
  const key = JSON.stringify(among && { ...among, presence, text, offset: shown[0] ?? 0, export: saving });
  const query = useMemo(() => JSON.parse(key) as WallQuery | null, [key]);
  useEffect(() => (query ? live.watch('agents', { wall: query }) : undefined), [live, query]);
  const summary = useSummary(scope, query);
  if (summary && summary.matches !== matches) setMatches(summary.matches);
  return { summary, pager };
}

function useSummary(scope: Scope | undefined, query: WallQuery | null): WallSummary | null {
  const sent = useLiveState((s) => s.wall);
  const all = useLiveState((s) => (s.allAgents ? s.agents : null));
  const properties = useLiveState((s) => s.properties);
  return useMemo(() => {
    if (!query) return properties && summarize([], {});
    if (!all) return sent && scopeKey(sent.query) === scopeKey(query) ? sent : null;
    if (!scope) return summarize([...all.values()], query);
    if (!query.queues || properties?.partial !== false) return null;
    const members = new Set(query.queues.flatMap((q) => properties.members[q] ?? []));
    return summarize(statesOf([...members], all), query);
  }, [scope, query, sent, all, properties]);
}
