import { useLayoutEffect } from 'preact/hooks';
import { useEffectEvent } from './hooks';

/**
 * Has Escape close a question while it is open, and not the chat. The key passes the body after menus and dialogs,
 * which take it first, and before the document, where it closes the chat.
 */
export function useEscape(open: boolean, close: () => void): void {
  const onEscape = useEffectEvent(close);
  useLayoutEffect(() => {
    if (!open) return;
    const listener = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.stopImmediatePropagation();
      onEscape();
    };
    document.body.addEventListener('keydown', listener);
    return () => document.body.removeEventListener('keydown', listener);
  }, [open]);
}
