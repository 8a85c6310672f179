import { expect, test } from 'vitest';
import { agentPage, allMatching } from './agentPage';
import type { Config } from './config';
import { Edits } from './edits';

const config = { agents: [{ id: 'agt_1', name: 'Marta Kowalczyk' }] } as Config;

test('an agent who was found stays while the name is changed', () => {
  const edits = new Edits().type(config, 'agent agt_1', 'name', 'Marta N');
  expect(agentPage(config, edits, { text: 'kowal' }).shown).toHaveLength(1);
});

test('a new agent is added to the first page of the server', () => {
  const edits = new Edits().begin('agent agt_2', { id: 'agt_2', name: '' });
  const ids = (number: number) =>
    agentPage({ ...config, agent_page: { ids: ['agt_1'], number, total: 51 } }, edits, {}).shown.map((a) => a.id);
  expect([ids(1), ids(2)]).toEqual([['agt_2', 'agt_1'], ['agt_1']]);
});

test.each([
  [{ role: 'agent' }, 'a'],
  [{ role: 'rol_1' }, 'b'],
  [{ queue: 'que_1' }, 'ac'],
  [{ team: 'tem_1' }, 'ab'],
  [{ team: 'tem_1', queue: 'que_1' }, 'a'],
  [{ skill: 'WELSH' }, 'b'],
  [{ skill: 'Wel' }, ''],
  [{ text: 'c@shop', details: true }, 'c'],
])('the filter %j', (query, want) => {
  const queues = [{ queue: 'que_1' }];
  const centre = {
    agents: [
      { id: 'a', name: 'A', role: 'agent', queues },
      { id: 'b', name: 'B', role: 'agent', custom_role: 'rol_1', skills: [{ name: 'Welsh', level: 1 }] },
      { id: 'c', name: 'C', role: 'supervisor', queues, email: 'c@shop.example' },
    ],
    teams: [{ id: 'tem_1', members: ['a', 'b'] }],
  } as Config;
  const found = allMatching(centre, new Edits(), query).map((a) => a.id);
  expect(found.join('')).toBe(want);
});
