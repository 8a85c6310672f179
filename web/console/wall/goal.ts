import { durationText, percent } from '../format/units';
import type { QueueView } from '../session/me';
import type { Answered } from './alerts';
import { t } from './locales';

/** The goal of a service level in percent, and its threshold. A node of an earlier release sends neither. */
export type Goal = Pick<QueueView, 'service_level_goal' | 'service_level_ms'>;

/** Returns the goal of some queues; undefined if they have different ones. */
export function commonGoal([first, ...others]: readonly Goal[]): Goal | undefined {
  const same = (q: Goal) =>
    q.service_level_goal === first!.service_level_goal && q.service_level_ms === first!.service_level_ms;
  return first?.service_level_goal && others.every(same) ? first : undefined;
}

export const isBelowGoal = (level: Answered | undefined, goal: Goal | undefined): boolean =>
  level !== undefined && level.within * 100 < (goal?.service_level_goal ?? 0) * level.all;

/** Formats a goal as "80% in 20 sec". */
export const goalText = ({ service_level_goal: goal = 0, service_level_ms: ms = 0 }: Goal): string =>
  t('goalInTime', { share: percent(goal / 100), time: durationText(ms) });
