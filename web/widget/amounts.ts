import { type Estimate, waitRange } from '../kit/waitrange';
import { count, i18n, number, t } from './i18n';

const HOUR_MIN = 60;

/** Returns an estimated wait in words; empty if there is no estimate. */
export function estimate(wait: Estimate | undefined): string {
  if (!wait?.wait_ms) return '';
  const [from, to] = waitRange(wait);
  if (from >= HOUR_MIN) return t('waitHour');
  if (from) return count('waitRange', to, { from: number(from) });
  // Intl has the plural forms of the unit, for which the first load has no room.
  const time = to.toLocaleString(i18n.locale, { style: 'unit', unit: 'minute', unitDisplay: 'long' });
  return to ? t('waitUpTo', { time }) : t('waitLess');
}

/** Returns a file size with familiar units. Intl uses "byte" and "kB", and French uses octets. */
export function bytes(size: number): string {
  const [b, kb, mb] = i18n.locale === 'fr' ? ['o', 'Ko', 'Mo'] : ['B', 'KB', 'MB'];
  if (size < 1024) return `${number(size)} ${b}`;
  if (size < 1000 * 1024) return `${number(Math.round(size / 1024))} ${kb}`;
  return `${number(Math.round((size / 2 ** 20) * 10) / 10)} ${mb}`;
}
