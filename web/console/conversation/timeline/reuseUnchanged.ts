import type { TimelineItem } from './timelineItems';

/**
 * Reuses unchanged items of the previous timeline. Components compare objects, so a new message or page then draws only
 * its own rows and not all on the screen.
 */
export function reuseUnchanged(next: TimelineItem[], before: readonly TimelineItem[]): TimelineItem[] {
  if (before.length === 0) return next;
  const old = new Map(before.map((item) => [item.key, item]));
  return next.map((item) => {
    const was = old.get(item.key);
    return was && equal(was, item) ? was : item;
  });
}

/** The values of items are plain data, a few levels deep. */
function equal(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  // No lists of keys are created here, because ten thousand items are compared for each page of earlier messages.
  let more = 0;
  for (const k in a) {
    if (!equal((a as Record<string, unknown>)[k], (b as Record<string, unknown>)[k])) return false;
    more++;
  }
  for (const _ in b) more--;
  return more === 0;
}
