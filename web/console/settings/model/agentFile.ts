// The columns and rows of the agents' CSV file.
import { t } from '../locales';
import type { Agent, Config } from './config';
import { field } from './fields';
import type { TeamList } from './teams';

/** An agent as a row of the file makes it. That of a new agent has an empty id. */
export interface AgentRow {
  row: number;
  agent: Agent;
  change: 'new' | 'changed' | 'same';
  /** The names of the teams that list the agent, for the columns that the file has. */
  teams?: Partial<Record<TeamList, string[]>>;
  /** Why the agent does not get the role in the cell: it is the own account, or the cell names a custom role's base. */
  kept?: 'ownRole' | 'customRole';
}

/** The English titles of the columns. Those of the page's own language are known too. */
export const TITLES = {
  name: /^(name|fullname|displayname|agent)$/,
  alias: /^(public)?alias$/,
  login: /^(login|signinname|username)$/,
  email: /^e?mail(address|adresse)?$/,
  role: /^role$/,
  queues: /^queues?$/,
  skills: /^skills?$/,
  limit: /^(limit|capacity)$/,
  members: /^(teams?|teamnames?|équipes?|equipos?|zespół|zespoły|الفريق|الفرق)$/,
  supervisors: /^(supervises|supervisedteams?|supervisorof)$/,
};
export type Column = keyof typeof TITLES;
export const COLUMNS = Object.keys(TITLES) as Column[];

/** These columns have the teams that list the agent. The others are fields of the agent. */
export const TEAM_LISTS: readonly TeamList[] = ['members', 'supervisors'];

export function columnLabel(column: Column): string {
  if (column === 'members') return t('teams');
  return column === 'supervisors' ? t('supervisedTeams') : field('agent', column).label;
}

export type Centre = Pick<Config, 'agents' | 'queues' | 'roles' | 'teams'> & Partial<Pick<Config, 'settings'>>;
