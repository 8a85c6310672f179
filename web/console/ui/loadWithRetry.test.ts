// @vitest-environment happy-dom
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { loadWithRetry } from './loadWithRetry';

const reload = vi.fn();
let fetched = vi.fn();

beforeEach(() => {
  vi.useFakeTimers();
  sessionStorage.clear();
  document.head.innerHTML = '<script src="/console/assets/index-a.js" type="text/plain"></script>';
  vi.spyOn(location, 'reload').mockImplementation(reload);
  vi.stubGlobal('fetch', (fetched = vi.fn(async () => new Response('a page'))));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  reload.mockReset();
});

/** A part that does not come so many times. */
const after = (failures: number) => {
  let tries = 0;
  return async () => {
    if (tries++ < failures) throw new TypeError('Failed to fetch dynamically imported module');
    return 'part';
  };
};

test('a server that is away for a while is asked until it answers', async () => {
  fetched.mockRejectedValue(new TypeError('Failed to fetch'));
  const part = loadWithRetry(after(5));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(await part).toBe('part');
  expect(reload).not.toHaveBeenCalled();
});

test('a server without the part has a newer page: it is loaded, but only once', async () => {
  const part = loadWithRetry(after(5));
  await vi.advanceTimersByTimeAsync(20_000);
  expect(reload).toHaveBeenCalledTimes(1);
  expect(await part).toBe('part');
});
