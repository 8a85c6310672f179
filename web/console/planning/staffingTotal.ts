import { wallTime } from '../format/snooze';
import type { Forecast } from './forecastCache';
import { sum } from './staffingFigures';

type Interval = Forecast['intervals'][number];
type Range = 'arrivals_low' | 'arrivals_high';

/** The week of one queue or of several. A total has no likely range, because ranges do not add up. */
export interface Plan extends Pick<Forecast, 'zone' | 'handle_ms' | 'tickets' | 'backtest'> {
  intervals: readonly (Omit<Interval, Range> & Partial<Pick<Interval, Range>>)[];
}

/** Adds the fields of the rows that begin at the same time. */
function added<K extends string>(rows: readonly Record<NoInfer<K> | 'from', number>[], fields: readonly K[]) {
  const totals = new Map<number, Record<string, number>>();
  for (const row of rows) {
    const total = totals.get(row.from) ?? { from: row.from };
    // The server sends hundredths. A rounding error above a whole number would be rounded up to one more agent.
    for (const field of fields) total[field] = Math.round(100 * ((total[field] ?? 0) + row[field])) / 100;
    totals.set(row.from, total);
  }
  return [...totals.values()] as Record<K | 'from', number>[];
}

/** Returns the total of at least one plan. */
export function totalOf(plans: readonly Plan[]): Plan {
  const chats = plans.map((plan) => {
    const arrivals = sum(plan.intervals, 'arrivals');
    return { arrivals, ms: arrivals * plan.handle_ms };
  });
  const tickets = plans.flatMap((plan) => plan.tickets ?? []);
  return {
    zone: plans[0]!.zone,
    handle_ms: sum(chats, 'ms') / (sum(chats, 'arrivals') || 1),
    intervals: added(
      plans.flatMap((plan) => plan.intervals),
      ['arrivals', 'agents', 'scheduled'],
    ),
    ...(tickets.length > 0 && { tickets: added(tickets, ['tickets', 'hours', 'scheduled_hours']) }),
  };
}

/** Returns the date of each interval. The plans of one week have the same intervals. */
export const datesOf = ({ intervals, zone }: Plan): string[] =>
  intervals.map((i) => wallTime(i.from, zone).slice(0, 10));

/** Returns the whole agents to schedule in the busiest half hour of each date. */
export function peaksOf({ intervals }: Plan, dates: readonly string[]): Map<string, number> {
  const peaks = new Map<string, number>();
  intervals.forEach((i, n) => peaks.set(dates[n]!, Math.max(peaks.get(dates[n]!) ?? 0, Math.ceil(i.scheduled))));
  return peaks;
}
