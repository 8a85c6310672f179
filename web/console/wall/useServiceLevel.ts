import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { todayOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { type Answered, answeredOf } from './alerts';
import type { Team } from './TeamButton';

/** How often the service level is loaded. No counter of a queue tells of it. */
const AGAIN_MS = 15_000;
const LATELY_MS = 30 * 60_000;

export interface ServiceLevel {
  /** Since midnight in the time zone of the centre. */
  today: Answered;
  /** In the last 30 minutes. */
  lately: Answered;
}

/** Returns the service level of a team, or of all queues that the reader sees; null while it is not known. */
export function useServiceLevel(team: Team | undefined): ServiceLevel | null {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const zone = useZone();
  const now = useNow(AGAIN_MS);
  const [level, set] = useState<ServiceLevel | null>(null);
  useEffect(() => {
    let outdated = false;
    if (online)
      void Promise.all([
        shareOf(live, 'service_level', todayOf(now, zone), now, team),
        shareOf(live, 'service_level', now - LATELY_MS, now, team),
      ]).then(
        ([day, lately]) => outdated || set({ today: day, lately }),
        () => outdated || set(null),
      );
    return () => {
      outdated = true;
    };
  }, [live, online, zone, now, team]);
  return level;
}

/**
 * Counts a share of the queues of a team, or of all that the reader sees. Rejects if a part of the cluster does not
 * answer, because the share would be wrong.
 */
export async function shareOf(
  live: Live,
  metric: BodyOf<'report'>['metric'],
  since: number,
  now: number,
  team: Team | undefined,
): Promise<Answered> {
  // What happened in this moment counts too.
  const { rows, partial } = await live.connection.request('report', {
    metric,
    by: 'queue',
    since,
    until: now + AGAIN_MS,
  });
  if (partial) throw new Error('the report is partial');
  return answeredOf(rows.filter((r) => !team || team.queues.has(r.key!)));
}
