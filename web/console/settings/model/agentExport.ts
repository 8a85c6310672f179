import { csv } from '../../files/csv';
import { AgentCells } from './agentCells';
import { type Centre, type Column, COLUMNS } from './agentFile';
import type { Agent } from './config';

/** The titles are English in every language, so that each console reads them. */
const TITLES: Partial<Record<Column, string>> = {
  login: 'username',
  limit: 'capacity',
  members: 'teams',
  supervisors: 'supervised teams',
};

/** Returns agents as a file that `readAgents` takes back. Without agents it is the template. */
export function writeAgents(agents: readonly Agent[], centre: Centre): string {
  const cells = new AgentCells(centre);
  return csv([COLUMNS.map((c) => TITLES[c] ?? c), ...agents.map((a) => COLUMNS.map((c) => cells.write(a, c)))]);
}
