import type { ReactNode } from 'react';
import { useSearchParams } from 'react-router';
import { Icon } from '../ui/Icon';
import { useChange } from '../ui/useTyped';
import { NAME, type Sort, sortOf, toggled } from './sorting';

export interface Sorting extends Sort {
  toggle: (column: string) => void;
}

/** Returns the order of a table, which is kept in the address under this name. `rising` is as in `toggled`. */
export function useSort(name: string, columns: readonly string[], usual: Sort, rising?: readonly string[]): Sorting {
  const sort = sortOf(useSearchParams()[0].get(name), columns, usual);
  const set = useChange();
  return { ...sort, toggle: (column) => set({ [name]: toggled(sort, column, rising) }) };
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
