import { useEffect, useRef, useState } from 'react';
import { errorText } from '../session/errorText';

export interface Loaded<T> {
  /** The last answer; it stays while another one is loaded. */
  value: T | undefined;
  error: string;
  reload: () => void;
}

/** Loads a value, and again whenever `key` changes. */
export function useLoaded<T>(load: () => Promise<T>, key: unknown): Loaded<T> {
  const [value, setValue] = useState<T>();
  const [error, setError] = useState('');
  const [round, setRound] = useState(0);
  const latest = useRef(load);
  useEffect(() => void (latest.current = load));
  useEffect(() => {
    let current = true;
    latest.current().then(
      (answer) => current && (setValue(answer), setError('')),
      (refusal: unknown) => current && setError(errorText(refusal)),
    );
    return () => void (current = false);
  }, [key, round]);
  return { value, error, reload: () => setRound((n) => n + 1) };
}
