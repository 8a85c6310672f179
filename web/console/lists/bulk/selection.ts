import { useEffect, useEffectEvent, useRef } from 'react';
import type { Listed, Listing } from '../listing';
import type { ListRow } from '../listTypes';

/** What is selected in a list, as it was read then. It can contain rows that the page has not loaded. */
export type Picked = ReadonlyMap<string, ListRow>;

/** Selects a row or clears its selection. If from is among the rows, the same is done with all rows between the two. */
export function toggled(picked: Picked, rows: readonly ListRow[], row: ListRow, from?: string): Picked {
  const [a, b] = [from, row.conv].map((conv) => rows.findIndex((r) => r.conv === conv)) as [number, number];
  const next = new Map(picked);
  for (const r of a < 0 || b < 0 ? [row] : rows.slice(Math.min(a, b), Math.max(a, b) + 1)) {
    if (picked.has(row.conv)) next.delete(r.conv);
    else next.set(r.conv, r);
  }
  return next;
}

/** How many conversations are read at once. */
const AT_ONCE = 20;

/**
 * Takes conversations out of the selection when they leave the list. A row that is missing may only have moved behind
 * the loaded ones, so its conversation is read.
 */
export function useStillListed(
  listing: Listing,
  { rows, more, gone }: Listed,
  picked: Picked,
  pick: (next: Picked) => void,
  paused: boolean,
) {
  const shown = useRef(new Set<string>());
  const onLeft = useEffectEvent(pick);
  useEffect(() => {
    if (picked.size === 0) shown.current.clear();
    if (paused || picked.size === 0 || !rows) return;
    const here = new Set(rows.map((r) => r.conv).filter((conv) => picked.has(conv) && !gone.has(conv)));
    for (const conv of here) shown.current.add(conv);
    const missing = [...picked.values()]
      .filter(({ conv }) => !here.has(conv) && (!more || shown.current.has(conv)))
      .slice(0, AT_ONCE);
    let current = true;
    void listing.left(missing).then((left) => {
      if (!current) return;
      for (const { conv } of missing) shown.current.delete(conv);
      if (left.size > 0) onLeft(new Map([...picked].filter(([conv]) => !left.has(conv))));
    });
    return () => void (current = false);
  }, [listing, rows, more, gone, picked, paused]);
}
