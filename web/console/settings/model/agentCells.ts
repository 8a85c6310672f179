import { byName } from '../../files/byName';
import { nameKey } from '../../files/readCsv';
import type { Centre, Column } from './agentFile';
import { type Agent, byId, type Queue, type Team } from './config';
import { FIRST } from './members';
import { type Entry, type ListKind, writeList, writePlainList } from './nameList';
import { writeRole } from './roleNames';
import { type TeamList, teamsByAgent } from './teams';

type ListColumn = 'queues' | 'skills' | TeamList;

const isList = (column: Column): column is ListColumn =>
  ['queues', 'skills', 'members', 'supervisors'].includes(column);

/** The names of a centre and the cells of its agents, as both the export and the import need them. */
export class AgentCells {
  readonly queuesNamed: (name: string) => readonly Queue[];
  readonly teamsNamed: (name: string) => readonly Team[];
  readonly teamsOf: Record<TeamList, Map<string, Team[]>>;
  /** The keys of the skills that agents have. */
  readonly skills: ReadonlySet<string>;
  readonly lists: Record<ListColumn, ListKind>;
  #centre: Centre;

  constructor(centre: Centre) {
    const { agents, queues, teams = [] } = centre;
    const active = queues.filter((q) => !q.archived);
    this.#centre = centre;
    this.queuesNamed = byName(active, (q) => q.name);
    this.teamsNamed = byName(teams, (team) => team.name);
    this.teamsOf = { members: teamsByAgent(teams), supervisors: teamsByAgent(teams, 'supervisors') };
    this.skills = new Set(agents.flatMap((a) => a.skills?.map(({ name }) => nameKey(name)) ?? []));
    const ofTeams: ListKind = { known: (name) => this.teamsNamed(name).length > 0, numbers: false };
    this.lists = {
      queues: { known: (name) => this.queuesNamed(name).length > 0, numbers: true },
      skills: { known: (name) => this.skills.has(nameKey(name)), numbers: true },
      members: ofTeams,
      supervisors: ofTeams,
    };
  }

  /** Returns what an export has in a column. */
  write(agent: Agent, column: Column): string {
    if (isList(column)) return writeList(this.#entries(agent, column), this.lists[column]);
    if (column !== 'role') return this.#plain(agent, column);
    return writeRole({ base: agent.role, custom: this.#customRole(agent) }, this.#centre.roles ?? []);
  }

  /** Reports whether a cell is what an export has for the agent, in this release or in an earlier one. */
  isExported(cell: string, agent: Agent, column: Column): boolean {
    const isCell = (text: string) => text.trim().normalize() === cell.normalize(); // editors store accents in two ways
    return isCell(this.#plain(agent, column)) || isCell(this.write(agent, column));
  }

  /** Returns a cell without anything that tells its meanings apart. */
  #plain(agent: Agent, column: Column): string {
    if (isList(column)) return writePlainList(this.#entries(agent, column));
    if (column === 'role') return this.#customRole(agent)?.name ?? agent.role;
    return column === 'limit' && agent.limit === -1 ? '' : String(agent[column] ?? '');
  }

  #customRole(agent: Agent) {
    return this.#centre.roles?.find(({ id }) => id === agent.custom_role);
  }

  #entries(agent: Agent, column: ListColumn): Entry[] {
    if (column === 'skills') return agent.skills?.map(({ name, level }) => ({ name, number: level })) ?? [];
    if (column !== 'queues') return this.teamsOf[column].get(agent.id)?.map(({ name }) => ({ name })) ?? [];
    return (agent.queues ?? []).flatMap(({ queue, rank }) => {
      const q = byId(this.#centre.queues).get(queue);
      return q && !q.archived ? { name: q.name, number: rank || FIRST } : [];
    });
  }
}
