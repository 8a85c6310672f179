import { expect, test } from 'vitest';
import { activeIn, activeInboxes, type Config } from '../settings/model/config';
import { type Input, Vocabulary } from './vocabulary';

const offered = ({ options }: Input) => [...options!.values()].filter((o) => !o.hidden).map((o) => o.id);

test('a rule is offered only assignees who can reply', () => {
  const config = {
    roles: [{ id: 'auditor' }, { id: 'trainee', permissions: ['conversation.reply'] }],
    agents: [{ id: 'ana' }, { id: 'bo', custom_role: 'auditor' }, { id: 'cy', custom_role: 'trainee' }],
  } as Config;
  const vocabulary = new Vocabulary(config, []);
  expect(offered(vocabulary.actionInput('assign'))).toEqual(['ana', 'cy']);
  expect(offered(vocabulary.fieldInput('agent'))).toEqual(['ana', 'bo', 'cy']);
});

test('the queue and the inbox of the probe are no choice', () => {
  const config = {
    queues: [{ id: 'que_ff6c6f61640000000000000300000001' }, { id: 'sales' }],
    inboxes: [{ id: 'inb_ff6c6f61640000000000000000000005' }, { id: 'shop' }],
  } as Config;
  const vocabulary = new Vocabulary(config, []);
  expect(offered(vocabulary.actionInput('transfer'))).toEqual(['sales']);
  expect(offered(vocabulary.fieldInput('queue'))).toEqual(['sales']);
  expect(offered(vocabulary.fieldInput('inbox'))).toEqual(['shop']);
  expect([...activeIn(config), ...activeInboxes(config)].map((o) => o.id)).toEqual(['sales', 'shop']);
});
