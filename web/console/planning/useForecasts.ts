import { useEffect, useRef, useState } from 'react';
import { dateOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { type Forecast, ForecastCache, type Request } from './forecastCache';
import { simulate } from './simulate';
import { queuesToAskTogether, type Together } from './staffingGroups';

interface Answer {
  /** The number of queues, or then of groups, that the server has answered. */
  done: number;
  /** The number of groups, while they are planned. */
  groupCount?: number;
  /** By queue, when all are answered. Queues without a history are left out. */
  forecasts?: ReadonlyMap<string, Forecast>;
  /** The plans of the queues that share their agents, when all are answered. */
  together?: readonly Together[];
  error?: unknown;
}

/** A cache ends with its session, which is also replaced when the agent's role changes. */
const caches = new WeakMap<Live, ForecastCache>();

function cacheOf(live: Live): ForecastCache {
  if (!caches.has(live)) caches.set(live, new ForecastCache(() => live.now()));
  return caches.get(live)!;
}

/**
 * Loads the forecasts of queues, and then the plans of their groups. Those of an earlier visit are used again if the
 * day and the configuration are the same. Leaving the page stops the requests, because they would keep the node's
 * simulator from other people.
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
      const loadAll = (some: Request[], groupCount?: number) =>
        cacheOf(live).load({
          requests: some,
          basis: `${day} ${configVersion.current}`,
          ask: (request) => simulate(live, 'staffing', request, signal),
          progress: (done) => show({ done, groupCount }),
          signal,
        });
      const forecasts = await loadAll(asked);
      const ofGroups = queuesToAskTogether(forecasts).map((queue) => ({ ...asked[0], queue, together: true }));
      const groups = await loadAll(ofGroups, ofGroups.length);
      show({ done: asked.length, forecasts, together: [...groups.values()].flatMap((f) => f.together ?? []) });
    };
    load().catch((error: unknown) => show({ done: 0, error }));
    return () => needed.abort();
  }, [live, online, question]);
  return { done: 0, ...(answer?.question === question && answer), again: () => setAttempt(attempt + 1) };
}
