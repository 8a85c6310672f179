import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';
import { useEffect, useState } from 'react';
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

/** Asks for one queue after the other, because a node runs one simulation at a time. */
export function useForecasts(bodies: readonly BodyOf<'staffing'>[] | undefined): Answer & { again: () => void } {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [attempt, setAttempt] = useState(0);
  const question = bodies && JSON.stringify([bodies, attempt]);
  const [answer, setAnswer] = useState<Answer & { question: string }>();
  useEffect(() => {
    if (!question || !online) return undefined;
    const request = new AbortController();
    const show = (next: Answer) => request.signal.aborted || setAnswer({ question, ...next });
    const load = async () => {
      const [asked] = JSON.parse(question) as [BodyOf<'staffing'>[]];
      const forecasts = new Map<string, Forecast>();
      for (const [done, body] of asked.entries()) {
        if (done > 0) show({ done });
        try {
          forecasts.set(body.queue, await simulate(live, 'staffing', body, request.signal));
        } catch (error) {
          if (!(error instanceof Refusal && error.code === 'no_history')) return show({ done, error });
        }
      }
      return show({ done: asked.length, forecasts });
    };
    void load();
    return () => request.abort();
  }, [live, online, question]);
  return { done: 0, ...(answer?.question === question && answer), again: () => setAttempt(attempt + 1) };
}
