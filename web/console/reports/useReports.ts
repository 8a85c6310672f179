import { type BodyOf, Refusal } from '@parley/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import type { Query, Report } from './report';

/** The number of reports of one list that are requested at the same time. A session may have 16 requests that read. */
const AT_ONCE = 2;

interface Answer {
  /** One for each query, or undefined for one that has failed. */
  reports: (Report | undefined)[];
  /** The time at which they were requested. */
  at: number;
  /** The first error. */
  error?: unknown;
}

export interface Loaded {
  /** It is undefined while the reports are loading. */
  answer?: Answer;
  again: () => void;
}

/** Reports whether the server has refused the period or the size of a report. Another attempt would be refused too. */
export const isInvalid = (error: unknown): boolean => error instanceof Refusal && error.code === 'invalid';

/**
 * Loads several reports, and again after a reconnect. `queriesAt` returns the queries for the time of the request. A
 * query that is there twice is sent once, and none is sent after an invalid one.
 */
export function useReports(queriesAt: (now: number) => readonly Query[]): Loaded {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [attempt, setAttempt] = useState(0);
  const key = JSON.stringify([queriesAt(0), attempt]);
  const [answer, setAnswer] = useState<Answer & { key: string }>();
  const bodiesAt = useEffectEvent((now: number) => queriesAt(now).map((query) => JSON.stringify(query)));
  useEffect(() => {
    if (!online) return undefined;
    let outdated = false;
    const at = Math.ceil(live.now());
    const bodies = bodiesAt(at);
    const left = [...new Set(bodies)];
    const got = new Map<string, Report>();
    const errors: unknown[] = [];
    const load = async (): Promise<void> => {
      const body = left.shift();
      if (body === undefined || outdated || errors.some(isInvalid)) return;
      await live.connection.call('report', JSON.parse(body) as BodyOf<'report'>).then(
        (report) => got.set(body, report),
        (error: unknown) => errors.push(error),
      );
      await load();
    };
    void Promise.all(Array.from({ length: AT_ONCE }, load)).then(
      () => outdated || setAnswer({ key, at, reports: bodies.map((body) => got.get(body)), error: errors[0] }),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, key]);
  return { answer: answer?.key === key ? answer : undefined, again: () => setAttempt(attempt + 1) };
}
