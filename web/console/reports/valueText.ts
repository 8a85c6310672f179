import { percent } from '../format/units';
import { number } from '../i18n';
import { UNKNOWN } from '../ui/Placeholders';
import type { Report } from './report';

export type Unit = Report['definition']['unit'];

const HOUR = 3_600_000;

/**
 * Formats a duration as `m:ss`, or as `h:mm:ss` from an hour on. `longest` is the longest duration of the table or
 * chart, so that all of them have one format.
 */
export function elapsed(ms: number, longest = ms): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  const two = (n: number) => String(n % 60).padStart(2, '0');
  const minutes = Math.floor(s / 60);
  return `${Math.max(ms, longest) < HOUR ? minutes : `${Math.floor(s / 3600)}:${two(minutes)}`}:${two(s)}`;
}

export const longestOf = (durations: readonly (number | undefined)[]): number =>
  durations.reduce<number>((most, ms) => Math.max(most, ms ?? 0), 0);

/** Formats what `heightOf` returns. `longest` is as in `elapsed`. */
export function valueText(value: number | undefined, unit: Unit, longest?: number): string {
  if (value === undefined) return UNKNOWN;
  return unit === 'share' ? percent(value, 1) : unit === 'duration' ? elapsed(value, longest) : number(value);
}
