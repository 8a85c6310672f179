import { Refusal, type SendCommand } from '@parley/client';
import { sameName } from '../../files/readCsv';
import { type AgentRow, readAgents, TEAM_LISTS } from './agentImport';
import { type Config, same, type Team } from './config';
import { withIds } from './teams';

/** The server's reason not to save a row. */
export interface RefusedRow {
  row: number;
  error: Refusal;
}

export interface SavedAgents {
  /** The rows that the centre has now, with the ids of new agents. */
  rows: AgentRow[];
  refused: RefusedRow[];
  refusedTeams: { name: string; error: Refusal }[];
  /** Why the rest was not saved, unless it was stopped. */
  error?: unknown;
}

/**
 * Saves the rows of a file that differ from the configuration, one by one. If somebody else saves meanwhile, the
 * remaining rows are read again, so that fields which the file lacks keep their newest values. The teams are saved
 * after their agents, also if the import is stopped.
 */
export async function saveAgents(o: {
  call: SendCommand;
  file: string;
  config: Config;
  self: string;
  stop: AbortSignal;
  progress: (done: number) => void;
}): Promise<SavedAgents> {
  const result: SavedAgents = { rows: [], refused: [], refusedTeams: [] };
  // Other administrators exist before one gives up the role, and the own account may lose the permission to go on.
  const turn = ({ agent }: AgentRow) =>
    agent.id === o.self ? 2 : agent.role === 'administrator' && !agent.custom_role ? 0 : 1;
  const rowsIn = (config: Config) => (readAgents(o.file, config)?.rows ?? []).sort((a, b) => turn(a) - turn(b));
  let rows = rowsIn(o.config);
  const open = new Set(rows.map((r) => r.row));
  let { version } = o.config;
  let done = 0;
  let teamsSaved = false;
  const saveTeamsOnce = async (of: readonly AgentRow[]) => {
    if (!teamsSaved) await saveTeams(o.call, of, result.refusedTeams);
    teamsSaved = true;
  };
  try {
    for (let at = 0; at < rows.length && !o.stop.aborted; at += 1) {
      const next = rows[at]!;
      if (!open.has(next.row)) continue;
      if (next.agent.id === o.self) await saveTeamsOnce([...result.rows, next]);
      try {
        if (next.change !== 'same') {
          const ok = await o.call('put_agent', { ...next.agent, expect: version });
          // A write without effect is answered with the newest version, whose other changes were not read.
          if (ok.version === version + 1) version = ok.version;
          next.agent.id = ok.id ?? next.agent.id;
        }
        result.rows.push(next);
      } catch (error) {
        if (error instanceof Refusal && error.code === 'config_changed') {
          const config = await o.call('config', {});
          [rows, version, at] = [rowsIn(config), config.version, -1];
          continue;
        }
        if (!(error instanceof Refusal) || error.do !== 'fix') throw error;
        result.refused.push({ row: next.row, error });
      }
      open.delete(next.row);
      if (next.change !== 'same') o.progress((done += 1));
    }
    await saveTeamsOnce(result.rows);
  } catch (error) {
    result.error = error;
  }
  return result;
}

/** Adds the agents of rows to the teams that they name, removes them from the others, and creates missing teams. */
async function saveTeams(
  call: SendCommand,
  all: readonly AgentRow[],
  refused: SavedAgents['refusedTeams'],
): Promise<void> {
  const rows = all.filter((r) => r.teams && r.change !== 'same');
  if (rows.length === 0) return;
  const { teams = [], version } = await call('config', { only: {} });
  const named = new Set(rows.flatMap((r) => Object.values(r.teams!).flat()));
  const missing = [...named].filter((name) => !teams.some((team) => sameName(team.name, name)));
  const among = new Set(rows.map((r) => r.agent.id));
  let expect = version;
  for (const team of [...teams, ...missing.map((name): Team => ({ id: '', name }))]) {
    const next = { ...team };
    for (const list of TEAM_LISTS.filter((column) => rows[0]!.teams![column])) {
      const listed = rows.filter((r) => r.teams![list]!.some((name) => sameName(name, team.name)));
      const ids = listed.map((r) => r.agent.id);
      next[list] = withIds(team[list], among, ids);
    }
    if (team.archived || same(next, team) || refused.some(({ name }) => name === team.name)) continue;
    try {
      expect = (await call('put_team', { ...next, expect })).version;
    } catch (error) {
      if (error instanceof Refusal && error.code === 'config_changed') return saveTeams(call, all, refused);
      if (!(error instanceof Refusal) || error.do !== 'fix') throw error;
      refused.push({ name: team.name, error });
    }
  }
}
