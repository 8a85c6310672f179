import type { components } from '../../client/gen/api';
import { compareNames } from '../format/names';
import { durationText } from '../format/units';
import { t, tag } from '../i18n';

export type Skill = components['schemas']['Skill'];
export type Requirement = components['schemas']['Requirement'];
type Holder = { skills?: readonly Skill[]; deactivated?: boolean };

/** The limits of engine/centre/skill.go. */
export const LEVELS = [1, 2, 3, 4, 5] as const;
export const MAX_NAME = 50;
export const MAX_REQUIREMENTS = 10;

/** Returns the form in which names are compared, so that "German" and "german" are one skill. */
export const skillKey = (name: string): string => name.trim().normalize('NFKC').toLowerCase();

/** Returns the sorted names of the skills that active agents have, each in its first spelling. */
export function skillNames(agents: readonly Holder[]): string[] {
  const names = new Map<string, string>();
  for (const { name } of agents.flatMap((a) => (a.deactivated ? [] : (a.skills ?? []))))
    if (name !== '' && !names.has(skillKey(name))) names.set(skillKey(name), name);
  return [...names.values()].sort(compareNames);
}

/**
 * Returns the requirements that none of the agents meets. If each is met by somebody but nobody meets all, it returns
 * all of them.
 */
export function unmet(required: readonly Requirement[], agents: readonly Holder[]): readonly Requirement[] {
  const active = agents.filter((a) => !a.deactivated);
  const meets = (a: Holder, r: Requirement) =>
    a.skills?.some((s) => skillKey(s.name) === skillKey(r.name) && s.level >= (r.level ?? 1));
  const missing = required.filter((r) => !active.some((a) => meets(a, r)));
  return missing.length > 0 || active.some((a) => required.every((r) => meets(a, r))) ? missing : required;
}

/** Returns the requirements of a conversation that have not been dropped yet. */
export const activeRequirements = (required: readonly Requirement[] | undefined, now: number): Requirement[] =>
  (required ?? []).filter((r) => !r.until || now < r.until);

/** Formats a skill with its lowest level: `German 3+`, or `German` if any level will do. */
export const skillText = ({ name, level = 1 }: Requirement): string => (level > 1 ? `${name} ${level}+` : name);

/** Formats skills that are required together: `German 3+ and Tents`. */
export const skillsText = (required: readonly Requirement[]): string =>
  new Intl.ListFormat(tag()).format(required.map(skillText));

/** Formats requirements with their times: `German 3+ for 2 min, Tents`. */
export const requirementsText = (required: readonly Requirement[]): string =>
  required
    .map((r) => (r.for_ms ? t('skillFor', { skill: skillText(r), time: durationText(r.for_ms) }) : skillText(r)))
    .join(', ');
