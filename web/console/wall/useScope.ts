import type { Presence, Row } from '@parley/client';
import { useEffect, useMemo, useState } from 'react';
import { useSearchParams } from 'react-router';
import { useLive, useLiveState } from '../session/context';
import type { WallQuery } from '../session/me';
import { t } from './locales';

/** The part of the centre that a wallboard shows: a team and the queues of its members, or some queues and their members. */
export interface Scope {
  name: string;
  /** The id of the team, if it exists. */
  team?: string;
  queues: ReadonlySet<string>;
  /** The members of the team; undefined until they are known. */
  agents?: ReadonlySet<string>;
  /** What the server is asked for; null: the team or the queues are not known. */
  query: Pick<WallQuery, 'team' | 'queues'> | null;
}

/** Returns the team on which the wall opens: the first one of a supervisor who does not see every queue. */
export function useDefaultTeam(): string | undefined {
  const self = useLive().session.agent.id;
  return useLiveState(({ properties }) =>
    properties?.seeAll.includes(self) ? undefined : properties?.teams.find((team) => team.supervised)?.id,
  );
}

/**
 * Returns the scope in the address; undefined: the wall shows all queues. `team` is the id of a team, or empty for all
 * queues in place of the default team. Bookmarks of earlier releases have `queues`, and in `team` a name for them.
 */
export function useScope(search: URLSearchParams): Scope | undefined {
  const ids = search.get('queues');
  const own = useDefaultTeam();
  const asked = search.get('team') ?? (ids ? undefined : own);
  const teams = useLiveState((s) => s.properties?.teams);
  const sent = useLiveState((s) => (s.wallTeam?.id === asked ? s.wallTeam : undefined));
  const { directory } = useLive();
  const [answered, setAnswered] = useState(false);
  useEffect(() => void directory.loaded().then(() => setAnswered(true)), [directory]);
  const defaultKnown = answered || teams !== undefined;
  return useMemo(() => {
    if (ids) {
      const queues = ids.split(',').filter((id) => /^que_[\da-f]{32}$/.test(id));
      return {
        name: asked || t('chosenQueues'),
        queues: new Set(queues),
        query: queues.length > 0 ? { queues } : null,
      };
    }
    if (!asked) return defaultKnown ? undefined : { name: '…', queues: new Set<string>(), query: null };
    const team = sent ?? teams?.find(({ id }) => id === asked);
    const query = team ? { team: asked } : null;
    const queues = new Set(sent?.queues);
    if (!team || sent?.archived) return { name: teams ? t('teamGone') : '…', queues, query };
    return { name: team.name, team: asked, queues, agents: sent && new Set(sent.members), query };
  }, [asked, ids, teams, sent, defaultKnown]);
}

export const showsQueue = (scope: Scope | undefined, queue: string): boolean => !scope || scope.queues.has(queue);

/** The wall of a team shows the conversations of its members, and those that wait in its queues. */
export function showsConversation(scope: Scope | undefined, { owner, queue }: Pick<Row, 'owner' | 'queue'>): boolean {
  if (!scope) return true;
  return scope.team && owner ? scope.agents?.has(owner.id) === true : scope.queues.has(queue.id);
}

/** Returns the address of this wall, with its scope and options, showing only the agents with one presence. */
export function presenceLink(search: URLSearchParams, presence: Presence): string {
  const next = new URLSearchParams(search);
  next.delete('view');
  next.set('state', presence);
  return `/wall?${next}`;
}

export const useAcceptingLink = (): string => presenceLink(useSearchParams()[0], 'accepting');
