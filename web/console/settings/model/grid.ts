import { byName } from '../../files/byName';
import { csv } from '../../files/csv';
import { readCsv, type RowFault } from '../../files/readCsv';
import type { Agent, Queue } from './config';
import { FIRST, LAST, rankOf } from './members';

/** A place that a file gives an agent in a queue; null = the agent does not serve it. */
export interface Place {
  row: number;
  agent: string;
  queue: string;
  rank: number | null;
}

export type Fault = RowFault | { row: number; what: 'column' | 'agent' | 'twice' | 'rank'; name: string };

const LOGIN = /^(login|sign-in name|user ?name)$/i;
const NAME = /^(name|agent)$/i;

/** The agents with their ranks as a file that spreadsheets open and `readGrid` takes back. */
export function writeGrid(agents: readonly Agent[], queues: readonly Queue[]): string {
  return csv([
    ['login', 'name', ...queues.map((q) => q.name)],
    ...agents.map((a) => [a.login, a.name, ...queues.map((q) => rankOf(a, q.id) ?? '')]),
  ]);
}

/**
 * The places in a file with one row for each agent and one column for each queue. An agent or a queue that is not in
 * the file stays as it is. Undefined: the file has no column for the sign-in names.
 */
export function readGrid(
  file: string,
  agents: readonly Agent[],
  queues: readonly Queue[],
): { places: Place[]; faults: Fault[] } | undefined {
  const table = readCsv(file, (row) => row.some((cell) => LOGIN.test(cell)));
  if (!table) return undefined;
  const { header } = table;
  const login = header.cells.findIndex((cell) => LOGIN.test(cell));
  const places: Place[] = [];
  const faults: Fault[] = table.faults;
  const columns = new Map<number, string>();
  const queuesNamed = byName(queues, (q) => q.name);
  header.cells.forEach((name, at) => {
    const [queue, ...others] = queuesNamed(name).map((q) => q.id);
    // The second column of an export has the agents' names, also if a queue is called "Name".
    const hasNames = NAME.test(name) && (!queue || (at === login + 1 && name === 'name'));
    if (at === login || name === '' || hasNames) return;
    if (!queue) faults.push({ row: header.row, what: 'column', name });
    else if (others.length > 0 || [...columns.values()].includes(queue))
      faults.push({ row: header.row, what: 'twice', name });
    else columns.set(at, queue);
  });
  const byLogin = byName(agents, (a) => a.login);
  const seen = new Set<string>();
  table.rows.forEach(({ row, cells }) => {
    const name = cells[login] ?? '';
    const [agent, ...others] = byLogin(name);
    if (!agent || others.length > 0) return void faults.push({ row, what: 'agent', name });
    if (seen.has(agent.id)) return void faults.push({ row, what: 'twice', name });
    seen.add(agent.id);
    for (const [at, queue] of columns) {
      const cell = cells[at]?.normalize('NFKC') ?? '';
      const rank = cell === '' ? null : parseInt(cell);
      // A column with empty cells is often saved with decimals. 1.000 may mean a thousand.
      if (rank !== null && (!/^\d{1,3}([.,]00?)?$/.test(cell) || rank < FIRST || rank > LAST))
        faults.push({ row, what: 'rank', name: cell });
      else if (rank !== (rankOf(agent, queue) ?? null)) places.push({ row, agent: agent.id, queue, rank });
    }
  });
  return { places, faults: faults.sort((a, b) => a.row - b.row) };
}
