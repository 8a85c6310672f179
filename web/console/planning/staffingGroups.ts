import type { Forecast } from './forecastCache';
import { type Plan, totalOf } from './staffingTotal';

export type Together = NonNullable<Forecast['together']>;

/** The plan of queues that share their agents. */
export interface GroupPlan extends Plan {
  queues: readonly string[];
}

/** Returns one queue of each group in which several queues have chats. Its request returns the group's plan. */
export function queuesToAskTogether(forecasts: ReadonlyMap<string, Forecast>): string[] {
  return [...forecasts].flatMap(([id, { group = [] }]) => {
    const withChats = group.filter((other) => forecasts.get(other)?.handle_ms);
    return withChats.length > 1 && withChats[0] === id ? [id] : [];
  });
}

/**
 * Returns the plans of the groups: the chats and tickets of their queues, with the shared agents. Answers can be of
 * different ages, so a group is left out if one of its queues has no forecast or is in an earlier group.
 */
export function groupPlans(forecasts: ReadonlyMap<string, Forecast>, together: readonly Together[]): GroupPlan[] {
  const unplanned = new Set(forecasts.keys());
  const plans: GroupPlan[] = [];
  for (const { queues, intervals } of together) {
    if (!queues.every((id) => unplanned.has(id))) continue;
    for (const id of queues) unplanned.delete(id);
    const total = totalOf(queues.map((id) => forecasts.get(id)!));
    plans.push({ ...total, queues, intervals: total.intervals.map((i, n) => ({ ...i, ...intervals[n] })) });
  }
  return plans;
}

export const isInGroup = (groups: readonly GroupPlan[], queue: string): boolean =>
  groups.some((group) => group.queues.includes(queue));

/** Returns the total of the groups and of the queues that are planned alone. */
export function totalWithGroups(forecasts: ReadonlyMap<string, Forecast>, groups: readonly GroupPlan[]): Plan {
  const alone = [...forecasts].flatMap(([id, forecast]) => (isInGroup(groups, id) ? [] : [forecast]));
  return totalOf([...groups, ...alone]);
}
