// The column "role" of the agents' file, which has both the built-in roles and the custom ones.
import { nameKey } from '../../files/readCsv';
import type { CustomRole, Role } from './config';
import { optionsOf } from './fields';

/** A role that a cell can mean. */
export interface NamedRole {
  base: Role;
  custom?: CustomRole;
}

export const CUSTOM = '(custom)';
export const BUILT_IN = '(built-in)';

/** The names of the built-in roles in all languages, because another console may read the file. */
const BUILT_IN_NAMES = new Set([
  ...'agent agente conseiller konsultant موظف'.split(' '),
  ...'supervisor superviseur kierownik مشرف'.split(' '),
  ...'admin administrator administrador administrateur مسؤول'.split(' '),
]);

/** Reports whether a name ends with the kind of a role. */
export const hasKind = (name: string): boolean => [CUSTOM, BUILT_IN].some((kind) => nameKey(name).endsWith(kind));

/** Returns the name of a role, with its kind behind it if the name alone could mean another role. */
export function writeRole({ base, custom }: NamedRole, roles: readonly CustomRole[]): string {
  if (!custom) return roles.some(({ name }) => nameKey(name) === base) ? `${base} ${BUILT_IN}` : base;
  const unclear = BUILT_IN_NAMES.has(nameKey(custom.name)) || hasKind(custom.name);
  return unclear ? `${custom.name} ${CUSTOM}` : custom.name;
}

/** Returns all roles that a cell can mean, also archived ones. */
export function rolesNamed(cell: string, roles: readonly CustomRole[]): NamedRole[] {
  const key = nameKey(cell);
  const means = (name: string, kind: string) =>
    key === nameKey(name) || (key.endsWith(kind) && nameKey(key.slice(0, -kind.length)) === nameKey(name));
  const builtIn = Object.entries(optionsOf('agent', 'role'))
    .filter(([word, { name }]) =>
      [word, name, word === 'administrator' ? 'admin' : word].some((n) => means(n, BUILT_IN)),
    )
    .map(([word]) => ({ base: word as Role }));
  const custom = roles.filter(({ name }) => means(name, CUSTOM)).map((role) => ({ base: role.base, custom: role }));
  return [...builtIn, ...custom];
}
