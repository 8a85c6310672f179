import { type BodyOf, Refusal, type SendCommand } from '@parley/client';
import { expect, test } from 'vitest';
import { ConfigReader } from './reader';

const named = (...names: string[]) => names.map((name) => ({ id: name[0]!, name }));

/** Returns a reader of a large centre whose server gives these answers, and the requests that it has sent. */
function reading(...answers: (object | Refusal)[]) {
  const sent: unknown[] = [];
  const call = async (_: string, body: unknown) => {
    sent.push(body);
    const answer = answers.shift();
    if (answer instanceof Refusal) throw answer;
    return { queues: [], inboxes: [], agents: [], ...answer };
  };
  return { sent, reader: new ConfigReader(call as SendCommand, 'M', async () => true) };
}

test('a large centre is read with the agents that are shown, and then as changes', async () => {
  const { sent, reader } = reading(
    { version: 5, queues: named('Billing', 'Sales'), agents: named('Marta'), member_counts: {} },
    { version: 7, since_version: 5, queues: named('Orders'), agents: named('Ines', 'Marta'), member_counts: {} },
    { version: 7, agents: named('Ines', 'Marta', 'Zita') },
    { version: 8, since_version: 7, agents: [{ id: 'Z', name: 'Anna' }] },
  );
  await reader.read();
  expect([reader.want({ membersOf: ['S'] }), reader.want({ agents: ['M'] })]).toEqual([true, false]);
  expect(await reader.read()).toMatchObject({
    membersOf: ['S'],
    config: { queues: named('Billing', 'Orders', 'Sales'), agents: named('Ines', 'Marta') },
  });
  expect(reader.want('all')).toBe(true);
  await reader.read();
  const { config, membersOf } = await reader.read();
  expect([config.agents.map((a) => a.name), membersOf]).toEqual([['Anna', 'Ines', 'Marta'], undefined]);
  expect(sent).toEqual([
    { only: { agents: ['M'], members_of: [] } },
    { only: { agents: ['M'], members_of: ['S'] }, since_version: 5 },
    {},
    { since_version: 7 },
  ]);
});

test('a node of an older release is asked for everything', async () => {
  const { sent, reader } = reading(new Refusal({ code: 'unknown_field', message: '' }), { version: 5 });
  expect((await reader.read()).membersOf).toBeUndefined();
  expect(sent.at(-1)).toEqual({});
});

test('a page replaces the previous one, except for an agent who is edited while it loads', async () => {
  const sent: BodyOf<'config'>[] = [];
  const call = async (_: string, body: BodyOf<'config'>) => {
    if (sent.push(body) === 2) expect(reader.want({ agents: ['A'] })).toBe(false);
    const { agents = [], page } = body.only!;
    return { version: 1, agents: named(...agents, ...page!.text!.split('')) };
  };
  const reader: ConfigReader = new ConfigReader(call as SendCommand, 'M', async () => true);
  reader.want({ page: { text: 'AB' } });
  await Promise.all([reader.read(), reader.read()]);
  expect(sent).toHaveLength(1);
  expect(reader.want({ page: { text: 'CD' } })).toBe(true);
  expect(await reader.read()).toMatchObject({ page: { text: 'CD' }, config: { agents: named('A', 'C', 'D', 'M') } });
});
