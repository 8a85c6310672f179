import type { Unit } from './valueText';

const MOST_STEPS = 5;

/** The steps of an axis of durations, in seconds. Longer ones are round numbers of days. */
const SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200];
const DAY_MS = 86_400_000;

/** Returns the least of 1, 2, 5, 10, 20 and so on that is at least n. */
function roundUp(n: number): number {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, n)));
  return power * [1, 2, 5, 10].find((factor) => factor * power >= n)!;
}

/** Returns round values for the marks of an axis, from 0 to the first one that is at least `highest`. */
export function ticksOf(highest: number, unit: Unit): number[] {
  const scale = unit === 'share' ? 100 : 1;
  // Shares that are all 0 get the whole axis.
  const top = Math.round(highest * scale * 1e6) / 1e6 || scale;
  const least = top / MOST_STEPS;
  const step =
    unit === 'duration'
      ? (SECONDS.map((s) => s * 1000).find((ms) => ms >= least) ?? roundUp(least / DAY_MS) * DAY_MS)
      : roundUp(least);
  return Array.from({ length: Math.max(1, Math.ceil(top / step)) + 1 }, (_, n) => (n * step) / scale);
}
