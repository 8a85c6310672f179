/** Where a conversation was last seen in a list. */
export interface Place {
  conv: string | undefined;
  index: number;
}

/**
 * Returns the index of the open conversation, and the rows before and after it. One that has left the list, for example
 * because it was resolved, keeps its neighbours. If it has never been in the list, the next row is the first one.
 */
export function neighbours<Row extends { conv: string }>(
  rows: readonly Row[],
  current: string | undefined,
  seen: Place | undefined,
): { at: number; previous: Row | undefined; next: Row | undefined } {
  const at = rows.findIndex((row) => row.conv === current);
  if (at >= 0) return { at, previous: rows[at - 1], next: rows[at + 1] };
  const gap = seen && seen.conv === current ? Math.min(seen.index, rows.length) : 0;
  return { at, previous: rows[gap - 1], next: rows[gap] };
}
