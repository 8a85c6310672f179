import { startTransition, useEffect, useState } from 'react';

/**
 * How many entries of a page or a menu are drawn: some at once, and all others after these are painted, so that the list
 * opens at once.
 */
export function useDrawn(length: number, some = 20): number {
  const [before, setBefore] = useState(0);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const frame = requestAnimationFrame(() => (timer = setTimeout(() => startTransition(() => setBefore(length)), 50)));
    return () => (cancelAnimationFrame(frame), clearTimeout(timer));
  }, [length]);
  return before + some;
}
