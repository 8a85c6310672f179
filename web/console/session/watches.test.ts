import { Refusal } from '@parley/client';
import { afterEach, expect, test, vi } from 'vitest';
import { Watches } from './watches';

afterEach(() => void vi.useRealTimers());

test('a refused watch is sent again until it is accepted', async () => {
  vi.useFakeTimers();
  const send = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error('busy')).mockResolvedValue();
  new Watches(send, () => true).add({ view: 'queues' });
  await vi.runAllTimersAsync();
  expect(send.mock.calls).toEqual([
    ['watch', { view: 'queues' }],
    ['watch', { view: 'queues' }],
  ]);
});

test('the figures of queues are watched only while a part of the page shows them', async () => {
  const send = vi.fn<() => Promise<void>>().mockResolvedValue();
  const watches = new Watches(send, () => true);
  watches.add({ view: 'queues', waiting_only: true });
  watches.add({ view: 'queues' })();
  await Promise.resolve();
  expect(send.mock.calls).toEqual([
    ['watch', { view: 'queues', waiting_only: true }],
    ['watch', { view: 'queues' }],
    ['watch', { view: 'queues', waiting_only: true }],
  ]);
});

test('a node of 0.4.0 gets the watch of queues again at once, with the figures', async () => {
  const unknown = new Refusal({ code: 'unknown_field', message: '' });
  const send = vi.fn<() => Promise<void>>().mockRejectedValueOnce(unknown).mockResolvedValue();
  new Watches(send, () => true).add({ view: 'queues', waiting_only: true });
  await Promise.resolve();
  expect(send).toHaveBeenLastCalledWith('watch', { view: 'queues' });
});
