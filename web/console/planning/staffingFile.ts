import type { AnswerOf } from '@parley/client';
import { csv, saveCsv } from '../files/csv';
import { csvName } from '../files/fileName';
import { wallTime } from '../format/snooze';
import { durationText, percent } from '../format/units';
import type { Live } from '../session/live';
import { type Assumed, ASSUMPTION_NAMES, ASSUMPTIONS } from './assumptions';
import { t } from './locales';
import { unitOf } from './StaffingAssumptions';

/**
 * Saves the forecasts of queues as CSV, with the assumptions in each row. Times are those of the centre. The tickets of
 * a day are in its first row, so that their columns add up. `onlyQueue` is for the name of the file.
 */
export function saveStaffing(
  live: Live,
  all: readonly (readonly [queue: string, forecast: AnswerOf<'staffing'>])[],
  assumed: Assumed,
  onlyQueue: string | undefined,
): void {
  const rows = all.flatMap(([queue, forecast]) =>
    forecast.intervals.map((i) => {
      const day = forecast.tickets?.find(({ from }) => from === i.from);
      return [
        queue,
        wallTime(i.from, forecast.zone).replace('T', ' '),
        i.arrivals,
        i.agents,
        i.scheduled,
        i.arrivals_low,
        i.arrivals_high,
        day?.tickets ?? '',
        day?.scheduled_hours ?? '',
        percent(forecast.service_level),
        durationText(forecast.within_ms),
        ...ASSUMPTION_NAMES.map((name) => assumed[name]),
      ];
    }),
  );
  const heading = [
    t('queue'),
    t('staffingTime'),
    t('staffingChats'),
    t('staffingAgents'),
    t('staffingScheduled'),
    t('staffingLow'),
    t('staffingHigh'),
    t('staffingTickets'),
    t('staffingTicketHours'),
    t('staffingTarget'),
    t('staffingWithin'),
    ...ASSUMPTION_NAMES.map((name) => `${t(ASSUMPTIONS[name].label)} (${unitOf(name)})`),
  ];
  const monday = String(rows[0]![1]).slice(0, 10);
  saveCsv(live, csvName(['staffing', onlyQueue], monday), csv([heading, ...rows]));
}
