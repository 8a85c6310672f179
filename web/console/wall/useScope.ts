import type { Row } from '@parley/client';
import { useEffect, useMemo } from 'react';
import { useSearchParams } from 'react-router';
import type { Team } from '../session/centre';
import { useLive, useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { t } from './locales';

/** How often the members of teams and queues are read. A wallboard stays open for days. */
const EVERY_MS = 5 * 60_000;

/** The part of the centre that a wallboard shows: a team and the queues of its members, or some queues and their members. */
export interface Scope {
  name: string;
  /** The id of the team, if it exists. */
  team?: string;
  queues: ReadonlySet<string>;
  /** undefined until they are known. */
  agents: ReadonlySet<string> | undefined;
}

/**
 * Returns the scope in the address; undefined: the wall shows all queues. `team` is the id of a team. Bookmarks of
 * earlier releases have `queues`, and in `team` a name for them.
 */
export function useScope(search: URLSearchParams): Scope | undefined {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const properties = useLiveState((s) => s.properties);
  const [asked, ids] = [search.get('team') ?? '', search.get('queues')];
  const team = ids ? undefined : properties?.teams.find(({ id }) => id === asked);
  const among = ids ? { queues: ids.split(',') } : team && { team: team.id };
  const { loaded } = useAgents(among ? { ...among, limit: 200, all: true } : null);
  useEffect(() => {
    if (!online) return;
    const read = () => void live.refresh().catch(() => {});
    read();
    const timer = setInterval(read, EVERY_MS);
    return () => clearInterval(timer);
  }, [live, online]);
  useChangedMembers(loaded ? team : undefined);
  return useMemo(() => {
    if (!ids && !asked) return undefined;
    const members = properties?.members ?? {};
    const known = (agents: readonly string[]) => (properties && loaded ? new Set(agents) : undefined);
    if (ids) {
      const queues = ids.split(',');
      const agents = known(queues.flatMap((q) => members[q] ?? []));
      return { name: asked || t('chosenQueues'), queues: new Set(queues), agents };
    }
    const agents = known(team?.members ?? []);
    const queues = Object.keys(members).filter((q) => members[q]!.some((a) => agents?.has(a)));
    return { name: team?.name ?? (properties ? t('teamGone') : '…'), team: team?.id, queues: new Set(queues), agents };
  }, [asked, ids, team, properties, loaded]);
}

/** Reads a team again as soon as the server sends the states of other agents than its known members. */
function useChangedMembers(team: Team | undefined): void {
  const live = useLive();
  const agents = useLiveState((s) => team && s.agents);
  const difference = useMemo(() => {
    if (!team || !agents) return '';
    const members = new Set(team.members);
    const joined = [...agents.keys()].filter((id) => !members.has(id));
    return [...joined, ...team.members.filter((id) => !agents.has(id))].join();
  }, [team, agents]);
  useEffect(() => {
    if (difference) live.refresh(0).catch(() => {});
  }, [live, difference]);
}

/** The wall of a team shows the conversations of its members, and those that wait in its queues. */
export function showsConversation(scope: Scope | undefined, { owner, queue }: Pick<Row, 'owner' | 'queue'>): boolean {
  if (!scope) return true;
  return scope.team && owner ? scope.agents?.has(owner.id) === true : scope.queues.has(queue.id);
}

/** Returns the address of this wall, with its scope and options, showing only the agents who accept conversations. */
export function useAcceptingLink(): string {
  const next = new URLSearchParams(useSearchParams()[0]);
  next.delete('view');
  next.set('state', 'accepting');
  return `/wall?${next}`;
}
