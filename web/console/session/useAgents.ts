import type { Centre, Named } from '@parley/client';
import { useEffect, useMemo, useState } from 'react';
import { useLive, useLiveState } from './context';
import type { AgentQuery } from './directory';
import type { State } from './store';

/** A query with a text is sent when nothing was typed for this long. */
const TYPING_MS = 120;
const NOBODY: Centre['agents'] = [];

/** Whether the centre has more agents than the page knows. */
export const usePartial = (): boolean => useLiveState((s) => s.properties?.partial === true);

/**
 * Returns the active agents that the page knows. Those that match the query are among them once `loaded` is set, unless
 * there are `more` than its limit. The list is filtered by `can_reply` and `supervisors`; the caller does the rest.
 */
export function useAgents(query: AgentQuery | null): { agents: Centre['agents']; loaded: boolean; more: boolean } {
  const { directory } = useLive();
  const known = useLiveState((s) => s.centre?.agents) ?? NOBODY;
  const cannotReply = useLiveState((s) => s.properties?.cannotReply);
  const { can_reply, supervisors } = query ?? {};
  const agents = useMemo(
    () => known.filter((a) => !(can_reply && cannotReply?.includes(a.id)) && !(supervisors && a.role === 'agent')),
    [known, cannotReply, can_reply, supervisors],
  );
  const key = usePartial() && query ? JSON.stringify(query) : '';
  const [answer, setAnswer] = useState({ key: '', more: false });
  useEffect(() => {
    if (key === '') return;
    const asked = JSON.parse(key) as AgentQuery;
    let close = () => {};
    const watch = () => (close = directory.watch(asked, (more) => setAnswer({ key, more })));
    const timer = setTimeout(watch, asked.text || asked.mentioned_in ? TYPING_MS : 0);
    return () => (clearTimeout(timer), close());
  }, [directory, key]);
  return { agents, loaded: key === '' || answer.key === key, more: key !== '' && answer.more };
}

/** Returns presence and workload of agents, among them the given ones; null until they have arrived. */
export function useAgentStates(of: readonly Pick<Named, 'id'>[]): State['agents'] {
  const live = useLive();
  // All agents of a small centre are watched, so that a search needs no further watch.
  const known = useLiveState((s) => (s.properties?.partial ? NOBODY : s.centre?.agents)) ?? NOBODY;
  const ids = [...new Set([...known, ...of].map((a) => a.id))].join();
  useEffect(() => (ids === '' ? undefined : live.watch('agents', { agents: ids.split(',') })), [live, ids]);
  return useLiveState((s) => s.agents);
}
