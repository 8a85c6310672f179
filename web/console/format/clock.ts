import { locale as language, number, t, tag } from '../i18n';

/** A duration: `m:ss` under an hour, then `h:mm h`. A negative ms counts as zero. */
export function clock(ms: number): string {
  const s = Math.max(0, Math.floor(ms / 1000));
  const two = (n: number) => String(n).padStart(2, '0');
  if (s < 3600) return `${Math.floor(s / 60)}:${two(s % 60)}`;
  return `${Math.floor(s / 3600)}:${two(Math.floor(s / 60) % 60)} h`;
}

const DAY = 86_400_000;

const formats = new Map<string, Intl.DateTimeFormat>();

/** Each formatter is created once, because creating one takes longer than drawing a row that needs three. */
export function dateFormat(locale: string, options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const name = `${locale} ${JSON.stringify(options)}`;
  let made = formats.get(name);
  if (!made) formats.set(name, (made = new Intl.DateTimeFormat(locale, options)));
  return made;
}

function midnight(at: number): number {
  const d = new Date(at);
  return new Date(d.getFullYear(), d.getMonth(), d.getDate()).getTime();
}

/**
 * A time in its shortest clear form: today `14:31`, in the last six days `Tue 14:31`, this year `3 Oct`, older `3 Oct
 * 2025`.
 */
export function stamp(at: number, now: number, locale = tag()): string {
  const clockTime = time(at, locale);
  const days = Math.round((midnight(now) - midnight(at)) / DAY);
  if (days <= 0) return clockTime;
  if (days < 7) return `${dateFormat(locale, { weekday: 'short' }).format(at)} ${clockTime}`;
  const year = new Date(at).getFullYear() === new Date(now).getFullYear() ? undefined : ('numeric' as const);
  return dateFormat(locale, { day: 'numeric', month: 'short', year }).format(at);
}

/** A time to come, with its day: `Mon, 21 Dec, 09:00`; zone: whose clock shows it, the reader's when left out. */
export function moment(at: number, zone?: string, locale = tag()): string {
  return dateFormat(locale, {
    weekday: 'short',
    day: 'numeric',
    month: 'short',
    hour: '2-digit',
    minute: '2-digit',
    timeZone: zone,
  }).format(at);
}

/** Only the time of day. */
export function time(at: number, locale = tag()): string {
  return dateFormat(locale, { hour: '2-digit', minute: '2-digit' }).format(at);
}

/** Date and time with the time zone, for tooltips. */
export function full(at: number, locale = tag()): string {
  return dateFormat(locale, { dateStyle: 'full', timeStyle: 'long' }).format(at);
}

/** The heading of a day in a timeline: `Today, 22 November`, `Yesterday, …`, `Tuesday, 3 October 2025`. */
export function day(at: number, now: number, locale = tag()): string {
  const days = Math.round((midnight(now) - midnight(at)) / DAY);
  const sameYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const date = dateFormat(locale, { day: 'numeric', month: 'long', year: sameYear ? undefined : 'numeric' }).format(at);
  return t('dayAndDate', {
    day: days === 0 ? t('today') : days === 1 ? t('yesterday') : dateFormat(locale, { weekday: 'long' }).format(at),
    date,
  });
}

/** A day in the reader's time zone: from its start to that of the next day. */
export interface Day {
  from: number;
  to: number;
}

export function dayOf(at: number): Day {
  const d = new Date(at);
  return { from: midnight(at), to: new Date(d.getFullYear(), d.getMonth(), d.getDate() + 1).getTime() };
}

/** `184 KB`, `2.4 MB`: file sizes in the units in which limits are set. French uses octets. */
export function size(bytes: number): string {
  const [b, kb, mb] = language() === 'fr' ? ['o', 'Ko', 'Mo'] : ['B', 'KB', 'MB'];
  if (bytes < 1024) return `${number(bytes)} ${b}`;
  if (bytes < 1000 * 1024) return `${number(Math.round(bytes / 1024))} ${kb}`;
  return `${number(Math.round((bytes / 2 ** 20) * 10) / 10)} ${mb}`;
}

/** A short date, and the time with its seconds. */
export const withSeconds = (at: number): string =>
  new Date(at).toLocaleString(tag(), { dateStyle: 'short', timeStyle: 'medium' });
