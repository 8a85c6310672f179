import { percent } from '../format/units';
import { number } from '../i18n';
import type { Forecast } from './forecastCache';
import { HALF_HOUR_MS } from './halfHours';
import { t } from './locales';
import { dayText, factorText, highest } from './staffingFigures';

/** The age from which the end of the history is a warning. A long weekend is shorter. */
const OLD_MS = 5 * 86_400_000;
/** The past error per day above which a forecast is unreliable. */
const UNRELIABLE = 0.4;
/** Below this mean number of chats at once, agents mostly had one. */
const ONE_AT_ONCE = 1.2;
/** The open hours of a week without expected chats from which the business hours are probably missing. */
const IDLE_HOURS = 24;

export const WARNING_KINDS = [
  'missing',
  'oneAtOnce',
  'idle',
  'short',
  'unreliable',
  'old',
  'change',
  'recent',
] as const;
export type WarningKind = (typeof WARNING_KINDS)[number];

export interface Warning {
  kind: WarningKind;
  text: string;
}

/** Returns the reasons to distrust a forecast or its plan, as sentences. */
export function warningsOf(forecast: Forecast, now: number): Warning[] {
  const { intervals, backtest, change, concurrency, past_concurrency: past, history_until: until } = forecast;
  const idleHours = intervals.filter((i) => i.agents > 0 && i.arrivals === 0).length / 2;
  // In a queue that keeps one agent busy for less than half of the time, the capacity hardly matters.
  const overlaps = (highest(intervals, 'arrivals') * forecast.handle_ms) / HALF_HOUR_MS > 0.5;
  const texts: Record<Exclude<WarningKind, 'missing'>, string | false | undefined> = {
    oneAtOnce:
      overlaps &&
      !!past &&
      past < ONE_AT_ONCE &&
      concurrency > 1 &&
      t('staffingOneAtOnce', { concurrency: number(concurrency) }),
    idle: idleHours >= IDLE_HOURS && t('staffingIdle', { hours: number(idleHours) }),
    short: !backtest && t('staffingShort', { days: number(forecast.history_days) }),
    unreliable:
      backtest && backtest.day_error > UNRELIABLE && t('staffingUnreliable', { share: percent(backtest.day_error) }),
    old: now - until > OLD_MS && t('staffingOld', { day: dayText(until - 1, forecast.zone) }),
    change: change && t('staffingChange', { day: dayText(change.date), change: factorText(change.factor) }),
    recent: !!forecast.recent_factor && t('staffingRecent', { change: factorText(forecast.recent_factor) }),
  };
  return Object.entries(texts).flatMap(([kind, text]) => (text ? [{ kind: kind as WarningKind, text }] : []));
}

/** Returns the warnings of several queues by queue. One without a forecast is missing from their total. */
export function warningsByQueue(
  ids: readonly string[],
  forecasts: ReadonlyMap<string, Forecast>,
  now: number,
): Map<string, Warning[]> {
  const of = (forecast: Forecast | undefined): Warning[] =>
    forecast ? warningsOf(forecast, now) : [{ kind: 'missing', text: t('staffingNoHistory') }];
  return new Map(ids.map((id) => [id, of(forecasts.get(id))]));
}
