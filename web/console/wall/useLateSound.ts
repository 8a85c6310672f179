import { useEffect, useEffectEvent, useRef } from 'react';
import type { Bell } from '../notifications/sound';

/**
 * While it is on, sounds when a queue goes beyond its limit. late identifies these queues; undefined until they are
 * known.
 */
export function useLateSound(bell: Bell, on: boolean, late: readonly string[] | undefined): void {
  const before = useRef(late);
  const ids = late?.join();
  const soundIfNew = useEffectEvent(() => {
    const known = before.current;
    before.current = late;
    if (on && known && late?.some((id) => !known.includes(id))) bell.alarm();
  });
  useEffect(() => soundIfNew(), [on, ids, bell]);
}
