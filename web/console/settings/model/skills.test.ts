import { expect, test } from 'vitest';
import type { Config } from './config';
import { Edits } from './edits';
import { skillUses, withLevel } from './skills';

const config = {
  agents: [
    { id: 'a', skills: [{ name: 'German', level: 4 }] },
    { id: 'b', skills: withLevel([{ name: 'german', level: 1 }], 'pl', 3) },
    { id: 'c', skills: [{ name: 'German', level: 1 }], deactivated: true },
  ],
  queues: [{ id: 'q', name: 'Support', language_skill_ms: 1000 }],
  inboxes: [{ topics: [{ name: 'Advice', skills: [{ name: 'GERMAN', level: 4 }, { name: 'German' }] }] }],
} as Config;
const rules = [{ name: 'VIP', actions: [{ do: 'require_skill', value: 'Tents' }] }] as Parameters<typeof skillUses>[2];

const lines = (of: Config, edits: Edits) =>
  skillUses(of, edits, rules).map((s) => [s.name, s.agents, s.topics.length, s.rules.length, s.queues.length].join());

test('skills are counted by active agent, with what requires them', () => {
  expect(lines(config, new Edits())).toEqual(['German,2,1,0,0', 'pl,1,0,0,1', 'Tents,0,0,1,0']);
});

test('unsaved changes are added to the numbers of the server', () => {
  const edits = new Edits().set(config, 'agent a', 'skills', withLevel(config.agents[0]!.skills, 'german', null));
  const large = { ...config, member_counts: {}, skill_counts: { German: 900 } };
  expect(lines(large, edits)[0]).toBe('German,899,1,0,0');
});
