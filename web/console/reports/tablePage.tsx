import type { ReactNode } from 'react';
import { Pager } from '../ui/Pager';
import type { Sorting } from './SortHeading';
import { lastPage } from './sorting';

/**
 * Returns the page of a table that the address names, and the buttons that lead to the others. If it names none, that
 * is the page with the row at the index `first`.
 */
export function tablePage<T>(
  rows: readonly T[],
  { page: chosen, turn }: Sorting,
  { size, label, first = 0 }: { size: number; label: string; first?: number },
): { page: number; shown: readonly T[]; pager: ReactNode } {
  const page = Math.min(chosen ?? Math.floor(first / size), lastPage(rows.length, size));
  return {
    page,
    shown: rows.slice(page * size, (page + 1) * size),
    pager: <Pager {...{ page, size, label, turn }} total={rows.length} />,
  };
}
