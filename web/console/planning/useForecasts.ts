import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import { simulate } from './simulate';

export type Forecast = AnswerOf<'staffing'>;

interface Answer {
  /** The number of queues that the server has answered. */
  done: number;
  /** By queue, when all are answered. Queues without a history are left out. */
  forecasts?: ReadonlyMap<string, Forecast>;
  error?: unknown;
}

/** The latest answer for a queue. It has no forecast if the queue has no history. */
interface Known {
  body: string;
  at: number;
  forecast: Forecast | undefined;
}

/** How long an answer is used again. */
const FRESH_MS = 1_800_000;

const noHistory = (error: unknown): undefined => {
  if (!(error instanceof Refusal && error.code === 'no_history')) throw error;
};

/**
 * Asks for one queue after the other, because a node runs one simulation at a time. The answers are kept, so the total
 * of many queues continues after a failure, and is back at once after a look at one of them.
 */
export function useForecasts(bodies: readonly BodyOf<'staffing'>[] | undefined): Answer & { again: () => void } {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [attempt, setAttempt] = useState(0);
  const question = bodies && JSON.stringify([bodies, attempt]);
  const [answer, setAnswer] = useState<Answer & { question: string }>();
  const known = useRef(new Map<string, Known>());
  useEffect(() => {
    if (!question || !online) return undefined;
    const request = new AbortController();
    const show = (next: Answer) => request.signal.aborted || setAnswer({ question, ...next });
    const load = async () => {
      const [asked] = JSON.parse(question) as [BodyOf<'staffing'>[]];
      const forecasts = new Map<string, Forecast>();
      for (const [done, body] of asked.entries()) {
        let last = known.current.get(body.queue);
        if (last?.body !== JSON.stringify(body) || last.at < live.now() - FRESH_MS) {
          if (done > 0) show({ done });
          try {
            const forecast = await simulate(live, 'staffing', body, request.signal).catch(noHistory);
            last = { body: JSON.stringify(body), at: live.now(), forecast };
          } catch (error) {
            return show({ done, error });
          }
          known.current.set(body.queue, last);
        }
        if (last.forecast) forecasts.set(body.queue, last.forecast);
      }
      return show({ done: asked.length, forecasts });
    };
    void load();
    return () => request.abort();
  }, [live, online, question]);
  return { done: 0, ...(answer?.question === question && answer), again: () => setAttempt(attempt + 1) };
}
