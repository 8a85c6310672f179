import { useEffect } from 'react';
import { useLive } from './context';

/** Keeps the store's row of a conversation current without following its messages. */
export function useCurrentRow(conv: string | null): void {
  const { subscriptions, conversations } = useLive();
  useEffect(() => {
    if (conv === null) return;
    return subscriptions.subscribe('view', { conv }, ({ value, error }) => {
      if (value) conversations.row(value.row);
      else if (error?.code === 'not_found') conversations.hide(conv);
    }).close;
  }, [subscriptions, conversations, conv]);
}
