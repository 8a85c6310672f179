import { expect, test } from 'vitest';
import { activeRequirements, skillsText, skillNames, unmet } from './skills';

const agents = [
  { skills: [{ name: 'German', level: 2 }] },
  { skills: [{ name: 'Tents', level: 5 }] },
  { skills: [{ name: 'german', level: 3 }] },
  { skills: [{ name: 'Polish', level: 5 }], deactivated: true },
  {},
];

test('each skill of an active agent is named once', () => {
  expect(skillNames(agents)).toEqual(['German', 'Tents']);
});

test.each([
  ['nothing is required', [], ''],
  ['the level is reached, in another spelling', [{ name: 'GERMAN', level: 3 }], ''],
  ['the level is too high', [{ name: 'German', level: 4 }, { name: 'Tents' }], 'German 4+'],
  ['only a deactivated agent has it', [{ name: 'Polish' }], 'Polish'],
  ['nobody has both', [{ name: 'German' }, { name: 'Tents' }], 'German and Tents'],
])('unmet requirements: %s', (_, required, want) => {
  expect(skillsText(unmet(required, agents))).toBe(want);
});

test('a requirement no longer applies from its end on', () => {
  const required = [{ name: 'German', for_ms: 1_000, until: 5_000 }, { name: 'Tents' }];
  expect([activeRequirements(required, 4_999).length, activeRequirements(required, 5_000)]).toEqual([
    2,
    [{ name: 'Tents' }],
  ]);
});
