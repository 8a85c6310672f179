import { momentsOf, periodOf } from '../reports/report';

export const REPLAY_PERIODS = ['hour', 'day', 'week', 'month', 'days'] as const;
export type ReplayPeriod = (typeof REPLAY_PERIODS)[number];

/** The days of the period `days`, such as 2026-12-25. */
export interface Days {
  first: string;
  last: string;
}

/** Returns the last 7 or 30 days of the reports. */
export const lastDays = (period: 'week' | 'month', now: number, zone: string): Days =>
  periodOf(new URLSearchParams({ period }), now, zone);

/** The time that a replay covers. Days begin at the centre's midnight. */
export function replayedTime(
  period: Exclude<ReplayPeriod, 'days'> | Days,
  now: number,
  zone: string,
): { since: number; until: number } {
  const until = Math.ceil(now);
  if (typeof period === 'object') return momentsOf(period, zone);
  if (period === 'hour' || period === 'day') return { since: until - (period === 'day' ? 24 : 1) * 3_600_000, until };
  return { since: momentsOf(lastDays(period, now, zone), zone).since, until };
}
