import { expect, test } from 'vitest';
import { agentPage } from './agentPage';
import type { Config } from './config';
import { Edits } from './edits';

const config = { agents: [{ id: 'agt_1', name: 'Marta Kowalczyk' }] } as Config;

test('an agent who was found stays while the name is changed', () => {
  const edits = new Edits().type(config, 'agent agt_1', 'name', 'Marta N');
  expect(agentPage(config, edits, { text: 'kowal' }).shown).toHaveLength(1);
});

test('a new agent who is open is on every page', () => {
  const edits = new Edits().begin('agent agt_2', { id: 'agt_2', name: '' });
  const paged = { ...config, agent_page: { ids: ['agt_1'], number: 2, total: 51 } };
  const { shown } = agentPage(paged, edits, { text: 'kowal', include: 'agt_2' });
  expect(shown.map((a) => a.id)).toEqual(['agt_2', 'agt_1']);
});
