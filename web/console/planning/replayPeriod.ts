import { momentsOf, periodOf } from '../reports/report';

export const REPLAY_PERIODS = ['hour', 'day', 'week', 'month'] as const;
export type ReplayPeriod = (typeof REPLAY_PERIODS)[number];

/** The time that a replay covers. The last 7 and 30 days are those of the reports, which begin at the centre's midnight. */
export function replayedTime(period: ReplayPeriod, now: number, zone: string): { since: number; until: number } {
  const until = Math.ceil(now);
  if (period === 'hour' || period === 'day') return { since: until - (period === 'day' ? 24 : 1) * 3_600_000, until };
  return { since: momentsOf(periodOf(new URLSearchParams({ period }), now, zone), zone).since, until };
}
