import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { type ReportRow, todayOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { type Answered, answeredOf, type Today } from './alerts';
import type { Team } from './TeamButton';

/** How often today's figures are loaded. The counters of a queue do not begin at midnight. */
const AGAIN_MS = 15_000;
const LATELY_MS = 30 * 60_000;

export interface ServiceLevel {
  /** Since midnight in the time zone of the centre. */
  today: Today;
  /** The same for each queue that had a chat. */
  queues: ReadonlyMap<string, Today>;
  /** In the last 30 minutes. */
  lately: Answered;
}

/** Returns today's figures of a team, or of all queues that the reader sees; null while they are not known. */
export function useServiceLevel(team: Team | undefined): ServiceLevel | null {
  const queues = useToday(true);
  const lately = useLoaded(loadLately, true);
  if (!queues || !lately) return null;
  const today = { within: 0, abandoned: 0, all: 0 };
  for (const [queue, one] of queues)
    if (!team || team.queues.has(queue)) for (const of of ['within', 'abandoned', 'all'] as const) today[of] += one[of];
  return { today, queues, lately: answeredOf(lately.filter(ofTeam(team))) };
}

/** Returns today's figures by queue; undefined while they are not known or not wanted. */
export const useToday = (wanted: boolean) => useLoaded(loadToday, wanted);

function useLoaded<T>(load: (live: Live, now: number, zone: string) => Promise<T>, wanted: boolean): T | undefined {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const zone = useZone();
  const now = useNow(AGAIN_MS);
  const [loaded, set] = useState<T>();
  useEffect(() => {
    let outdated = false;
    if (online && wanted)
      void load(live, now, zone).then(
        (got) => outdated || set(got),
        () => outdated || set(undefined),
      );
    return () => {
      outdated = true;
    };
  }, [load, live, online, wanted, zone, now]);
  return wanted ? loaded : undefined;
}

const loadLately = (live: Live, now: number) => byQueue(live, 'service_level', now - LATELY_MS, now);

async function loadToday(live: Live, now: number, zone: string): Promise<ReadonlyMap<string, Today>> {
  const since = todayOf(now, zone);
  const [level, left] = await Promise.all([
    byQueue(live, 'service_level', since, now),
    byQueue(live, 'abandoned', since, now),
  ]);
  const within = new Map(level.map((r) => [r.key, r.count]));
  return new Map(left.map((r) => [r.key!, { within: within.get(r.key) ?? 0, abandoned: r.count, all: r.of ?? 0 }]));
}

/** Rejects if a part of the cluster does not answer, because the figures would be wrong. */
async function byQueue(
  live: Live,
  metric: BodyOf<'report'>['metric'],
  since: number,
  now: number,
): Promise<ReportRow[]> {
  // What happened in this moment counts too.
  const { rows, partial } = await live.connection.request('report', {
    metric,
    by: 'queue',
    since,
    until: now + AGAIN_MS,
  });
  if (partial) throw new Error('the report is partial');
  return rows;
}

const ofTeam = (team: Team | undefined) => (row: ReportRow) => !team || team.queues.has(row.key!);

/** Counts a share of the queues of a team, or of all that the reader sees. Rejects as `byQueue` does. */
export async function shareOf(
  live: Live,
  metric: BodyOf<'report'>['metric'],
  since: number,
  now: number,
  team: Team | undefined,
): Promise<Answered> {
  return answeredOf((await byQueue(live, metric, since, now)).filter(ofTeam(team)));
}
