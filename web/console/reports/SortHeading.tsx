import type { ReactNode } from 'react';
import { useSearchParams } from 'react-router';
import { Icon } from '../ui/Icon';
import { useChange } from '../ui/useTyped';
import { NAME, PAGE_OF, pageOf, type Sort, type SortName, sortOf, toggled } from './sorting';

export interface Sorting extends Sort {
  toggle: (column: string) => void;
  /** The page of the table, from 0; undefined if none was chosen. It may be after the last one. */
  page: number | undefined;
  turn: (page: number) => void;
}

/**
 * Returns the order and the page of a table, which are kept in the address, so that Back returns to them. `rising` is
 * as in `toggled`.
 */
export function useSort(name: SortName, columns: readonly string[], usual: Sort, rising?: readonly string[]): Sorting {
  const [search] = useSearchParams();
  const set = useChange();
  const sort = sortOf(search.get(name), columns, usual);
  const pageName = PAGE_OF[name];
  return {
    ...sort,
    toggle: (column) => set({ [name]: toggled(sort, column, rising), [pageName]: '' }),
    page: pageOf(search.get(pageName)),
    turn: (page) => set({ [pageName]: String(page + 1) }),
  };
}

/** The heading of a column, with a button that sorts by it. */
export function SortHeading({ sort, column, children }: { sort: Sorting; column: string; children: ReactNode }) {
  const direction = sort.descending ? 'descending' : 'ascending';
  const active = sort.column === column;
  return (
    <th scope="col" className={column === NAME ? undefined : 'r'} aria-sort={active ? direction : undefined}>
      <button type="button" className="rep-sort" onClick={() => sort.toggle(column)}>
        {children}
        <Icon name="cdown" className="sm" />
      </button>
    </th>
  );
}
