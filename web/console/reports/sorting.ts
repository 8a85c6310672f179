import { compareNames } from '../format/names';

/** The order of a table. In the address it is the id of a column, with a minus in front if it is descending. */
export interface Sort {
  column: string;
  descending: boolean;
}

/** The column that names the rows. */
export const NAME = 'name';

/** Returns the order in an address; `usual` if it names none of the columns. */
export function sortOf(text: string | null, columns: readonly string[], usual: Sort): Sort {
  const column = text?.replace(/^-/, '') ?? '';
  return column === NAME || columns.includes(column) ? { column, descending: column !== text } : usual;
}

/**
 * Returns the order after a click on a heading, for the address. Names begin with the first, the columns in `rising`
 * with the lowest number, and all others with the highest.
 */
export function toggled(sort: Sort, column: string, rising: readonly string[] = []): string {
  const descending = sort.column === column ? !sort.descending : column !== NAME && !rising.includes(column);
  return descending ? `-${column}` : column;
}

/** The tables of the reports. Each has the parameter of its order in the address, and that of its page. */
export const PAGE_OF = {
  sort: 'page',
  sort_reasons: 'page_reasons',
  sort_inbox: 'page_inbox',
  sort_queue: 'page_queue',
  sort_agent: 'page_agent',
} as const;

export type SortName = keyof typeof PAGE_OF;

/** The parameters of the address with all tables at their first page. */
export const FIRST_PAGES = Object.fromEntries(Object.values(PAGE_OF).map((name) => [name, '']));

/** Returns the page that an address names, counted from 0. The address counts from 1. */
export const pageOf = (text: string | null): number | undefined =>
  /^[1-9]\d{0,5}$/.test(text ?? '') ? Number(text) - 1 : undefined;

/** Returns the last page of a table, counted from 0. */
export const lastPage = (total: number, size: number): number => Math.max(0, Math.ceil(total / size) - 1);

/** Sorts rows by a value. Rows without one come last in both directions, and equal ones keep their order. */
export function sorted<T>(
  rows: readonly T[],
  { descending }: Sort,
  valueOf: (row: T) => string | number | undefined,
): T[] {
  return rows.toSorted((x, y) => {
    const [a, b] = [valueOf(x), valueOf(y)];
    if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
    return (descending ? -1 : 1) * (typeof a === 'string' ? compareNames(a, String(b)) : a - Number(b));
  });
}
