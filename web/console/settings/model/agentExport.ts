import { csv } from '../../files/csv';
import { type Centre, type Column, COLUMNS } from './agentImport';
import { type Agent, byId } from './config';
import { FIRST } from './members';
import { teamsByAgent } from './teams';

/** The titles are English in every language, so that each console reads them. */
const TITLES: Partial<Record<Column, string>> = {
  login: 'username',
  limit: 'capacity',
  members: 'teams',
  supervisors: 'supervised teams',
};

/** Returns agents as a file that `readAgents` takes back. Without agents it is the template. */
export function writeAgents(agents: readonly Agent[], { queues, roles = [], teams }: Centre): string {
  const [members, supervisors] = [teamsByAgent(teams), teamsByAgent(teams, 'supervisors')];
  const cells = (a: Agent): Record<Column, string | number | string[] | undefined> => ({
    name: a.name,
    alias: a.alias,
    login: a.login,
    email: a.email,
    role: byId(roles).get(a.custom_role ?? '')?.name ?? a.role,
    queues: a.queues?.flatMap(({ queue, rank }) => {
      const q = byId(queues).get(queue);
      return q && !q.archived ? `${q.name}: ${rank || FIRST}` : [];
    }),
    skills: a.skills?.map(({ name, level }) => `${name}: ${level}`),
    limit: a.limit === -1 ? undefined : a.limit,
    members: members.get(a.id)?.map((team) => team.name),
    supervisors: supervisors.get(a.id)?.map((team) => team.name),
  });
  return csv([
    COLUMNS.map((c) => TITLES[c] ?? c),
    ...agents
      .map(cells)
      .map((row) => COLUMNS.map((c) => row[c] ?? '').map((v) => (Array.isArray(v) ? v.join(', ') : v))),
  ]);
}
