import { useLiveState } from '../session/context';

/** Returns the inbox of the conversation on screen, or undefined if there is none. */
export function useOpenInbox(): string | undefined {
  return useLiveState((s) => (s.current ? s.rows.get(s.current)?.inbox : undefined));
}
