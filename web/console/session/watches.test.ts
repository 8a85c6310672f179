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
