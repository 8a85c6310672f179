import { type RefObject, useEffect, useRef } from 'react';

/** Returns the ref of an element that is scrolled into view whenever it shows a new result. */
export function useScrollIntoView<E extends HTMLElement>(result: unknown): RefObject<E | null> {
  const element = useRef<E>(null);
  useEffect(() => {
    if (result) element.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  return element;
}
