import { createContext, type ReactNode, type RefObject, useContext, useEffect, useRef } from 'react';
import { type Blocker, type BlockerFunction, useBlocker } from 'react-router';

/** Whoever may stop a change of the address, the newest last. */
const asked: RefObject<BlockerFunction>[] = [];
/** Who stopped the last one. */
let by: RefObject<BlockerFunction> | undefined;

const ask: BlockerFunction = (change) => {
  by = asked.findLast((stops) => stops.current(change));
  return by !== undefined;
};

const Stopped = createContext<Blocker | null>(null);

/**
 * Asks all who use useStop before the address changes. The router asks only the newest useBlocker, so this is the only
 * one.
 */
export function NavigationGuards({ children }: { children: ReactNode }) {
  return <Stopped value={useBlocker(ask)}>{children}</Stopped>;
}

/**
 * Stops a change of the address if stops returns true. Returns what continues it or gives it up; null if nothing was
 * stopped.
 */
export function useNavigationGuard(stops: BlockerFunction): Extract<Blocker, { state: 'blocked' }> | null {
  const own = useRef(stops);
  own.current = stops;
  useEffect(() => {
    asked.push(own);
    return () => void asked.splice(asked.indexOf(own), 1);
  }, []);
  const blocker = useContext(Stopped);
  return blocker?.state === 'blocked' && by === own ? blocker : null;
}
