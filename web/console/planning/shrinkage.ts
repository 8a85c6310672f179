import type { Plan } from './staffingTotal';

/**
 * Returns a plan with the agents and hours to schedule for a shrinkage, which is a share below 1. The server
 * divides in the same way, but would read the queue's history again for each value.
 */
export function withShrinkage<T extends Plan>(plan: T, shrinkage: number): T {
  const scheduled = (needed: number) => Math.round(100 * (needed / (1 - shrinkage))) / 100;
  return {
    ...plan,
    intervals: plan.intervals.map((i) => ({ ...i, scheduled: scheduled(i.agents) })),
    tickets: plan.tickets?.map((day) => ({ ...day, scheduled_hours: scheduled(day.hours) })),
  };
}
