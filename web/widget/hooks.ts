import { useEffect, useLayoutEffect, useReducer, useState } from 'preact/hooks';
import type { Emitter } from '@parley/client';

// Imported from here, the hook is part of the first script. Otherwise the form would need a request for it.
export { useEffectEvent } from '../kit/useEffectEvent';

/**
 * Renders again after each change of a session. It subscribes before the first paint, because a fast server may have
 * answered by then.
 */
export function useChanges<Events extends { change: null }>(source: Emitter<Events>): void {
  const [, again] = useReducer((n: number) => n + 1, 0);
  useLayoutEffect(() => source.on('change', () => again(0)), [source]);
}

/**
 * Within this time after a press, another one is taken for the second press of a double tap, also of somebody who waits
 * for an effect.
 */
const DOUBLE_TAP_MS = 1000;

/**
 * Returns a style that ignores the pointer for a moment after `what` has changed. A double tap on a button would
 * otherwise press the one that has taken its place, and so undo or confirm what it began.
 */
export function useCalm(what: boolean): { pointerEvents: 'none' | 'auto' } {
  const [known, know] = useState(what);
  useEffect(() => {
    const timer = setTimeout(() => know(what), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  }, [what]);
  return { pointerEvents: known === what ? 'auto' : 'none' };
}

/** Returns the device's time, updated every ms milliseconds while wanted is true. */
export function useClock(ms: number, wanted: boolean): number {
  const [now, set] = useState(Date.now());
  useEffect(() => {
    if (!wanted) return;
    set(Date.now());
    const timer = setInterval(() => set(Date.now()), ms);
    return () => clearInterval(timer);
  }, [ms, wanted]);
  return now;
}
