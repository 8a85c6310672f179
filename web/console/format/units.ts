import { number } from '../i18n';

/** Formats a share of 1 as a percentage with at most this many decimal places. */
export const percent = (share: number, decimals = 0): string =>
  number(share, { style: 'percent', maximumFractionDigits: decimals });

/** Formats a duration in the largest unit up to hours that gives a whole number: `90 sec`, `2 min`. */
export function durationText(ms: number): string {
  const [unit, size] =
    ms % 3_600_000 === 0 ? ['hour', 3_600_000] : ms % 60_000 === 0 ? ['minute', 60_000] : ['second', 1_000];
  return number(ms / size, { style: 'unit', unit });
}

/** Formats how long a state has lasted, such as `11 min`. As `11:00` it would read as a time of day. */
export function lasted(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  const [minutes, hours] = [Math.floor(seconds / 60), Math.floor(seconds / 3600)];
  const text = (n: number, unit: string) => number(n, { style: 'unit', unit });
  if (minutes === 0) return text(seconds, 'second');
  if (hours >= 48) return text(Math.floor(hours / 24), 'day');
  return hours === 0 ? text(minutes, 'minute') : `${text(hours, 'hour')} ${text(minutes % 60, 'minute')}`;
}
