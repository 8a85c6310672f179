import type { Forecast } from './forecastCache';

/**
 * Returns a forecast with the agents and hours to schedule for a shrinkage, which is a share below 1. The server
 * divides in the same way, but would read the queue's history again for each value.
 */
export function withShrinkage(forecast: Forecast, shrinkage: number): Forecast {
  const scheduled = (needed: number) => Math.round(100 * (needed / (1 - shrinkage))) / 100;
  return {
    ...forecast,
    intervals: forecast.intervals.map((i) => ({ ...i, scheduled: scheduled(i.agents) })),
    tickets: forecast.tickets?.map((day) => ({ ...day, scheduled_hours: scheduled(day.hours) })),
  };
}
