import { byName } from '../../files/byName';
import { nameKey, readCsv, type Row, type RowFault, sameName } from '../../files/readCsv';
import { AgentCells } from './agentCells';
import { type AgentRow, type Centre, type Column, columnLabel, COLUMNS, TEAM_LISTS, TITLES } from './agentFile';
import { type Agent, type CustomRole, type Member, same } from './config';
import { field } from './fields';
import { isWithin } from './gains';
import { FIRST, LAST } from './members';
import { type Entry, readList } from './nameList';
import { hasKind, type NamedRole, rolesNamed } from './roleNames';
import type { TeamList } from './teams';

/** Why a row is left out. name is the value; other is the row that has the same sign-in name. */
export interface AgentFault {
  row: number;
  what:
    | 'noLogin'
    | 'noName'
    | 'twice'
    | 'sharedEmail'
    | 'queue'
    | 'role'
    | 'notSupervisor'
    | 'value'
    | 'ambiguous'
    | 'ambiguousRole';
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

type Setting = Exclude<Column, TeamList>;
const SETTINGS = COLUMNS.filter((c): c is Setting => !TEAM_LISTS.includes(c as TeamList));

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
 * who is not in the file. self is the id of the person who imports, whose role stays too. Undefined: the file has no
 * column for sign-in names or e-mail addresses.
 */
export function readAgents(file: string, config: Centre, self?: string): AgentTable | undefined {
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
  const reader = new Reader(config, columns, table.rows, self);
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
  #cells: AgentCells;
  #byLogin: (login: string) => readonly Agent[];
  #byEmail = new Map<string, Agent[]>();
  #archivedQueues: Set<string>;
  /** The first spelling of each team that does not exist yet. */
  #newTeams = new Map<string, string>();
  /** The words behind which a number is a part of the skill's name, as in "Tier 1". */
  #stems = new Set<string | undefined>(['tier', 'level']);
  #roles: readonly CustomRole[];
  #self: string | undefined;
  /** The rows that were read, by sign-in name. */
  #seen = new Map<string, number>();
  #seenEmails = new Set<string>();

  constructor(
    centre: Centre,
    columns: readonly (Source | undefined)[],
    rows: readonly Row[],
    self: string | undefined,
  ) {
    this.#self = self;
    this.#columns = columns;
    this.#cells = new AgentCells(centre);
    this.#byLogin = byName(centre.agents, (a) => a.login);
    this.#archivedQueues = new Set(centre.queues.filter((q) => q.archived).map((q) => q.id));
    this.#roles = centre.roles ?? [];
    for (const a of centre.agents)
      if (a.email) this.#byEmail.set(nameKey(a.email), [...(this.#byEmail.get(nameKey(a.email)) ?? []), a]);
    for (const skill of this.#cells.skills) this.#stems.add(stemOf(skill));
    for (const { cells } of rows) {
      const all = readList(cells[columns.indexOf('skills')] ?? '', this.#cells.lists.skills).entries;
      for (const { name, number, bare } of all) {
        if (!bare) this.#stems.add(stemOf(name));
        else if (all.some((other) => other.bare && sameName(other.name, name) && other.number !== number))
          this.#stems.add(nameKey(name)); // nobody has two levels of one skill
      }
    }
  }

  newSkills(rows: readonly AgentRow[]): string[] {
    const names = rows.flatMap(({ agent }) => agent.skills?.map(({ name }) => name) ?? []);
    return [...new Set(names.filter((name) => !this.#cells.skills.has(nameKey(name))))];
  }

  newTeams(rows: readonly AgentRow[]): string[] {
    const names = new Set(rows.flatMap(({ teams }) => Object.values(teams ?? {}).flat()));
    return [...names].filter((name) => this.#cells.teamsNamed(name).length === 0);
  }

  read({ row, cells }: Row): AgentRow {
    const cell = (column: Source) =>
      this.#columns.includes(column) ? (cells[this.#columns.indexOf(column)] ?? '') : undefined;
    const login = this.#login(cell('login'), cell('email'), row);
    const [old, ...others] = this.#byLogin(login);
    if (others.length > 0) throw new Refused('ambiguous', login, { column: 'login' });
    // A cell that is as it was exported is not interpreted, so no name, however odd, can be misread in it.
    const edited = (column: Column) => {
      const text = cell(column);
      return old && text && this.#cells.isExported(text, old, column) ? undefined : text;
    };
    const fullText = cell('name') ? edited('name') : fullName(cell('firstName') ?? '', cell('lastName') ?? '');
    const [name, alias] = [fullText, edited('alias')].map((text) => text?.replace(/\s+/g, ' '));
    const [email, role, queues, skills, limit] = (['email', 'role', 'queues', 'skills', 'limit'] as const).map(edited);
    const agent: Agent = { id: '', name: '', login, role: 'agent', limit: -1, ...old };
    if (name) agent.name = checked('name', name);
    if (!agent.name) throw new Refused('noName', login);
    if (alias || (alias === '' && agent.alias)) agent.alias = checked('alias', alias);
    if (email && !EMAIL.test(email)) throw new Refused('value', email, { column: 'email' });
    if (email) agent.email = checked('email', email);
    const kept = role ? this.#giveRole(agent, role) : undefined;
    if (queues !== undefined) agent.queues = this.#members(queues, old?.queues ?? []);
    if (skills !== undefined) agent.skills = this.#skillsOf(skills, old?.skills ?? []);
    if (limit !== undefined) agent.limit = limitOf(limit);
    let unchanged = old && same(agent.custom_role, old.custom_role) && SETTINGS.every((c) => same(agent[c], old[c]));
    let teams: AgentRow['teams'];
    for (const list of TEAM_LISTS.filter((column) => this.#columns.includes(column))) {
      const before = (this.#cells.teamsOf[list].get(agent.id) ?? []).map((team) => team.name);
      const text = edited(list);
      const names = text === undefined ? before : this.#teamNames(text, list);
      const added = names.find((team) => !before.includes(team));
      if (added && list === 'supervisors' && agent.role === 'agent') throw new Refused('notSupervisor', added);
      unchanged &&= !added && names.length === before.length;
      teams = { ...teams, [list]: names };
    }
    for (const column of COLUMNS)
      if (old && cell(column) === '' && this.#loses(old, agent, column))
        this.emptied[column] = (this.emptied[column] ?? 0) + 1;
    const change = !old ? 'new' : unchanged ? 'same' : 'changed';
    return { row, agent, change, ...(teams && { teams }), ...(kept && { kept }) };
  }

  /** Reports whether the empty cell of a column removes a value of an agent. */
  #loses(old: Agent, now: Agent, column: Column): boolean {
    if (column === 'members' || column === 'supervisors') return this.#cells.teamsOf[column].has(old.id);
    // An empty name may be replaced by the columns with its parts.
    return column !== 'name' && !same(old[column], now[column]);
  }

  #entries(cell: string, column: keyof AgentCells['lists']): Entry[] {
    const { entries, ambiguous } = readList(cell, this.#cells.lists[column]);
    if (ambiguous) throw new Refused('ambiguous', cell, { column });
    return entries;
  }

  /** A number at the end, as in "Team 2", is always a part of the name. */
  #teamNames(cell: string, column: TeamList): string[] {
    const names = this.#entries(cell, column).map(({ name }) => {
      const [team, ...others] = this.#cells.teamsNamed(name);
      if (others.length > 0) throw new Refused('ambiguous', name, { column });
      if (team?.archived || field('team', 'name').fault(name)) throw new Refused('value', name, { column });
      if (!team && !this.#newTeams.has(nameKey(name))) this.#newTeams.set(nameKey(name), name);
      return team?.name ?? this.#newTeams.get(nameKey(name))!;
    });
    return [...new Set(names)];
  }

  /**
   * Gives the role in a cell, or returns why not. The base of an agent's custom role needs "(built-in)" behind it, so
   * that a file without custom roles lifts no restriction.
   */
  #giveRole(agent: Agent, name: string): AgentRow['kept'] {
    const { base, custom } = this.#role(name);
    if (custom?.archived && custom.id !== agent.custom_role) throw new Refused('value', name, { column: 'role' });
    if (base === agent.role && same(custom?.id, agent.custom_role)) return undefined;
    if (agent.id === this.#self) return 'ownRole';
    if (base === agent.role && !custom && !hasKind(name)) return 'customRole';
    if (custom || agent.custom_role) agent.custom_role = custom?.id ?? '';
    agent.role = base;
    return undefined;
  }

  /** Of several roles, a cell means the one that is spelled exactly so, unless that one allows more than another. */
  #role(name: string): NamedRole {
    const all = rolesNamed(name, this.#roles);
    if (all.length === 0) throw new Refused('role', name);
    const exact = hasKind(name) ? [] : all.filter((r) => (r.custom?.name ?? r.base).trim() === name);
    const [role, ...others] = all.length === 1 ? all : exact;
    if (!role || others.length > 0 || !all.every((other) => isWithin(role, other)))
      throw new Refused('ambiguousRole', name);
    return role;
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
    for (const { name, number } of this.#entries(cell, 'queues')) {
      const named = this.#cells.queuesNamed(name).map((q) => q.id);
      const served = named.filter((id) => old.some((m) => m.queue === id));
      const [queue, ...others] = served.length > 0 ? served : named;
      if (others.length > 0) throw new Refused('ambiguous', name, { column: 'queues' });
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
    for (const entry of this.#entries(cell, 'skills')) {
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
    if (!bare || this.#cells.skills.has(nameKey(name))) return false;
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
