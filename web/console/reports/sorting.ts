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
