import { Refusal, type SendCommand } from '@parley/client';
import { byName } from '../../files/byName';
import { type AgentRow, TEAM_LISTS } from './agentFile';
import { readAgents } from './agentImport';
import { type Config, same, type Team } from './config';
import { gainsIn } from './gains';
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
 * remaining rows are read again, so that fields which the file lacks keep their newest values. A row is then refused
 * if it would give rights that the preview did not show. The teams are saved after their agents, also if the import is
 * stopped.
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
  // Other administrators exist before one loses the role. The own account is last, so that it cannot hold up the rest.
  const turn = ({ agent }: AgentRow) =>
    agent.id === o.self ? 2 : agent.role === 'administrator' && !agent.custom_role ? 0 : 1;
  const rowsIn = (config: Config) => (readAgents(o.file, config, o.self)?.rows ?? []).sort((a, b) => turn(a) - turn(b));
  let rows = rowsIn(o.config);
  const open = new Set(rows.map((r) => r.row));
  const previewed = new Map(rows.map((r) => [r.row, r]));
  const previewedGains = gainsIn(o.config);
  /** Reads the remaining rows again. Those that the preview has shown as unchanged stay so. */
  const readAgain = (config: Config, error: Refusal) => {
    const gains = gainsIn(config);
    const again = new Map(rowsIn(config).map((r) => [r.row, r]));
    return [...open].flatMap((row) => {
      const [before, now] = [previewed.get(row)!, again.get(row)];
      if (before.change === 'same') return before;
      const shown = previewedGains(before);
      if (now && gains(now).every((gain) => shown.some((other) => same(gain, other)))) return now;
      open.delete(row);
      result.refused.push({ row, error });
      return [];
    });
  };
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
          [rows, version, at] = [readAgain(config, error), config.version, -1];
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
  const teamsNamed = byName(teams, (team) => team.name);
  const missing = [...named].filter((name) => teamsNamed(name).length === 0);
  const among = new Set(rows.map((r) => r.agent.id));
  let expect = version;
  for (const team of [...teams, ...missing.map((name): Team => ({ id: '', name }))]) {
    const next = { ...team };
    for (const list of TEAM_LISTS.filter((column) => rows[0]!.teams![column])) {
      const listed = rows.filter((r) =>
        r.teams![list]!.some((name) => (teamsNamed(name)[0]?.name ?? name) === team.name),
      );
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
