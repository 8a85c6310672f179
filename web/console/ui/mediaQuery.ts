import { useSyncExternalStore } from 'react';

/** Returns a hook that reports whether a media query matches and follows its changes. */
export function media(query: string): () => boolean {
  const list = window.matchMedia(query);
  const subscribe = (changed: () => void) => {
    list.addEventListener('change', changed);
    return () => list.removeEventListener('change', changed);
  };
  return () => useSyncExternalStore(subscribe, () => list.matches);
}

const PHONE = '(max-width: 767px)';

/** Whether the console shows one pane at a time, for phones; conversation/conversation.css uses the same width. */
export const usePhone = media(PHONE);

/**
 * Reports whether the device probably has an on-screen keyboard, which covers a part of the page while a text field
 * has the focus.
 */
export const touch = () => window.matchMedia(`${PHONE}, (pointer: coarse)`).matches;
