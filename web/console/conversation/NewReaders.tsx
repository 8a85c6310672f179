import type { Named, Row } from '@parley/client';
import { t } from '../i18n';
import { useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { useTeams } from '../session/useTeams';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { mentioned } from './mentions';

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

/** NewReaders for the agents whom a note mentions, also through their teams. */
export function MentionedReaders({ row, note }: { row: Row; note: string }) {
  const { agents } = useAgents(note.includes('@') ? { mentioned_in: note.slice(note.indexOf('@')) } : null);
  const teams = mentioned(note, useTeams());
  const ids = new Set([...mentioned(note, agents).map((a) => a.id), ...teams.flatMap((team) => team.members)]);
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
