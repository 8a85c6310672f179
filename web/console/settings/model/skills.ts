import type { components } from '../../../client/gen/api';
import { compareNames } from '../../format/names';
import { type Skill, skillKey } from '../../skills/skills';
import { type Agent, byId, type Config, idOf, type Inbox, kindOf, type Queue } from './config';
import type { Edits } from './edits';

type Rule = Pick<components['schemas']['Rule'], 'id' | 'name' | 'actions'>;

/** The level at which a skill is given unless another one is chosen. */
export const USUAL_LEVEL = 3;

export const levelOf = (agent: Pick<Agent, 'skills'>, name: string): number | undefined =>
  agent.skills?.find((s) => skillKey(s.name) === skillKey(name))?.level;

/** Returns an agent's skills with another level of one of them; null removes that skill. */
export function withLevel(skills: readonly Skill[] = [], name: string, level: number | null): Skill[] {
  const at = skills.findIndex((s) => skillKey(s.name) === skillKey(name));
  if (level === null) return skills.filter((_, i) => i !== at);
  return at < 0 ? [...skills, { name, level }] : skills.with(at, { ...skills[at]!, level });
}

/** A skill, with the number of active agents who have it and what requires it. */
export interface SkillUse {
  name: string;
  agents: number;
  topics: { inbox: Inbox; topic: string }[];
  rules: Rule[];
  /** The queues that require the customer's language, if the skill is named like the code of one. */
  queues: Queue[];
}

/** Returns the skills that agents have or that something requires, by name. Unsaved changes of agents are counted. */
export function skillUses(config: Config, edits: Edits, rules: readonly Rule[] = []): SkillUse[] {
  const uses = new Map<string, SkillUse>();
  const of = (name: string) => {
    const key = skillKey(name);
    if (!uses.has(key)) {
      const queues = isLanguage(key) ? config.queues.filter((q) => q.language_skill_ms && !q.archived) : [];
      uses.set(key, { name, agents: 0, topics: [], rules: [], queues });
    }
    return uses.get(key)!;
  };
  const add = (agent: Agent | undefined, n: number) => {
    for (const { name } of agent?.deactivated ? [] : (agent?.skills ?? [])) if (name) of(name).agents += n;
  };
  if (config.member_counts) for (const [name, n] of Object.entries(config.skill_counts ?? {})) of(name).agents = n;
  else for (const agent of config.agents) add(agent, 1);
  for (const key of edits.keys.filter((k) => kindOf(k) === 'agent')) {
    add(byId(config.agents).get(idOf(key)), -1);
    add(edits.of(config, key) as Agent | undefined, 1);
  }
  for (const inbox of config.inboxes)
    for (const { name: topic, skills = [] } of inbox.topics ?? [])
      for (const use of new Set(skills.map((s) => of(s.name)))) use.topics.push({ inbox, topic });
  for (const rule of rules)
    for (const use of new Set(rule.actions.filter((a) => a.do === 'require_skill').map((a) => of(a.value))))
      use.rules.push(rule);
  return [...uses.values()].sort((a, b) => compareNames(a.name, b.name));
}

const isLanguage = (name: string) =>
  /^[a-z]{2,3}$/.test(name) && !!new Intl.DisplayNames('en', { type: 'language', fallback: 'none' }).of(name);
