import { readNumber, writeNumber } from '../../../kit/number';
import { locale } from '../../i18n';
import { count } from '../locales';

/** Durations as people write them: `20`, `20 s`, `3:00`, `1:30:00`, `2 h`, `4 days`. */
export type Unit = 's' | 'min' | 'h';

const MS: Record<string, number> = { s: 1_000, min: 60_000, h: 3_600_000, d: 86_400_000 };

const WORDS: Record<string, string> = {
  s: 's',
  sec: 's',
  second: 's',
  seconds: 's',
  m: 'min',
  min: 'min',
  minute: 'min',
  minutes: 'min',
  h: 'h',
  hour: 'h',
  hours: 'h',
  d: 'd',
  day: 'd',
  days: 'd',
};

/**
 * Parses a duration and returns it in milliseconds, or null if it is not valid. A number without a unit counts in the
 * given one.
 */
export function parseSpan(text: string, unit: Unit): number | null {
  const t = text.trim().toLowerCase();
  const colons = /^(\d{1,4}):([0-5]\d)(?::([0-5]\d))?$/.exec(t);
  if (colons) {
    const [, a, b, c] = colons;
    // Two numbers are minutes and seconds, or hours and minutes in a field whose unit is hours.
    if (c === undefined)
      return unit === 'h' ? Number(a) * MS.h! + Number(b) * MS.min! : Number(a) * MS.min! + Number(b) * MS.s!;
    return Number(a) * MS.h! + Number(b) * MS.min! + Number(c) * MS.s!;
  }
  const word = /[a-z]*$/.exec(t)![0];
  const named = word === '' ? unit : WORDS[word];
  const { digits } = readNumber(t.slice(0, t.length - word.length), locale());
  if (named === undefined || digits === undefined || digits.startsWith('-')) return null;
  return Math.round(Number(digits) * MS[named]!);
}

/**
 * Formats a duration for a field. It is a number if the field's unit suits it, and otherwise has its own unit: `3 min`,
 * `4 days`.
 */
export function spanText(ms: number, unit: Unit): string {
  const whole = (of: string): boolean => Number.isInteger(ms / MS[of]!);
  if (ms > MS.d! && whole('d')) return `${ms / MS.d!} ${locale() === 'en' ? 'days' : 'd'}`;
  if (unit === 's' || whole(unit)) return writeNumber(ms / MS[unit]!, locale());
  return whole('min') ? `${ms / MS.min!} min` : `${writeNumber(ms / MS.s!, locale())} s`;
}

/**
 * Formats a duration for a sentence, in the largest unit that gives a whole number: `90 seconds`, `2 minutes`, `4
 * days`.
 */
export function spanWords(ms: number): string {
  const [name, size] = (
    [
      ['days', MS.d!],
      ['hours', MS.h!],
      ['minutes', MS.min!],
      ['seconds', MS.s!],
    ] as const
  ).find(([, m]) => ms >= m && ms % m === 0) ?? ['seconds', 1_000];
  return count(name, ms / size);
}
