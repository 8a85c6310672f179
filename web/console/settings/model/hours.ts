import type { components } from '../../../client/gen/api';

type Schemas = components['schemas'];
export type Hours = Schemas['Hours'];
export type Week = Schemas['Week'];
export type Holiday = Schemas['Holiday'];

export const DAYS = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'] as const;
export type DayName = (typeof DAYS)[number];

const OFFICE = ['09:00-17:00'];
/** The hours of a queue that has just ceased to be always open. */
export const WORKDAYS: Week = { mon: OFFICE, tue: OFFICE, wed: OFFICE, thu: OFFICE, fri: OFFICE };

/** Splits a time such as 09:00-17:00. A field for a time cannot show 24:00, so the end of the day is 00:00. */
export function ends(span: string): [from: string, to: string] {
  const [from = '', to = ''] = span.split('-');
  return [from, to === '24:00' ? '00:00' : to];
}

export function spanOf(from: string, to: string): string {
  return `${from}-${to === '00:00' ? '24:00' : to}`;
}

/** Returns the time that is added after another one: the afternoon after a morning, otherwise a whole day. */
export function nextSpan(after = ''): string {
  const hour = Number(after.slice(6, 8));
  const at = (n: number) => `${String(n).padStart(2, '0')}:00`;
  return hour > 0 && hour < 20 ? `${at(hour + 1)}-${at(hour + 4)}` : '09:00-17:00';
}

export function validSpan(span: string): boolean {
  return /^\d\d:\d\d-\d\d:\d\d$/.test(span) && span.slice(0, 5) !== span.slice(6);
}

const MINUTES = 24 * 60;
const minutes = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));

/** What clocks show, as minutes that can be calculated with. */
const wall = (text: string) => Date.parse(`${text}Z`) / 60_000;

export interface Now {
  open: boolean;
  /** When that changes, on the clocks of the queue's zone: 2026-12-24T09:00. Undefined if it never does. */
  until?: string;
}

/**
 * Returns whether a queue is open when the clocks of its zone show a time such as 2026-12-24T09:30. This is only for
 * the preview of hours that are not saved yet: the server decides by engine/centre/hours.go.
 */
export function stateAt({ week, holidays = [] }: Hours, clock: string): Now {
  const now = wall(clock);
  const today = Math.floor(now / MINUTES);
  const last = Math.max(today, ...holidays.filter((h) => h.date).map((h) => wall(`${h.date}T00:00`) / MINUTES));
  const dates = new Map(holidays.map((h) => [h.date, h]));
  const open: [number, number][] = [];
  for (let day = today - 1; day <= last + 8; day += 1) {
    const date = new Date(day * MINUTES * 60_000);
    const holiday = dates.get(date.toISOString().slice(0, 10));
    const spans = holiday
      ? (holiday.hours ?? [])
      : week
        ? (week[DAYS[(date.getUTCDay() + 6) % 7]!] ?? [])
        : ['00:00-24:00'];
    for (const span of spans.filter(validSpan)) {
      const [from, to] = [minutes(span), minutes(span.slice(6))];
      open.push([day * MINUTES + from, day * MINUTES + to + (to <= from ? MINUTES : 0)]);
    }
  }
  open.sort(([a], [b]) => a - b);
  let end = now;
  for (const [from, to] of open) {
    if (from > end && end > now) break;
    if (from > now && end === now) return { open: false, until: text(from) };
    end = Math.max(end, to);
  }
  if (end === now) return { open: false };
  return end >= (last + 9) * MINUTES ? { open: true } : { open: true, until: text(end) };
}

const text = (at: number) => new Date(at * 60_000).toISOString().slice(0, 16);

/** Reports whether the browser knows a time zone; the server knows the same. */
export function knownZone(zone: string): boolean {
  try {
    return Boolean(new Intl.DateTimeFormat('en', { timeZone: zone }));
  } catch {
    return false;
  }
}

/** Returns the time zone of this browser, which is proposed where none is set; '' for UTC, which applies anyway. */
export function proposedZone(): string {
  const zone = new Intl.DateTimeFormat().resolvedOptions().timeZone;
  return zone !== 'UTC' && knownZone(zone) ? zone : '';
}

/** The names of the time zones that this browser knows. */
export const zones = (): string[] => [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone')])];

/** Returns the zone that a city or a name in the wrong case stands for: Europe/London for "london". */
export function suggestZone(typed: string): string | undefined {
  const wanted = typed
    .replaceAll(/[\s_]+/g, ' ')
    .trim()
    .replaceAll(' ', '_')
    .toLowerCase();
  const found = zones().find((zone) => `/${zone.toLowerCase()}`.endsWith(`/${wanted}`));
  return found === typed ? undefined : found;
}
