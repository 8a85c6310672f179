// An export that is imported unchanged changes nothing, whatever the names are.
import { afterEach, expect, test } from 'vitest';
import type { Locale } from '../../../kit/locale';
import { Dice, SEEDS } from '../../files/awkward.setup';
import { csv, dialectOf } from '../../files/csv';
import { nameKey } from '../../files/readCsv';
import { LANGUAGES, loadLocale } from '../../i18n';
import { writeAgents } from './agentExport';
import type { AgentRow, Centre } from './agentFile';
import { readAgents } from './agentImport';
import { type Agent, byId, type CustomRole, type Queue, type Team } from './config';
import { optionsOf } from './fields';
import { isWithin } from './gains';
import { readGrid, writeGrid } from './grid';
import { type TeamList, teamsByAgent } from './teams';

const ROLES = ['agent', 'supervisor', 'administrator'] as const;
const LOCALES = Object.keys(LANGUAGES) as Locale[];

afterEach(() => loadLocale('en'));

function awkwardCentre(dice: Dice): Required<Omit<Centre, 'settings'>> {
  const archived = () => dice.roll(6) === 0;
  // Old releases allowed queues with the same name.
  const queueNames = dice.names(5).flatMap((name) => (dice.roll(20) === 0 ? [name, name] : name));
  const queues = queueNames.map((name, n) => ({ id: `que_${n}`, name, archived: archived() }) as Queue);
  const roles = dice.names(5).map((name, n): CustomRole => {
    const base = dice.pick(ROLES);
    const scope = base === 'administrator' ? 'all' : dice.pick(['own', 'team', 'queues', 'all'] as const);
    return { id: `rol_${n}`, name, base, scope, mask_contacts: dice.roll(2) === 0, archived: archived() };
  });
  const skills = dice.names(4, nameKey).filter((name) => name === name.trim() && !/[\n\t]/.test(name));
  const agents = dice.names(6, nameKey).map((login, n): Agent => {
    const custom = dice.roll(3) > 0 ? dice.pick(roles) : undefined;
    return {
      id: `agt_${n}`,
      name: dice.names(2)[1]!,
      alias: dice.pick([undefined, ...dice.names(2)]),
      login: login.trim().toLowerCase(),
      email: dice.pick([undefined, 'shared@shop.example', '+1@shop.example', "o'neil@shop.example"]),
      role: custom?.base ?? dice.pick(ROLES),
      custom_role: custom?.id,
      limit: dice.pick([-1, 0, 3]),
      queues: dice.some(queues).map((q) => ({ queue: q.id, rank: 1 + dice.roll(2) })),
      skills: dice.some(skills).map((name) => ({ name, level: 1 + dice.roll(2) })),
    };
  });
  const ids = (all: Agent[]) => dice.some(all).map((a) => a.id);
  const leaders = agents.filter((a) => a.role !== 'agent');
  const teams = dice.names(4).map((name, n): Team => {
    return { id: `tem_${n}`, name, members: ids(agents), supervisors: ids(leaders), archived: archived() };
  });
  return { agents, queues, roles, teams };
}

const teamNames = ({ teams }: Centre, { id }: Agent, list: TeamList) =>
  (teamsByAgent(teams, list).get(id) ?? []).map(({ name }) => name);

const activeQueues = ({ queues }: Centre, a: Agent) => a.queues!.filter((m) => !byId(queues).get(m.queue)!.archived);

const roleOf = ({ roles }: Centre, a: Agent) => ({
  base: a.role,
  custom: roles!.find(({ id }) => id === a.custom_role),
});

/** The export of release 0.4. */
function writeAsReleased(centre: Centre, locale: string): string {
  const header = 'name,alias,username,email,role,queues,skills,capacity,teams,supervised teams'.split(',');
  const rows = centre.agents.map((a) => [
    a.name,
    a.alias ?? '',
    a.login,
    a.email ?? '',
    roleOf(centre, a).custom?.name ?? a.role,
    activeQueues(centre, a)
      .map((m) => `${byId(centre.queues).get(m.queue)!.name}: ${m.rank}`)
      .join(', '),
    a.skills!.map(({ name, level }) => `${name}: ${level}`).join(', '),
    a.limit === -1 ? '' : a.limit!,
    teamNames(centre, a, 'members').join(', '),
    teamNames(centre, a, 'supervisors').join(', '),
  ]);
  return csv([header, ...rows], dialectOf([locale]));
}

/** Calls check with each seed. The files are written in one language and read in another. */
async function eachExport(check: (centre: Centre, files: { now: string; released: string }, seed: string) => void) {
  for (const seed of SEEDS) {
    const dice = new Dice(seed);
    const centre = awkwardCentre(dice);
    const locale = dice.pick(LOCALES);
    await loadLocale(locale);
    const files = { now: writeAgents(centre.agents, centre), released: writeAsReleased(centre, locale) };
    await loadLocale(dice.pick(LOCALES));
    check(centre, files, `seed ${seed}`);
  }
}

test('an export of the agents changes nothing, also one of release 0.4', () =>
  eachExport((centre, files, seed) => {
    for (const file of Object.values(files)) {
      const { rows, ...rest } = readAgents(file, centre)!;
      expect(rest, seed).toEqual({ faults: [], ignored: [], newSkills: [], newTeams: [], emptied: {} });
      expect(
        rows.map((r) => [r.change, r.agent, r.kept]),
        seed,
      ).toEqual(centre.agents.map((a) => ['same', a, undefined]));
    }
  }));

test('in a centre without the agents, a row is refused or gives the rights that were exported, or fewer', async () => {
  const count = { now: 0, released: 0, all: 0 };
  await eachExport((centre, files, seed) => {
    const access = ({ agent, teams }: AgentRow) => ({ queues: agent.queues, ...teams });
    count.all += centre.agents.length;
    for (const release of ['now', 'released'] as const)
      for (const row of readAgents(files[release], { ...centre, agents: [] })!.rows) {
        const old = centre.agents.find((a) => nameKey(a.login) === nameKey(row.agent.login))!;
        const [was, now] = [roleOf(centre, old), roleOf(centre, row.agent)];
        count[release] += 1;
        expect(isWithin(now, was), seed).toBe(true);
        if (release === 'now') expect([now, row.agent.skills], seed).toEqual([was, old.skills]);
        // Release 0.4 could not read more than three separators in a name either. The rest makes new teams.
        if (row.teams!.members!.concat(row.teams!.supervisors!).some((n) => !centre.teams!.some((t) => t.name === n))) {
          expect(release, seed).toBe('released');
          continue;
        }
        expect(access(row), seed).toEqual({
          queues: activeQueues(centre, old),
          members: teamNames(centre, old, 'members'),
          supervisors: teamNames(centre, old, 'supervisors'),
        });
      }
  });
  expect(Math.min(count.now, count.released)).toBeGreaterThan(count.all / 3);
});

test.each(LOCALES)('a custom role with the name of a built-in one in %s is exported as custom', async (locale) => {
  await loadLocale(locale);
  const names = Object.values(optionsOf('agent', 'role')).map(({ name }) => name);
  await loadLocale('en');
  for (const name of names) {
    const roles: CustomRole[] = [{ id: 'rol_1', name, base: 'agent', scope: 'own' }];
    const agents: Agent[] = [{ id: 'agt_1', name: 'Bo', login: 'bo', role: 'agent', custom_role: 'rol_1' }];
    expect(writeAgents(agents, { agents, queues: [], roles })).toContain(`,${name} (custom),`);
  }
});

test('an export of the queue members changes nothing', () => {
  for (const seed of SEEDS) {
    const { agents, queues } = awkwardCentre(new Dice(seed));
    const { places, faults } = readGrid(writeGrid(agents, queues), agents, queues)!;
    const repeated = queues.filter((q) => queues.some((other) => other !== q && other.name === q.name));
    expect([places, faults.map((f) => f.what)], `seed ${seed}`).toEqual([[], repeated.map(() => 'twice')]);
  }
});
