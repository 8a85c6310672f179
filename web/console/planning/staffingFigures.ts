import { number, tag } from '../i18n';

type Rows<K extends string> = readonly Record<NoInfer<K>, number>[];

export const highest = <K extends string>(rows: Rows<K>, of: K) => Math.max(...rows.map((row) => row[of]));
export const sum = <K extends string>(rows: Rows<K>, of: K) => rows.reduce((all, row) => all + row[of], 0);

/** Formats an estimate or a mean. From 100 on, a decimal place would claim a precision that it does not have. */
export const decimal = (n: number) => number(n, { maximumFractionDigits: n < 100 ? 1 : 0 });

/** Formats a time, or a date such as 2026-12-25, which is read as its midnight in UTC. */
export const dayText = (at: number | string, timeZone = 'UTC') =>
  new Date(at).toLocaleDateString(tag(), { timeZone, weekday: 'short', day: 'numeric', month: 'long' });

/** Formats a date such as 2026-12-25 as its weekday and day of the month. */
export const shortDayText = (date: string) =>
  new Date(date).toLocaleDateString(tag(), { timeZone: 'UTC', weekday: 'short', day: 'numeric' });

/** Formats a factor such as 1.25 as +25%. */
export const factorText = (factor: number) => number(factor - 1, { style: 'percent', signDisplay: 'exceptZero' });
