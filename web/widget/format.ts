import { regionalVariant } from '../kit/locale';
import { number, i18n, t } from './i18n';

const DAY = 86_400_000;

/** The Intl formats, cached because creating one takes longer than using it a hundred times. */
const formats = new Map<string, Intl.DateTimeFormat>();

/** Returns the format with these options in the visitor's language. */
export function format(options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat {
  const name = i18n.locale + JSON.stringify(options);
  let made = formats.get(name);
  if (!made) formats.set(name, (made = new Intl.DateTimeFormat(regionalVariant(i18n.locale) ?? i18n.locale, options)));
  return made;
}

/** Returns the time if it is today, or else the day and the time. at and now are in Unix milliseconds. */
export function when(at: number, now: number): string {
  const days = Math.abs(daysBetween(at, now));
  const time = format({ hour: '2-digit', minute: '2-digit' }).format(at);
  if (days === 0) return time;
  return `${format(days < 7 ? { weekday: 'short' } : { day: 'numeric', month: 'short' }).format(at)} ${time}`;
}

/** Returns the number of midnights from one time to another. */
export function daysBetween(from: number, to: number): number {
  return Math.round((midnight(to) - midnight(from)) / DAY);
}

export function stamp(at: number): string {
  return format({ dateStyle: 'full', timeStyle: 'long' }).format(at);
}

function midnight(at: number): number {
  return new Date(at).setHours(0, 0, 0, 0);
}

/** Returns a position in the queue in words. */
export function inLine(position: number): string {
  return i18n.words.places[position - 1] ?? t('placeN', { n: number(position) });
}

/**
 * Checks an e-mail address for common mistakes; the server decides whether it is valid. Returns '' if there are none.
 */
export function emailFault(email: string): string {
  const at = email.lastIndexOf('@');
  if (at < 1) return t('emailAt');
  if (/\s/u.test(email)) return t('emailSpace');
  const host = email.slice(at + 1);
  if (!/^[^.]+(\.[^.]+)+$/u.test(host)) return t('emailUnfinished');
  return '';
}
