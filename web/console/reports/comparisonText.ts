import { number, tag } from '../i18n';
import { type Days, daysBefore, previousOf } from './comparison';
import { t } from './locales';
import { type Choice, momentsOf } from './report';
import type { Unit } from './valueText';

export const daysText = ({ first, last }: Days): string =>
  new Intl.DateTimeFormat(tag(), { dateStyle: 'medium', timeZone: 'UTC' }).formatRange(
    Date.parse(first),
    Math.max(Date.parse(first), Date.parse(last)),
  );

/** Says with which days a period is compared. */
export function comparisonText(choice: Choice, now: number, zone: string): string {
  if (!previousOf(choice, now, zone)) return '';
  const days = daysText(daysBefore(choice));
  return t(now < momentsOf(choice, zone).until ? 'comparedUntilNow' : 'comparedWith', { days });
}

export const signed = (n: number): string => number(n, { signDisplay: 'exceptZero' });

/** Formats what `changeOf` returns. */
export const changeText = (change: number, unit: Unit): string =>
  unit === 'share'
    ? t('changeInPoints', { n: signed(change) })
    : number(change, { style: 'percent', signDisplay: 'exceptZero' });
