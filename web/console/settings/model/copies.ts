import { t } from '../locales';
import type { Thing } from './config';
import { fieldsOf } from './fields';
import type { Hours } from './hours';

/** Returns a name for a copy that none of the others has, with at most `most` characters. */
export function copyName(name: string, others: readonly { name?: unknown }[], most: number): string {
  const taken = new Set(others.map((other) => String(other.name).toLowerCase()));
  const short = [...name].slice(0, most - 20).join('');
  for (let n = 1; ; n++) {
    const copy = t('copyOfName', { name: short }) + (n > 1 ? ` ${n}` : '');
    if (!taken.has(copy.toLowerCase())) return copy;
  }
}

/** Returns the settings of a copy of a queue or an inbox. A copy is never archived, and has no state such as a closing by hand. */
export function copyOf(kind: 'queue' | 'inbox', original: Thing, others: readonly Thing[]): Thing {
  const settings = fieldsOf(kind).filter(({ name }) => name !== 'archived' && name in original);
  return {
    ...Object.fromEntries(settings.map(({ name }) => [name, original[name]])),
    name: copyName(String(original.name), others, 200),
  };
}

/** What is copied from the business hours of one queue to those of another. */
export interface HoursParts {
  /** The weekly hours with their time zone, which replace the other queue's. */
  week: boolean;
  /** The holidays, which are added. One of the same date is replaced. */
  holidays: boolean;
}

export function withHoursOf(source: Hours, target: Hours, parts: HoursParts): Hours {
  const { zone, week } = parts.week ? source : target;
  const added = (parts.holidays && source.holidays) || [];
  const own = (target.holidays ?? []).filter(({ date }) => !added.some((h) => h.date === date));
  const holidays = [...own, ...added].sort((a, b) => a.date.localeCompare(b.date));
  return week || holidays.length > 0 ? { zone, week, holidays } : {};
}
