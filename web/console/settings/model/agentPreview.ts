// The cells of an import's preview: the values of a row, compared with those that the agent has now.
import { t } from '../../files/locales';
import { type AgentRow, type Centre, type Column, COLUMNS } from './agentFile';
import { type Agent, byId } from './config';
import { optionsOf } from './fields';
import { FIRST } from './members';
import { teamsByAgent } from './teams';

/** A value in a cell. The cell of a list has one for each entry. */
export interface Value {
  text: string;
  change?: 'added' | 'removed';
}

export type PreviewCells = Record<Column, Value[]>;

/** Returns a function that makes the cells of a row. The values of a new agent are not marked as added. */
export function previewIn(centre: Centre): (row: AgentRow) => PreviewCells {
  const teamsOf = { members: teamsByAgent(centre.teams), supervisors: teamsByAgent(centre.teams, 'supervisors') };
  return ({ agent, teams }) => {
    const old = byId(centre.agents).get(agent.id);
    const cell = (column: Column): Value[] => {
      if (column !== 'members' && column !== 'supervisors')
        return compare(old && texts(old, column, centre), texts(agent, column, centre));
      const listed = teams?.[column];
      const before = (teamsOf[column].get(agent.id) ?? []).map((team) => team.name);
      return listed ? compare(old && before, listed) : [];
    };
    return Object.fromEntries(COLUMNS.map((column) => [column, cell(column)])) as PreviewCells;
  };
}

export const changedColumns = (cells: PreviewCells): Column[] =>
  COLUMNS.filter((column) => cells[column].some((value) => value.change));

function compare(before: readonly string[] | undefined, after: readonly string[]): Value[] {
  if (!before) return after.map((text) => ({ text }));
  return [
    ...before.filter((text) => !after.includes(text)).map((text): Value => ({ text, change: 'removed' })),
    ...after.map((text): Value => (before.includes(text) ? { text } : { text, change: 'added' })),
  ];
}

function texts(agent: Agent, column: Exclude<Column, 'members' | 'supervisors'>, { queues, roles }: Centre): string[] {
  switch (column) {
    case 'role': {
      const custom = roles?.find(({ id }) => id === agent.custom_role);
      return [custom ? t('agentsCustomRole', { name: custom.name }) : optionsOf('agent', 'role')[agent.role]!.name];
    }
    case 'queues':
      return (agent.queues ?? []).map((m) => `${byId(queues).get(m.queue)?.name}: ${m.rank || FIRST}`);
    case 'skills':
      return (agent.skills ?? []).map((skill) => `${skill.name}: ${skill.level}`);
    case 'limit':
      return (agent.limit ?? -1) < 0 ? [] : [String(agent.limit)];
    default:
      return agent[column] ? [agent[column]] : [];
  }
}
