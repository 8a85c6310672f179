import { expect, test } from 'vitest';
import { type ConsoleConfig, namesOf } from '../session/centre';
import { ConfigReader } from '../settings/model/reader';
import { sortedByName } from './names';

const fromServer = ['Queue 1', 'Queue 10', 'Queue 100', 'Queue 2', 'Zulu', 'billing', 'Ärger'];
const want = ['Ärger', 'billing', 'Queue 1', 'Queue 2', 'Queue 10', 'Queue 100', 'Zulu'];
const list = fromServer.map((name) => ({ id: name, name }));
const names = (all: readonly { name: string }[] = []) => all.map(({ name }) => name);

test('names are in the order of the alphabet, and their numbers in that of their values', () => {
  expect(names(sortedByName(list))).toEqual(want);
});

test('the menus have that order, but the teams that one supervises come first', () => {
  const config = {
    centre: { queues: list },
    teams: list,
    supervised_teams: ['Zulu'],
    inboxes: list,
    labels: list,
    attributes: list,
    skills: fromServer,
  };
  const { centre, properties } = namesOf(config as unknown as ConsoleConfig, []);
  const { inboxes, labels, attributes, skills, teams } = properties;
  for (const all of [centre.queues, inboxes, labels, attributes]) expect(names(all)).toEqual(want);
  expect(skills).toEqual(want);
  expect(names(teams)).toEqual(['Zulu', ...want.slice(0, -1)]);
});

test.each([false, true])('the settings have that order; large centre: %s', async (large) => {
  const call = async () => ({ queues: list, teams: list, agents: list });
  const { config } = await new ConfigReader(call as never, 'self', async () => large).read();
  for (const all of [config.queues, config.teams, config.agents]) expect(names(all)).toEqual(want);
});
