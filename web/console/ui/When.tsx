import type { PointerEvent } from 'react';
import { clock, full, stamp } from '../format/clock';
import { useNow } from '../session/context';

/** A short date or time, with the full one in the tooltip. */
export function When({ at, className }: { at: number; className?: string }) {
  const now = useNow(60_000);
  return (
    <time className={className} dateTime={new Date(at).toISOString()} onPointerEnter={fullDateTooltip(at)}>
      {stamp(at, now)}
    </time>
  );
}

/**
 * Sets the tooltip to the full date when the pointer enters. Formatting it for every row in advance costs more than
 * rendering the row.
 */
export const fullDateTooltip = (at: number) => (e: PointerEvent<HTMLElement>) =>
  void (e.currentTarget.title = full(at));

/** The time since a moment, updated continuously. */
export function Since({ at }: { at: number }) {
  const now = useNow();
  return <>{clock(now - at)}</>;
}
