import type { BodyOf } from '@parley/client';
import { useEffect, useState, useSyncExternalStore } from 'react';
import { type ReportRow, todayOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { pollInterval } from '../session/pollInterval';
import { type Answered, answeredOf, type Today, todayByQueue } from './alerts';
import type { Scope } from './useScope';

/** How often today's figures are loaded, except in a large centre. The counters of a queue do not begin at midnight. */
const AGAIN_MS = 15_000;
/** This would be the rate if every agent were a supervisor. */
const LOADS_PER_SECOND = 100;
const LATELY_MS = 30 * 60_000;

export interface ServiceLevel {
  /** Since midnight in the time zone of the centre. */
  today: Today;
  /** The same for each queue that had a chat. */
  queues: ReadonlyMap<string, Today>;
  /** In the last 30 minutes. */
  lately: Answered;
}

/**
 * Returns today's figures of a scope, or of all queues that the reader sees; null while they are not known. A hidden tab
 * loads them only with `whileHidden`.
 */
export function useServiceLevel(scope: Scope | undefined, whileHidden: boolean): ServiceLevel | null {
  const queues = useTodaysFigures(true, whileHidden);
  const lately = useLoaded(loadLately, true, whileHidden);
  if (!queues || !lately) return null;
  const today = { within: 0, abandoned: 0, all: 0 };
  for (const [queue, one] of queues)
    if (!scope || scope.queues.has(queue))
      for (const of of ['within', 'abandoned', 'all'] as const) today[of] += one[of];
  return { today, queues, lately: answeredOf(lately.filter(inScope(scope))) };
}

/** Returns today's figures by queue; undefined while they are not known or not wanted. */
export const useTodaysFigures = (wanted: boolean, whileHidden: boolean) =>
  useLoaded(loadTodayOnce, wanted, whileHidden);

function onVisibilityChange(changed: () => void): () => void {
  document.addEventListener('visibilitychange', changed);
  return () => document.removeEventListener('visibilitychange', changed);
}

/** Loads figures for the time up to `until`, when they will be loaded again. */
type Load<T> = (live: Live, now: number, until: number, zone: string) => Promise<T>;

function useLoaded<T>(load: Load<T>, wanted: boolean, whileHidden: boolean): T | undefined {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const hidden = useSyncExternalStore(onVisibilityChange, () => document.hidden);
  const active = online && wanted && (whileHidden || !hidden);
  const zone = useZone();
  const every = useLiveState((s) => pollInterval(s, AGAIN_MS, LOADS_PER_SECOND));
  const now = useNow(every);
  const [loaded, set] = useState<T>();
  useEffect(() => {
    let outdated = false;
    if (active)
      void load(live, now, now + every, zone).then(
        (got) => outdated || set(got),
        () => outdated || set(undefined),
      );
    return () => {
      outdated = true;
    };
  }, [load, live, active, zone, now, every]);
  return wanted ? loaded : undefined;
}

const loadLately: Load<ReportRow[]> = (live, now, until) => byQueue(live, 'service_level', now - LATELY_MS, until);

const lastLoad = new WeakMap<Live, { key: string; figures: Promise<ReadonlyMap<string, Today>> }>();

/** The wall and the alerts ask for the same times, and share one request. */
const loadTodayOnce: Load<ReadonlyMap<string, Today>> = (live, now, until, zone) => {
  const since = todayOf(now, zone);
  const key = `${since} ${until}`;
  const last = lastLoad.get(live);
  if (last?.key === key) return last.figures;
  const figures = Promise.all([
    byQueue(live, 'service_level', since, until),
    byQueue(live, 'abandoned', since, until),
  ]).then(([level, abandoned]) => todayByQueue(level, abandoned));
  lastLoad.set(live, { key, figures });
  figures.catch(() => lastLoad.delete(live));
  return figures;
};

/** Rejects if a part of the cluster does not answer, because the figures would be wrong. */
async function byQueue(
  live: Live,
  metric: BodyOf<'report'>['metric'],
  since: number,
  until: number,
  team?: string,
): Promise<ReportRow[]> {
  const { rows, partial } = await live.connection.request('report', { metric, by: 'queue', since, until, team });
  if (partial) throw new Error('the report is partial');
  return rows;
}

const inScope = (scope: Scope | undefined) => (row: ReportRow) => !scope || scope.queues.has(row.key!);

/** Counts a share of a team's members, of a scope's queues, or of all queues that the reader sees. Rejects as `byQueue` does. */
export async function shareOf(
  live: Live,
  metric: BodyOf<'report'>['metric'],
  since: number,
  now: number,
  scope: Scope | undefined,
): Promise<Answered> {
  // What happened in this moment counts too.
  const rows = await byQueue(live, metric, since, now + AGAIN_MS, scope?.team);
  return answeredOf(scope?.team ? rows : rows.filter(inScope(scope)));
}
