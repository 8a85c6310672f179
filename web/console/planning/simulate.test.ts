// @vitest-environment happy-dom
import { afterEach, expect, test, vi } from 'vitest';
import { simulate } from './simulate';

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  { codes: ['simulation_running', 'busy'], want: 'done' },
  { codes: ['simulation_running', 'no_history'], want: 'no_history' },
  { codes: ['busy', 'busy', 'busy'], want: 'busy' },
  { codes: ['busy', 'busy'], aborted: true, want: 'no_connection' },
])('after the refusals $codes the result is $want', async ({ codes, aborted, want }) => {
  vi.useFakeTimers();
  let sent = 0;
  vi.stubGlobal('fetch', async (_: string, { signal }: RequestInit) => {
    signal!.throwIfAborted();
    const code = codes[sent++];
    return { ok: !code, json: async () => (code ? { code } : 'done') };
  });
  const request = new AbortController();
  const live = { access: { authorization: () => '' } };
  const result = simulate(live as never, 'staffing', { queue: 'q' }, request.signal).catch(
    (e: { code: string }) => e.code,
  );
  await vi.advanceTimersByTimeAsync(1);
  if (aborted) request.abort();
  await vi.runAllTimersAsync();
  expect(await result).toBe(want);
});
