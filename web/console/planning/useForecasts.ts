import { useEffect, useRef, useState } from 'react';
import { dateOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { type Forecast, ForecastCache, type Request } from './forecastCache';
import { simulate } from './simulate';

interface Answer {
  /** The number of queues that the server has answered. */
  done: number;
  /** By queue, when all are answered. Queues without a history are left out. */
  forecasts?: ReadonlyMap<string, Forecast>;
  error?: unknown;
}

/** A cache ends with its session, which is also replaced when the agent's role changes. */
const caches = new WeakMap<Live, ForecastCache>();

function cacheOf(live: Live): ForecastCache {
  if (!caches.has(live)) caches.set(live, new ForecastCache(() => live.now()));
  return caches.get(live)!;
}

/**
 * Loads the forecasts of queues. Those of an earlier visit are used again if the day and the configuration are the
 * same. Leaving the page stops the requests, because they would keep the node's simulator from other people.
 */
export function useForecasts(requests: readonly Request[] | undefined): Answer & { again: () => void } {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const today = dateOf(useNow(60_000), useZone());
  const [attempt, setAttempt] = useState(0);
  const question = requests && JSON.stringify([requests, today, attempt]);
  const [answer, setAnswer] = useState<Answer & { question: string }>();
  // It is read once for each visit. Otherwise every edit of an agent in a large centre would start the total again.
  const configVersion = useRef<number>(undefined);
  useEffect(() => {
    if (!question || !online) return undefined;
    const needed = new AbortController();
    const { signal } = needed;
    const show = (next: Answer) => signal.aborted || setAnswer({ question, ...next });
    const load = async () => {
      const [asked, day] = JSON.parse(question) as [Request[], string];
      configVersion.current ??= (await live.connection.call('config', { only: {} })).version;
      const forecasts = await cacheOf(live).load({
        requests: asked,
        basis: `${day} ${configVersion.current}`,
        ask: (request) => simulate(live, 'staffing', request, signal),
        progress: (done) => show({ done }),
        signal,
      });
      show({ done: asked.length, forecasts });
    };
    load().catch((error: unknown) => show({ done: 0, error }));
    return () => needed.abort();
  }, [live, online, question]);
  return { done: 0, ...(answer?.question === question && answer), again: () => setAttempt(attempt + 1) };
}
