import { Refusal } from '@parley/client';
import { useEffect, useEffectEvent, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import type { Ask } from './load';

interface Result<T> {
  value?: T;
  error?: unknown;
  /** The time at which it was requested. */
  at: number;
}

export interface Loaded<T> {
  /** It is undefined while the reports are loading. */
  result: Result<T> | undefined;
  /** The latest result, which may be that of an earlier subject. */
  latest: Result<T> | undefined;
  again: () => void;
}

/** Reports whether the server has refused the period or the size of a report. Another attempt would be refused too. */
export const isInvalid = (error: unknown): boolean => error instanceof Refusal && error.code === 'invalid';

/**
 * Loads reports whenever the JSON of `subject` changes, and again after a reconnect. `load` gets the time of the
 * request. Once its result is no longer needed, its further requests are not sent.
 */
export function useReports<T>(subject: unknown, load: (ask: Ask, now: number) => Promise<T>): Loaded<T> {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [attempt, setAttempt] = useState(0);
  const key = JSON.stringify([subject, attempt]);
  const [latest, setLatest] = useState<Result<T> & { key: string }>();
  const start = useEffectEvent(load);
  useEffect(() => {
    if (!online) return undefined;
    const needed = new AbortController();
    const at = Math.ceil(live.now());
    const ask: Ask = async (body) => {
      needed.signal.throwIfAborted();
      return live.connection.call('reports', body);
    };
    start(ask, at).then(
      (value) => needed.signal.aborted || setLatest({ key, at, value }),
      (error: unknown) => needed.signal.aborted || setLatest({ key, at, error }),
    );
    return () => needed.abort();
  }, [live, online, key]);
  return { result: latest?.key === key ? latest : undefined, latest, again: () => setAttempt(attempt + 1) };
}
