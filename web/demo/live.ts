import { useCallback, useEffect, useState } from 'preact/hooks';
import { fetchNow, fetchState, type Now, type State } from './state';
import { recall, remember, type Step, tick, walk, type Walked } from './tour';

/** How often the page is updated. */
const LOOK_MS = 2000;
/** One-time links are valid for 30 min. They are replaced a little earlier. */
const LINK_MS = 29 * 60_000;

export interface Live {
  state: State | null;
  walked: Walked;
  /** The server does not answer. */
  away: boolean;
  /** When the shown links were created, by the device's clock. */
  made: number;
  /** Creates new one-time links. */
  renew: () => void;
  /** A state that was received in another way. */
  took: (now: Now) => void;
  /** A step of the tour that only the page can detect was completed. */
  tick: (step: Step) => void;
}

/**
 * The state of the demo: loaded once, and again after the server was unreachable. The changing part is loaded every two
 * seconds.
 */
export function useDemo(): Live {
  const [state, setState] = useState<State | null>(null);
  const [walked, setWalked] = useState<Walked>({ done: [] });
  const [away, setAway] = useState(false);
  const [made, setMade] = useState(0);

  const took = useCallback((now: Now) => {
    setState((old) => old && { ...old, ...now });
    setAway(false);
  }, []);
  const renew = useCallback(() => {
    void fetchState().then(
      (s) => {
        setState(s);
        setMade(Date.now());
        setAway(false);
      },
      () => setAway(true),
    );
  }, []);
  useEffect(renew, [renew]);
  useEffect(() => {
    // Another process has created other links, so the whole state is loaded again.
    const look = () =>
      void fetchNow().then(
        (now) => (away || now.pid !== state?.pid ? renew() : took(now)),
        () => setAway(true),
      );
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  }, [away, state?.pid, renew, took]);
  const progress = (data: string, next: (before: Walked) => Walked) =>
    setWalked((old) => {
      const after = next(old.done.length > 0 || old.pid ? old : recall(data));
      remember(data, after);
      return after;
    });
  useEffect(() => {
    if (state) progress(state.data, (before) => walk(before, state));
  }, [state]);
  return {
    state,
    walked,
    away,
    made,
    renew,
    took,
    tick: (step) => state && progress(state.data, (before) => tick(before, step)),
  };
}

/** Whether links that were created at that time are still valid. */
export function fresh(made: number): boolean {
  return Date.now() - made < LINK_MS;
}

/** The pages use the device's colour scheme. */
export function followScheme(): void {
  const dark = matchMedia('(prefers-color-scheme: dark)');
  const paint = () => (document.documentElement.dataset.theme = dark.matches ? 'dark' : 'light');
  dark.addEventListener('change', paint);
  paint();
}
