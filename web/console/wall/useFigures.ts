import type { BodyOf } from '@parley/client';
import { useMemo } from 'react';
import { begins, dateOf, plus, type ReportRow } from '../reports/report';
import { useLiveState, useNow } from '../session/context';
import { useSubscription } from '../session/useSubscription';

export type Selection = { by?: 'queue' | 'inbox'; team?: string; inbox?: string };

type Day = { since: number; until: number };

/** Returns today in the time zone of the centre; null until that is known. */
export function useCentreDay(): Day | null {
  const zone = useLiveState((s) => s.centre && (s.centre.zone ?? 'UTC'));
  const now = useNow(60_000);
  return useMemo(() => {
    if (!zone) return null;
    const day = dateOf(now, zone);
    return { since: begins(day, zone), until: begins(plus(day, 1), zone) };
  }, [now, zone]);
}

/**
 * Subscribes to a figure of each queue or inbox, for a day or for the last `period` milliseconds. Returns undefined without a
 * period, and while a part of the cluster does not answer, because the figures would be wrong.
 */
export function useFigures(
  metric: BodyOf<'report'>['metric'],
  period: Day | number | null,
  { by = 'queue', team, inbox }: Selection = {},
): ReportRow[] | undefined {
  const [day, windowMs] = typeof period === 'number' ? [{}, period] : [period];
  const body = day && ({ metric, by, team, inbox, ...day } as BodyOf<'report'>);
  const { value, error } = useSubscription('report', body, { windowMs });
  return error || value?.partial ? undefined : value?.rows;
}
