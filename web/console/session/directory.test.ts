import type { Connection } from '@parley/client';
import { afterEach, expect, test, vi } from 'vitest';
import { Directory } from './directory';
import { Store } from './store';

afterEach(() => void vi.useRealTimers());

test('a refresh forgets the agents of old answers, unless a page uses them', async () => {
  vi.useFakeTimers();
  const config = { centre: { queues: [] }, agents: [], more_agents: true };
  const call = async (cmd: string, { text, etag }: { text?: string; etag?: string }) =>
    cmd === 'agents' ? { agents: [{ id: text, name: text }] } : { etag: 'one', ...(!etag && { config }) };
  const store = new Store();
  const directory = new Directory({ call } as Pick<Connection, 'call'>, store);
  const known = () => store.state.centre?.agents.map((a) => a.name);
  directory.keep({ text: 'Ana' });
  await directory.find({ text: 'Bo' });
  await directory.refresh(0);
  expect(known()).toEqual(['Ana', 'Bo']);
  vi.advanceTimersByTime(60_000);
  await directory.refresh(0);
  expect(known()).toEqual(['Ana']);
});
