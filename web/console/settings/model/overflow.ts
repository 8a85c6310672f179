import type { components } from '../../../client/gen/api';
import { durationText } from '../../format/units';
import { t } from '../locales';

export type OverflowStep = components['schemas']['OverflowStep'];

export const stepsOf = (value: unknown) => (value as OverflowStep[] | undefined) ?? [];

const CONDITIONS = { full: 'overflowIfFull', closed: 'overflowIfClosed', unstaffed: 'overflowIfUnstaffed' } as const;

export const timeText = (ms = 0) => (ms ? t('overflowAfter', { time: durationText(ms) }) : t('overflowAtOnce'));

/** A step without a condition applies in any case after its time. Without a time, it applies in each of the conditions. */
export const conditionText = ({ when, after_ms }: OverflowStep) =>
  t(when ? CONDITIONS[when] : after_ms ? 'overflowAlways' : 'overflowIfAny');

/** Formats steps: `Support after 1 min if full`. nameOf returns the name of a queue. */
export function stepsText(value: unknown, nameOf: (id: string) => string): string {
  return (
    stepsOf(value)
      .map((s) => `${nameOf(s.queue)} ${timeText(s.after_ms)}${s.when || !s.after_ms ? ` ${conditionText(s)}` : ''}`)
      .join(', ') || t('none')
  );
}
