import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import type { Query, Report } from './report';

/** So many reports of one list are requested at the same time. A session may have 16 requests that read. */
const AT_ONCE = 2;

export interface Loaded {
  /** One for each query; undefined while they are loading. */
  reports?: Report[];
  error?: unknown;
}

/** Loads several reports. A query that is there twice is sent once. */
export function useReports(queries: readonly Query[]): Loaded {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const key = JSON.stringify(queries);
  const [answer, setAnswer] = useState<Loaded & { key: string }>();
  useEffect(() => {
    if (!online) return undefined;
    let outdated = false;
    const bodies = (JSON.parse(key) as Query[]).map((query) => JSON.stringify(query));
    const left = [...new Set(bodies)];
    const got = new Map<string, Report>();
    const load = async (): Promise<void> => {
      const body = left.shift();
      if (body === undefined || outdated) return;
      got.set(body, await live.connection.call('report', JSON.parse(body) as BodyOf<'report'>));
      await load();
    };
    Promise.all(Array.from({ length: AT_ONCE }, load)).then(
      () => outdated || setAnswer({ key, reports: bodies.map((body) => got.get(body)!) }),
      (error: unknown) => outdated || setAnswer({ key, error }),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, key]);
  return answer?.key === key ? answer : {};
}
