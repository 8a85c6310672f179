import type { Named, Row } from '@parley/client';
import { useState } from 'react';
import { t } from '../i18n';
import { useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { useTeams } from '../session/useTeams';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { mentioned, unknownMentions } from './mentions';

interface Props {
  row: Row;
  agents: readonly Named[];
  /** They are invited or asked to take over; otherwise a note mentions them. */
  invited?: boolean;
}

/** Names those of the agents who do not see the conversation's queue, and so get access to the conversation. */
export function NewReaders({ row, agents, invited }: Props) {
  const properties = useLiveState((s) => s.properties);
  if (!properties) return null;
  const readers = [properties.seeAll, properties.members[row.queue.id] ?? []];
  const present = [row.owner, ...(row.participants ?? [])];
  const outside = agents.filter(({ id }) => !readers.some((r) => r.includes(id)) && !present.some((a) => a?.id === id));
  if (outside.length === 0) return null;
  return (
    <div className="meta row" role="status" style={{ gap: 6, margin: '8px 12px 0' }}>
      <Icon name="eye" className="sm" />
      <span>
        {rich(t(invited ? 'invitationGivesAccess' : 'mentionGivesAccess'), {
          names: <bdi>{outside.map((a) => a.name).join(', ')}</bdi>,
          queue: <bdi>{row.queue.name}</bdi>,
        })}
      </span>
    </div>
  );
}

/** Returns agents and teams among which are all that a note can mean. */
function useMentionable(note: string) {
  const found = useAgents(note.includes('@') ? { mentioned_in: note.slice(note.indexOf('@')) } : null);
  return { ...found, teams: useTeams() };
}

/** Names the words of a note that begin with an "@" and mention nobody. */
export function UnknownMentions({ note }: { note: string }) {
  const { agents, teams, loaded } = useMentionable(note);
  // In a large centre each key starts a new request, during which the last result stays.
  const [names, setNames] = useState('');
  const now = loaded ? unknownMentions(note, [...agents, ...teams]).join(', ') : names;
  if (now !== names) setNames(now);
  if (names === '') return null;
  return (
    <div className="meta row t-warn" role="status" style={{ gap: 6, margin: '8px 12px 0' }}>
      <Icon name="warn" className="sm" />
      <span>{rich(t('mentionsNobody'), { names: <bdi>{names}</bdi> })}</span>
    </div>
  );
}

/** NewReaders for the agents whom a note mentions, also through their teams. */
export function MentionedReaders({ row, note }: { row: Row; note: string }) {
  const { agents, teams: allTeams } = useMentionable(note);
  const named = mentioned<Named>(note, [...agents, ...allTeams]);
  const teams = allTeams.filter((team) => named.includes(team));
  const ids = new Set([...named.map((a) => a.id), ...teams.flatMap((team) => team.members)]);
  return (
    <>
      {teams.map(({ id }) => (
        <LoadMembers key={id} team={id} />
      ))}
      <NewReaders row={row} agents={agents.filter((a) => ids.has(a.id))} />
    </>
  );
}

/** The first page of agents has as many as a note can mention through teams. */
function LoadMembers({ team }: { team: string }) {
  useAgents({ team });
  return null;
}
