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
