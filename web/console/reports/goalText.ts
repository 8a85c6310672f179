import { durationText, percent } from '../format/units';
import { t } from './locales';
import type { Report } from './report';

/** States the goal and the threshold of a report on the service level, as far as its queues have the same ones. */
export function goalText({ goal, within_ms: within }: Report['definition']): string {
  if (!goal) return within ? t('thresholdIs', { time: durationText(within) }) : '';
  const share = percent(goal / 100);
  return within ? t('goalShareInTime', { share, time: durationText(within) }) : t('goalShare', { share });
}
