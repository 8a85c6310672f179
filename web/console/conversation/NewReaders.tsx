import type { Named, Row } from '@parley/client';
import { useState } from 'react';
import { t } from '../i18n';
import { useLiveState } from '../session/context';
import { useAgents } from '../session/useAgents';
import { useTeams } from '../session/useTeams';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { firstNameMentions, mentioned, unknownMentions } from './mentions';

const HINT = { gap: 6, margin: '8px 12px 0' };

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
    <div className="meta row" role="status" style={HINT}>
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

/** Says whom the first names of a note mention, and which words that begin with an "@" mention nobody. */
export function MentionHints({ note }: { note: string }) {
  const { agents, teams, loaded } = useMentionable(note);
  const all = [...agents, ...teams];
  const now = { unknown: unknownMentions(note, all), firstNames: firstNameMentions(note, all) };
  // In a large centre each key starts a new request, during which the last result stays.
  const [shown, setShown] = useState<typeof now>({ unknown: [], firstNames: [] });
  if (loaded && JSON.stringify(now) !== JSON.stringify(shown)) setShown(now);
  return (
    <>
      {shown.firstNames.map(([word, name]) => (
        <div key={word} className="meta row" role="status" style={HINT}>
          <Icon name="eye" className="sm" />
          <span>
            {rich(t('firstNameMentions'), {
              word: <bdi>{word}</bdi>,
              name: (
                <bdi>
                  <b>{name}</b>
                </bdi>
              ),
            })}
          </span>
        </div>
      ))}
      {shown.unknown.length > 0 && (
        <div className="meta row t-warn" role="status" style={HINT}>
          <Icon name="warn" className="sm" />
          <span>{rich(t('mentionsNobody'), { names: <bdi>{shown.unknown.join(', ')}</bdi> })}</span>
        </div>
      )}
    </>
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
