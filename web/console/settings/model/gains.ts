// What an import allows an agent beyond what the agent may do now. The rules are those of engine/centre/access.go.
import { sameName } from '../../files/readCsv';
import type { AgentRow, Centre } from './agentFile';
import { type Agent, byId, type CustomRole, type Role } from './config';
import { optionsOf } from './fields';
import type { NamedRole } from './roleNames';
import { type TeamList, teamsByAgent } from './teams';

/** The kinds of gains, the most serious first. */
export const GAINS = [
  'role',
  'builtIn',
  'unmasked',
  'permissions',
  'scope',
  'email',
  'supervises',
  'teams',
  'queues',
] as const;

export interface Gain {
  what: (typeof GAINS)[number];
  /** The role, the scope, the address, or the permissions, teams or queues that are added. */
  names: string[];
}

const ROLES: readonly Role[] = ['agent', 'supervisor', 'administrator'];
const level = (role: Role) => ROLES.indexOf(role);

type Scope = CustomRole['scope'];

/** The scopes `team` and `queues` do not include each other. */
const isWider = (was: Scope, now: Scope) => now !== was && now !== 'own' && was !== 'all';

/** Returns what one role allows beyond another. The access of a built-in role depends on the agent, and is left out. */
export function roleGains(was: NamedRole, now: NamedRole): Gain[] {
  const gains: Gain[] = [];
  const name = optionsOf('agent', 'role')[now.base]!.name;
  if (level(now.base) > level(was.base)) gains.push({ what: 'role', names: [name] });
  if (was.custom && !now.custom) gains.push({ what: 'builtIn', names: [name] });
  if (was.custom?.mask_contacts && !now.custom?.mask_contacts) gains.push({ what: 'unmasked', names: [] });
  const added = now.custom?.permissions?.filter((p) => !was.custom?.permissions?.includes(p)) ?? [];
  if (was.custom && added.length > 0) gains.push({ what: 'permissions', names: added });
  return gains;
}

/** Reports whether a role allows nothing that another one does not allow. */
export function isWithin(role: NamedRole, other: NamedRole): boolean {
  const scope = ({ base, custom }: NamedRole) => custom?.scope ?? (base === 'agent' ? 'queues' : 'all');
  return roleGains(other, role).length === 0 && !isWider(scope(other), scope(role));
}

/** Returns a function that lists the gains of a row. A new agent is compared with a plain agent in the same queues. */
export function gainsIn({ agents, queues, roles = [], teams, settings }: Centre): (row: AgentRow) => Gain[] {
  const teamsOf = { members: teamsByAgent(teams), supervisors: teamsByAgent(teams, 'supervisors') };
  const roleOf = (a: Agent): NamedRole => ({ base: a.role, custom: byId(roles).get(a.custom_role ?? '') });
  const scopeOf = (a: Agent): Scope => {
    const seesAll = settings?.open_conversations || (a.role !== 'agent' && a.access !== 'own_queues');
    return roleOf(a).custom?.scope ?? (seesAll ? 'all' : 'queues');
  };
  return ({ agent, teams: listed }) => {
    const old = byId(agents).get(agent.id) ?? { ...agent, role: 'agent', custom_role: '' };
    const scope = scopeOf(agent);
    const gains = roleGains(roleOf(old), roleOf(agent));
    const add = (what: Gain['what'], names: string[]) => names.length > 0 && gains.push({ what, names });
    const joined = (list: TeamList) =>
      listed?.[list]?.filter((name) => !teamsOf[list].get(agent.id)?.some((team) => team.name === name)) ?? [];
    if (isWider(scopeOf(old), scope)) add('scope', [optionsOf('role', 'scope')[scope]!.name]);
    if (!sameName(agent.email ?? '', old.email ?? '')) add('email', [agent.email ?? '']);
    add('supervises', joined('supervisors'));
    if (scope === 'team') add('teams', joined('members'));
    const served = agent.queues?.filter((m) => !old.queues?.some(({ queue }) => queue === m.queue)) ?? [];
    if (scope !== 'all')
      add(
        'queues',
        served.map((m) => byId(queues).get(m.queue)!.name),
      );
    return gains;
  };
}
