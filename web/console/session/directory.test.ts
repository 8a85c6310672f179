import type { Connection } from '@parley/client';
import { afterEach, expect, test, vi } from 'vitest';
import { Directory } from './directory';
import { fakeSubscriptions } from './fakeSubscriptions';
import { Store } from './store';

afterEach(() => void vi.useRealTimers());

test('a large centre has the own colleagues, and forgets the agents of old answers unless a page uses them', async () => {
  vi.useFakeTimers();
  const agents = (name?: string) => [{ id: name, name }];
  const { subscriptions, push } = fakeSubscriptions(({ part, text }: { part?: string; text?: string }) => {
    if (part === 'shared') return { config: { centre: { queues: [] }, agents: [], more_agents: true } };
    return part === 'own' ? { config: { agents: agents('Cy') } } : { agents: agents(text) };
  });
  const store = new Store();
  const directory = new Directory({} as Connection, subscriptions, store);
  const known = () => store.state.centre?.agents.map((a) => a.name);
  await directory.loaded();
  expect(known()).toEqual(['Cy']);
  directory.watch({ text: 'Ana' }, () => {});
  const close = directory.watch({ text: 'Bo' }, () => {});
  await push();
  close();
  await push();
  expect(known()).toEqual(['Ana', 'Bo', 'Cy']);
  vi.advanceTimersByTime(60_000);
  await push();
  expect(known()).toEqual(['Ana', 'Cy']);
});
