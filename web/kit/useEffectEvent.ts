import { useRef } from 'preact/hooks';

/**
 * Returns a function that calls the latest callback, so that an effect can use values without depending on them. This
 * is React's hook for the pages that use Preact, whose own version comes with all of preact/compat.
 */
export function useEffectEvent<T>(callback: () => T): () => T {
  const latest = useRef(callback);
  latest.current = callback;
  return () => latest.current();
}
