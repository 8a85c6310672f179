import { useEffect, useRef, useState } from 'react';
import { errorText } from '../session/errorText';

export interface Loaded<T> {
  /** The last answer; it stays while another one is loaded. */
  value: T | undefined;
  error: string;
  reload: () => void;
}

/** Loads a value, again whenever `key` changes, and with `everyMs` so long after each answer while the page is visible. */
export function useLoaded<T>(load: () => Promise<T>, key: unknown, everyMs = 0): Loaded<T> {
  const [value, setValue] = useState<T>();
  const [error, setError] = useState('');
  const [round, setRound] = useState(0);
  const latest = useRef(load);
  useEffect(() => void (latest.current = load));
  useEffect(() => {
    let current = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const later = () => {
      if (current && everyMs > 0) timer = setTimeout(() => (document.hidden ? later() : run()), everyMs);
    };
    const run = () =>
      void latest
        .current()
        .then(
          (answer) => current && (setValue(answer), setError('')),
          (refusal: unknown) => current && setError(errorText(refusal)),
        )
        .then(later);
    run();
    return () => ((current = false), clearTimeout(timer));
  }, [key, round, everyMs]);
  return { value, error, reload: () => setRound((n) => n + 1) };
}
