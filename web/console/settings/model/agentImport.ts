import { nameKey, readCsv, type Row, type RowFault, sameName } from '../../files/readCsv';
import { t } from '../locales';
import { type Agent, type Config, type CustomRole, type Member, type Role, same, type Team } from './config';
import { field, optionsOf } from './fields';
import { FIRST, LAST } from './members';
import { type TeamList, teamsByAgent } from './teams';

/** An agent as a row of the file makes it. That of a new agent has an empty id. */
export interface AgentRow {
  row: number;
  agent: Agent;
  change: 'new' | 'changed' | 'same';
  /** The names of the teams that list the agent, for the columns that the file has. */
  teams?: Partial<Record<TeamList, string[]>>;
}

/** Why a row is left out. name is the value; other is the row that has the same sign-in name. */
export interface AgentFault {
  row: number;
  what: 'noLogin' | 'noName' | 'twice' | 'sharedEmail' | 'queue' | 'role' | 'notSupervisor' | 'value';
  name: string;
  column?: Column;
  other?: number;
}

export interface AgentTable {
  rows: AgentRow[];
  faults: (RowFault | AgentFault)[];
  /** The titles of the columns that are not read. */
  ignored: string[];
  /** The skills that no agent has yet. A number behind one of them can be its level or a part of its name. */
  newSkills: string[];
  /** The teams that saving creates. */
  newTeams: string[];
  /** By column, the number of agents who lose a value because their cell is empty. */
  emptied: Partial<Record<Column, number>>;
}

/** The English titles of the columns. Those of the page's own language are known too. */
const TITLES = {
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
type Setting = Exclude<Column, TeamList>;
const SETTINGS = COLUMNS.filter((c): c is Setting => !TEAM_LISTS.includes(c as TeamList));

export function columnLabel(column: Column): string {
  if (column === 'members') return t('teams');
  return column === 'supervisors' ? t('supervisedTeams') : field('agent', column).label;
}

export type Centre = Pick<Config, 'agents' | 'queues' | 'roles' | 'teams'>;

/** The titles of the parts of a name, as personnel lists have them in the languages of the console. */
const NAME_PARTS = {
  firstName: /^(firstname|givenname|forename|vorname|prénom|nombre|imię|الاسمالأول)$/,
  lastName: /^(lastname|familyname|surname|nachname|familienname|nom|nomdefamille|apellidos?|nazwisko|اسمالعائلة)$/,
};
type Source = Column | keyof typeof NAME_PARTS;

const MAX_LEVEL = 5;
const MAX_SKILL_NAME = 50;
const EMAIL = /^[^\s@<>(),;:"]+@[^\s@<>(),;:"]+\.[^\s@<>(),;:".]+$/;

type Skill = NonNullable<Agent['skills']>[number];

/** Google Workspace adds [Required] to its titles. */
const letters = (title: string) => nameKey(title).replace(/\[required\]|\P{L}/gu, '');

/** A skill's name without the number at its end, or undefined if it has none. */
const stemOf = (name: string) => /^(.*\S)\s+\d+$/.exec(nameKey(name))?.[1];

/** Why a row is left out; it is thrown while the row is read. */
class Refused extends Error {
  fault: Omit<AgentFault, 'row'>;
  constructor(what: AgentFault['what'], name: string, more: Pick<AgentFault, 'column' | 'other'> = {}) {
    super(what);
    this.fault = { what, name, ...more };
  }
}

/**
 * The agents in a file with one row for each. A field whose column the file lacks stays as it is, and so does an agent
 * who is not in the file. Undefined: the file has no column for sign-in names or e-mail addresses.
 */
export function readAgents(file: string, config: Centre): AgentTable | undefined {
  const labels = COLUMNS.map((c) => letters(columnLabel(c)));
  const columnOf = (title: string) =>
    COLUMNS.find((c, i) => TITLES[c].test(letters(title)) || labels[i] === letters(title));
  const table = readCsv(file, (row) => row.some((cell) => ['login', 'email'].includes(columnOf(cell) ?? '')));
  if (!table) return undefined;
  const titles = table.header.cells.map(letters);
  const columns: (Source | undefined)[] = table.header.cells.map(columnOf);
  const [first, last] = Object.values(NAME_PARTS).map((part) => titles.findIndex((title) => part.test(title)));
  // Beside "Vorname", "Name" is the last name.
  const rest = last! >= 0 ? last! : titles.indexOf('name');
  if (first! >= 0 && rest >= 0) [columns[first!], columns[rest]] = ['firstName', 'lastName'];
  const ignored = table.header.cells.filter((title, i) => title && (!columns[i] || columns.indexOf(columns[i]) < i));
  const reader = new Reader(config, columns, table.rows);
  const found: AgentTable = {
    rows: [],
    faults: table.faults,
    ignored,
    newSkills: [],
    newTeams: [],
    emptied: reader.emptied,
  };
  for (const row of table.rows) {
    try {
      found.rows.push(reader.read(row));
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      found.faults.push({ row: row.row, ...error.fault });
    }
  }
  found.faults.sort((a, b) => a.row - b.row);
  found.newSkills = reader.newSkills(found.rows);
  found.newTeams = reader.newTeams(found.rows);
  return found;
}

class Reader {
  readonly emptied: AgentTable['emptied'] = {};
  #columns: readonly (Source | undefined)[];
  #byLogin: Map<string, Agent>;
  #byEmail = new Map<string, Agent[]>();
  #queues: Map<string, string>;
  #archivedQueues: Set<string>;
  #teams: Map<string, Team>;
  /** The first spelling of each team that does not exist yet. */
  #newTeams = new Map<string, string>();
  #teamsOf: Record<TeamList, Map<string, Team[]>>;
  #skills = new Set<string>();
  /** The words behind which a number is a part of the skill's name, as in "Tier 1". */
  #stems = new Set<string | undefined>(['tier', 'level']);
  #roles = new Map<string, string>([['admin', 'administrator']]);
  #customRoles: Map<string, CustomRole>;
  /** The rows that were read, by sign-in name. */
  #seen = new Map<string, number>();
  #seenEmails = new Set<string>();

  constructor(
    { agents, queues, roles, teams }: Centre,
    columns: readonly (Source | undefined)[],
    rows: readonly Row[],
  ) {
    this.#columns = columns;
    this.#byLogin = new Map(agents.map((a) => [nameKey(a.login), a]));
    this.#queues = new Map(queues.filter((q) => !q.archived).map((q) => [nameKey(q.name), q.id]));
    this.#archivedQueues = new Set(queues.filter((q) => q.archived).map((q) => q.id));
    this.#teams = new Map(teams?.map((team) => [nameKey(team.name), team]));
    this.#teamsOf = { members: teamsByAgent(teams), supervisors: teamsByAgent(teams, 'supervisors') };
    this.#customRoles = new Map(roles?.map((role) => [nameKey(role.name), role]));
    for (const a of agents) {
      if (a.email) this.#byEmail.set(nameKey(a.email), [...(this.#byEmail.get(nameKey(a.email)) ?? []), a]);
      for (const skill of a.skills ?? []) this.#skills.add(nameKey(skill.name));
    }
    for (const [role, { name }] of Object.entries(optionsOf('agent', 'role')))
      this.#roles.set(role, role).set(nameKey(name), role);
    for (const skill of this.#skills) this.#stems.add(stemOf(skill));
    for (const { cells } of rows) {
      const all = entries(cells[columns.indexOf('skills')] ?? '', (text) => this.#skills.has(nameKey(text)));
      for (const { name, number, bare } of all) {
        if (!bare) this.#stems.add(stemOf(name));
        else if (all.some((other) => other.bare && sameName(other.name, name) && other.number !== number))
          this.#stems.add(nameKey(name)); // nobody has two levels of one skill
      }
    }
  }

  newSkills(rows: readonly AgentRow[]): string[] {
    const names = rows.flatMap(({ agent }) => agent.skills?.map(({ name }) => name) ?? []);
    return [...new Set(names.filter((name) => !this.#skills.has(nameKey(name))))];
  }

  newTeams(rows: readonly AgentRow[]): string[] {
    const names = new Set(rows.flatMap(({ teams }) => Object.values(teams ?? {}).flat()));
    return [...names].filter((name) => !this.#teams.has(nameKey(name)));
  }

  read({ row, cells }: Row): AgentRow {
    const cell = (column: Source) =>
      this.#columns.includes(column) ? (cells[this.#columns.indexOf(column)] ?? '') : undefined;
    const [name, alias, email, role, queues, skills, limit] = [
      (cell('name') || fullName(cell('firstName') ?? '', cell('lastName') ?? '')).replace(/\s+/g, ' '),
      cell('alias')?.replace(/\s+/g, ' '),
      cell('email'),
      cell('role'),
      cell('queues'),
      cell('skills'),
      cell('limit'),
    ];
    const login = this.#login(cell('login'), email, row);
    const old = this.#byLogin.get(nameKey(login));
    const agent: Agent = { id: '', name: '', login, role: 'agent', limit: -1, ...old };
    if (name) agent.name = checked('name', name);
    if (!agent.name) throw new Refused('noName', login);
    if (alias || (alias === '' && agent.alias)) agent.alias = checked('alias', alias);
    if (email && !EMAIL.test(email)) throw new Refused('value', email, { column: 'email' });
    if (email) agent.email = checked('email', email);
    if (role) this.#giveRole(agent, role);
    if (queues !== undefined) agent.queues = this.#members(queues, old?.queues ?? []);
    if (skills !== undefined) agent.skills = this.#skillsOf(skills, old?.skills ?? []);
    if (limit !== undefined) agent.limit = limitOf(limit);
    let unchanged = old && same(agent.custom_role, old.custom_role) && SETTINGS.every((c) => same(agent[c], old[c]));
    let teams: AgentRow['teams'];
    for (const list of TEAM_LISTS.filter((column) => this.#columns.includes(column))) {
      const before = (this.#teamsOf[list].get(agent.id) ?? []).map((team) => team.name);
      const names = this.#teamNames(cell(list)!, list);
      const added = names.find((team) => !before.includes(team));
      if (added && list === 'supervisors' && agent.role === 'agent') throw new Refused('notSupervisor', added);
      unchanged &&= !added && names.length === before.length;
      teams = { ...teams, [list]: names };
    }
    for (const column of COLUMNS)
      if (old && cell(column) === '' && this.#loses(old, agent, column))
        this.emptied[column] = (this.emptied[column] ?? 0) + 1;
    return { row, agent, change: !old ? 'new' : unchanged ? 'same' : 'changed', ...(teams && { teams }) };
  }

  /** Reports whether the empty cell of a column removes a value of an agent. */
  #loses(old: Agent, now: Agent, column: Column): boolean {
    if (column === 'members' || column === 'supervisors') return this.#teamsOf[column].has(old.id);
    // An empty name may be replaced by the columns with its parts.
    return column !== 'name' && !same(old[column], now[column]);
  }

  /** A number at the end, as in "Team 2", is always a part of the name. */
  #teamNames(cell: string, column: TeamList): string[] {
    const names = entries(cell, (text) => this.#teams.has(nameKey(text)), false).map(({ name }) => {
      const team = this.#teams.get(nameKey(name));
      if (team?.archived || field('team', 'name').fault(name)) throw new Refused('value', name, { column });
      if (!team && !this.#newTeams.has(nameKey(name))) this.#newTeams.set(nameKey(name), name);
      return team?.name ?? this.#newTeams.get(nameKey(name))!;
    });
    return [...new Set(names)];
  }

  /** The base of an agent's custom role changes nothing, so that a file without custom roles lifts no restriction. */
  #giveRole(agent: Agent, name: string): void {
    const builtIn = this.#roles.get(nameKey(name)) as Role | undefined;
    const custom = this.#customRoles.get(nameKey(name));
    if (builtIn) {
      if (agent.custom_role && builtIn !== agent.role) agent.custom_role = '';
      agent.role = builtIn;
    } else if (custom && (!custom.archived || custom.id === agent.custom_role)) {
      agent.role = custom.base;
      agent.custom_role = custom.id;
    } else throw custom ? new Refused('value', name, { column: 'role' }) : new Refused('role', name);
  }

  /** Without a sign-in name, a row is about the agent with its address, and a new agent signs in with the address. */
  #login(given: string | undefined, email: string | undefined, row: number): string {
    const owners = given ? [] : (this.#byEmail.get(nameKey(email ?? '')) ?? []);
    if (owners.length > 1) throw new Refused('sharedEmail', email!);
    const login = (given || owners[0]?.login || email)?.toLowerCase();
    if (!login) throw new Refused('noLogin', '');
    const other = this.#seen.get(nameKey(login));
    if (other !== undefined) throw new Refused('twice', login, { other });
    if (!given && this.#seenEmails.has(nameKey(email!))) throw new Refused('sharedEmail', email!);
    this.#seen.set(nameKey(login), row);
    if (email) this.#seenEmails.add(nameKey(email));
    return checked('login', login);
  }

  #members(cell: string, old: readonly Member[]): Member[] {
    // A file cannot name an archived queue, so it does not take anybody out of one.
    const members = new Map(old.filter((m) => this.#archivedQueues.has(m.queue)).map((m) => [m.queue, m]));
    for (const { name, number } of entries(cell, (text) => this.#queues.has(nameKey(text)))) {
      const queue = this.#queues.get(nameKey(name));
      if (!queue) throw new Refused('queue', number === undefined ? name : `${name} ${number}`);
      if (number !== undefined && (number < FIRST || number > LAST))
        throw new Refused('value', `${name} ${number}`, { column: 'queues' });
      const before = old.find((m) => m.queue === queue);
      const rank = number ?? (before?.rank || FIRST);
      members.set(queue, before && (before.rank || FIRST) === rank ? before : { queue, rank });
    }
    return [...members.values()];
  }

  #skillsOf(cell: string, old: readonly Skill[]): Skill[] {
    const skills = new Map(old.map((s) => [nameKey(s.name), undefined as Skill | undefined])); // in their saved order
    for (const entry of entries(cell, (text) => this.#skills.has(nameKey(text)))) {
      const { name, number } = this.#endsWithItsNumber(entry) ? { name: entry.bare!, number: undefined } : entry;
      const before = old.find((s) => nameKey(s.name) === nameKey(name));
      const level = number ?? before?.level ?? 1;
      const twice = (skills.get(nameKey(name))?.level ?? level) !== level;
      if (twice || level < 1 || level > MAX_LEVEL || [...name].length > MAX_SKILL_NAME)
        throw new Refused('value', `${name} ${number ?? ''}`.trim(), { column: 'skills' });
      skills.set(nameKey(name), { name: before?.name ?? name, level });
    }
    const all = [...skills.values()].filter((s) => s !== undefined);
    if (field('agent', 'skills').fault(all)) throw new Refused('value', cell, { column: 'skills' });
    return all;
  }

  /** Whether the number of "Tier 1" or "Windows 11" is a part of the name. Behind a skill that exists, it is the level. */
  #endsWithItsNumber({ name, number, bare }: Entry): boolean {
    if (!bare || this.#skills.has(nameKey(name))) return false;
    return number! > MAX_LEVEL || this.#stems.has(nameKey(name));
  }
}

/** A column "Name" beside the first name can also have the whole name. */
function fullName(first: string, rest: string): string {
  const words = ` ${nameKey(rest).replace(/[\s,]+/g, ' ')} `;
  return words.includes(` ${nameKey(first)} `) && !sameName(first, rest) ? rest : `${first} ${rest}`.trim();
}

function checked(column: Setting, text: string): string {
  if (field('agent', column).fault(text)) throw new Refused('value', text, { column });
  return text;
}

/** An empty cell is the centre's limit. A column with empty cells is often saved with decimals. */
function limitOf(cell: string): number {
  if (cell === '') return -1;
  const digits = /^(\d{1,4})([.,]00?)?$/.exec(cell.normalize('NFKC'))?.[1];
  if (!digits || field('agent', 'limit').fault(Number(digits))) throw new Refused('value', cell, { column: 'limit' });
  return Number(digits);
}

interface Entry {
  name: string;
  number?: number;
  /** The whole entry, if only a space stands before its number. */
  bare?: string | undefined;
}

/**
 * The entries of a cell such as "Support, Sales: 2", each with the rank or level behind it. A known name can contain a
 * separator or end with a number, so the longest known one is taken first.
 */
function entries(cell: string, known: (name: string) => boolean, numbers = true): Entry[] {
  const parts = cell.split(/([,;|،\r\n])/); // the separators have the odd indexes
  const found: Entry[] = [];
  const entry = (from: number, to: number): Entry => {
    const text = parts
      .slice(from, to + 1)
      .join('')
      .trim();
    const numbered = !numbers || known(text) ? null : /^(.*?\S)(?:\s*[:=(]\s*(\d+)\)?|\s+(\d{1,2}))$/.exec(text);
    if (!numbered) return { name: text };
    return { name: numbered[1]!, number: Number(numbered[2] ?? numbered[3]), bare: numbered[3] && text };
  };
  for (let from = 0, to = 0; from < parts.length; from = to + 2) {
    to = Math.min(from + 6, parts.length - 1);
    while (to > from && !known(entry(from, to).name)) to -= 2;
    if (entry(from, to).name) found.push(entry(from, to));
  }
  return found;
}
