import { csv, saveCsv } from '../files/csv';
import { csvName } from '../files/fileName';
import { wallTime } from '../format/snooze';
import { durationText, percent } from '../format/units';
import type { Live } from '../session/live';
import { type Assumed, ASSUMPTION_NAMES, ASSUMPTIONS } from './assumptions';
import type { Forecast } from './forecastCache';
import { t } from './locales';
import { unitOf } from './StaffingAssumptions';
import { type GroupPlan, isInGroup } from './staffingGroups';

interface Plans {
  queues: readonly { id: string; name: string }[];
  forecasts: ReadonlyMap<string, Forecast>;
  groups: readonly GroupPlan[];
}

/**
 * Saves the forecasts of queues as CSV, with the assumptions in each row. Times are those of the centre. All columns
 * add up: the tickets of a day are in its first row, and shared agents only in the rows of their group. `onlyQueue` is
 * for the name of the file.
 */
export function saveStaffing(live: Live, plans: Plans, assumed: Assumed, onlyQueue: string | undefined): void {
  const { queues, forecasts, groups } = plans;
  const time = (at: number, zone: string) => wallTime(at, zone).replace('T', ' ');
  const assumptions = ASSUMPTION_NAMES.map((name) => assumed[name]);
  const queueRows = queues.flatMap(({ id, name }) => {
    const forecast = forecasts.get(id);
    if (!forecast) return [];
    const shared = isInGroup(groups, id);
    return forecast.intervals.map((i) => {
      const day = forecast.tickets?.find(({ from }) => from === i.from);
      return [
        name,
        time(i.from, forecast.zone),
        i.arrivals,
        shared ? '' : i.agents,
        shared ? '' : i.scheduled,
        i.arrivals_low,
        i.arrivals_high,
        day?.tickets ?? '',
        day?.scheduled_hours ?? '',
        percent(forecast.service_level),
        durationText(forecast.within_ms),
        ...assumptions,
      ];
    });
  });
  const groupRows = groups.flatMap((group) => {
    const name = queues.flatMap((queue) => (group.queues.includes(queue.id) ? [queue.name] : [])).join(' + ');
    const onlyOfQueues = Array<string>(6).fill('');
    return group.intervals.map((i) => [
      name,
      time(i.from, group.zone),
      '',
      i.agents,
      i.scheduled,
      ...onlyOfQueues,
      ...assumptions,
    ]);
  });
  const rows = [...queueRows, ...groupRows];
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
