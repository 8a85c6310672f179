import { daysAsked } from '../reports/report';

/** Which receipts are wanted: the filters of the command `erasures`. */
export interface Wanted {
  contact?: string;
  number?: number;
  who?: string;
  since?: number;
  until?: number;
}

/**
 * The filters in the address of the page; null if no receipt can match them. `find` is the number of a conversation or
 * the id of a customer.
 */
export function wantedOf(search: URLSearchParams, zone: string): Wanted | null {
  const [find, who, days] = [
    search.get('find')?.trim().toLowerCase() ?? '',
    search.get('who'),
    daysAsked(search, zone),
  ];
  const which =
    find === ''
      ? {}
      : /^#?[1-9]\d{0,14}$/.test(find)
        ? { number: Number(find.replace('#', '')) }
        : /^ctc_[0-9a-f]{32}$/.test(find)
          ? { contact: find }
          : null;
  return which && (days.since ?? 0) < (days.until ?? Infinity) ? { ...which, ...days, ...(who && { who }) } : null;
}
