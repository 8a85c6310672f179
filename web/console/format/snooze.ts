import { dateFormat } from './clock';

/**
 * The moments at which the clocks of a zone show 9:00 tomorrow and next Monday. They are only shown: the server
 * computes the end of the snooze (engine/centre/snooze.go).
 */
export function mornings(now: number, zone: string): { tomorrow: number; nextWeek: number } {
  const part = Object.fromEntries(
    new Intl.DateTimeFormat('en', { timeZone: zone, year: 'numeric', month: 'numeric', day: 'numeric' })
      .formatToParts(now)
      .map((p) => [p.type, Number(p.value)]),
  );
  const after = (days: number) => Date.UTC(part['year']!, part['month']! - 1, part['day']! + days, 9);
  const offset = (at: number) => Date.parse(`${wallTime(at, zone)}Z`) - at;
  // The offset is taken twice, because the clocks may change between the first guess and the moment.
  const moment = (wall: number) => wall - offset(wall - offset(wall));
  return { tomorrow: moment(after(1)), nextWeek: moment(after(1 + ((7 - new Date(after(0)).getUTCDay()) % 7))) };
}

/**
 * The moment at which the clocks of a zone show a time such as 2026-03-29T02:30. If a clock change skips it, that is
 * the first moment after the gap; if it occurs twice, its first occurrence (F21).
 */
export function momentOf(wall: string, zone: string): number {
  const [MINUTE, DAY] = [60_000, 86_400_000];
  const shown = (at: number) => Date.parse(`${wallTime(at, zone)}Z`);
  const wanted = Date.parse(`${wall}Z`);
  // The candidates have the offsets of the day before and the day after.
  const candidates = [wanted - DAY, wanted + DAY].map((at) => wanted - (shown(at) - at));
  let at = Math.min(...candidates);
  while (at < Math.max(...candidates) && shown(at) < wanted) at += MINUTE;
  return at;
}

/** What clocks of a zone show, as a field for date and time has it: 2026-12-24T09:30. */
export function wallTime(at: number, zone: string): string {
  return dateFormat('sv', {
    timeZone: zone,
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
  })
    .format(at)
    .replace(' ', 'T');
}
