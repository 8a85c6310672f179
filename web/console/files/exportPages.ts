import { compareNames } from '../format/names';

export type Cells = (string | number)[];

/** One page of a list. */
export interface Page {
  /** Rows with the same key are saved once, because a conversation may move to a later page. */
  rows: { key: string; cells: Cells }[];
  /** Only the first page needs to have it. */
  total: number;
  /** Where the next page begins; undefined on the last one. */
  next: string | undefined;
  partial: boolean | undefined;
}

/** A longer list is not exported: the page would have to keep all of it, and read for many minutes. */
export const MOST_ROWS = 100_000;

/** Reads all pages of a list, or returns why there is no file. Errors: those of load. */
export async function readPages(
  load: (after: string | undefined) => Promise<Page>,
  progress: (done: number, of: number) => void,
  signal: AbortSignal,
): Promise<Cells[] | 'stopped' | 'partial' | 'tooLong'> {
  const rows = new Map<string, Cells>();
  let after: string | undefined;
  let total = 0;
  do {
    const page = await load(after);
    if (signal.aborted) return 'stopped';
    if (page.partial) return 'partial';
    for (const { key, cells } of page.rows) rows.set(key, cells);
    total = Math.max(total, page.total, rows.size);
    if (total > MOST_ROWS) return 'tooLong';
    progress(rows.size, total);
    after = page.next;
  } while (after !== undefined);
  return [...rows.values()];
}

/** Returns the rows sorted by a column, and otherwise in their order. */
export function grouped(rows: Cells[], by: number | undefined): Cells[] {
  if (by === undefined) return rows;
  return rows.toSorted((a, b) => compareNames(String(a[by]), String(b[by])));
}
