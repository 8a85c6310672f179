import { Refusal } from '@parley/client';
import { beforeEach, expect, test } from 'vitest';
import { type Forecast, ForecastCache, type Request } from './forecastCache';

const MINUTE = 60_000;

let now: number;
let cache: ForecastCache;

beforeEach(() => {
  now = 0;
  cache = new ForecastCache(() => now);
});

interface Options {
  basis?: string;
  week?: 'this';
  /** Runs before a request is answered. */
  before?: (queue: string, leave: () => void) => void;
}

/** Loads some queues. The queue `new` has no history. */
async function load(queues: string[], { basis = '', week, before }: Options = {}) {
  const page = new AbortController();
  const seen = { asked: [] as string[], progress: [] as number[], mostAtOnce: 0 };
  let running = 0;
  const ask = async ({ queue }: Request) => {
    seen.asked.push(queue);
    seen.mostAtOnce = Math.max(seen.mostAtOnce, ++running);
    await Promise.resolve();
    running--;
    before?.(queue, () => page.abort());
    if (queue === 'new') throw new Refusal({ code: 'no_history', message: '' });
    return {} as Forecast;
  };
  const requests = queues.map((queue) => ({ queue, week }));
  const progress = (done: number) => seen.progress.push(done);
  const forecasts = await cache.load({ requests, basis, ask, progress, signal: page.signal }).catch(() => undefined);
  return { ...seen, answered: forecasts && [...forecasts.keys()] };
}

const queues = (n: number) => Array.from({ length: n }, (_, i) => `q${i}`);

test('two queues are asked for at once, and none twice', async () => {
  expect(await load(['a', 'new', 'b'])).toMatchObject({ answered: ['a', 'b'], mostAtOnce: 2 });
  await load(['a'], { week: 'this' });
  expect(await load(['a', 'new', 'b'])).toMatchObject({ answered: ['a', 'b'], asked: [], progress: [] });
});

test.each<[string, Options['before']]>([
  ['the page was left', (queue, leave) => queue === 'q6' && leave()],
  [
    'a failure',
    (queue) => {
      if (queue === 'q6') throw new Error('internal');
    },
  ],
])('a total stops and continues after %s', async (_, before) => {
  const first = await load(queues(20), { before });
  expect(first.answered).toBeUndefined();
  expect(first.asked.length).toBeLessThan(10);
  const second = await load(queues(20));
  expect(second.asked[0]).toBe('q6');
  expect(second.progress[0]).toBeGreaterThanOrEqual(6);
  expect(second.answered).toEqual(queues(20));
});

test.each([
  { name: 'a minute', after: MINUTE, basis: '', want: ['new'] },
  { name: 'half an hour', after: 30 * MINUTE, basis: '', want: ['a', 'new'] },
  { name: 'a change of the day or the settings', after: 0, basis: 'other', want: ['a', 'new'] },
])('what is asked for again after $name', async ({ after, basis, want }) => {
  await load(['a', 'new']);
  now += after;
  expect((await load(['a', 'new'], { basis })).asked).toEqual(want);
});

test('a full cache drops what was not used for the longest time', async () => {
  await load(queues(1_000));
  await load(['q0']);
  await load(['a']);
  expect((await load(['q0', 'q1', 'q2', 'a'])).asked).toEqual(['q1']);
  expect((await load(queues(1_200))).answered).toHaveLength(1_200);
});
