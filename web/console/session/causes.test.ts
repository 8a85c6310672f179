import type { Row } from '@parley/client';
import { expect, test, vi } from 'vitest';
import { Refusal } from '../../client/errors';

vi.mock('@parley/client', () => import('../../client'));
const { canReopen, clearWithCause, offline } = await import('./causes');
const { Store } = await import('./store');

const look = () => new Promise((go) => setTimeout(go));

test('a message goes with its cause, and waits for one that is still to come', async () => {
  const store = new Store();
  clearWithCause(store);
  store.set({ current: 'c1' }); // told of at once
  const row = (more: Partial<Row>) => void store.put('rows', 'c1', { conv: 'c1', status: 'open', ...more } as Row);
  row({});
  store.set({ toast: { id: 1, words: 'Anna resolved', cause: canReopen('c1') } });
  await look();
  expect(store.state.toast).not.toBeNull();
  row({ resolve_at: 10 });
  await look();
  expect(store.state.toast).not.toBeNull();
  row({ status: 'closed' });
  await look();
  expect(store.state.toast).toBeNull();
});

test('what failed without a connection is not said once it is back', async () => {
  const store = new Store();
  clearWithCause(store);
  store.set({
    net: { kind: 'waiting', since: 1, retryAt: 2 },
    refused: { conv: 'c1', words: 'No connection', cause: offline(new Refusal({ code: 'disconnected', message: '' })) },
  });
  await look();
  expect(store.state.refused).not.toBeNull();
  store.set({ net: { kind: 'online' } });
  await look();
  expect(store.state.refused).toBeNull();
});
