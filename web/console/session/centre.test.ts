import { expect, test } from 'vitest';
import { type ConsoleConfig, withChanges } from './centre';

const named = (id: string, name: string) => ({ id, name });
const config: ConsoleConfig = {
  centre: {
    name: 'Shop',
    zone: 'UTC',
    queues: [named('que_1a', 'Billing'), named('que_1b', 'Orders'), named('que_2a', 'Sales')],
    agents: [],
    break_reasons: [],
  },
  agents: [],
  labels: [],
  attributes: [],
  skills: ['German'],
  required: {},
  unserved: ['que_1a'],
};

test('a part replaces the elements with its ending, and the list stays sorted', () => {
  const { centre } = withChanges(config, [{ field: 'queues', id_ending: 'a', value: [named('que_1a', 'Payments')] }]);
  expect(centre.queues).toEqual([named('que_1b', 'Orders'), named('que_1a', 'Payments')]);
});

test('other parts replace or remove a field, and the centre keeps its queues', () => {
  const changed = withChanges(config, [
    { field: 'centre', value: { ...config.centre, name: 'Store', queues: [] } },
    { field: 'unserved' },
  ]);
  expect(changed).toEqual({ ...config, centre: { ...config.centre, name: 'Store' }, unserved: undefined });
});
