// Shares with sheets outside the composer, such as the palette, where a reply would go.
import { useLayoutEffect, useSyncExternalStore } from 'react';

interface ReplyTarget {
  conv: string;
  /** Who gets a copy, if Reply to all is on. */
  cc: string[] | undefined;
}

let current: ReplyTarget | undefined;
const listeners = new Set<() => void>();

function publish(target: ReplyTarget | undefined): void {
  current = target;
  for (const listener of listeners) listener();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** Publishes the target while the composer can send a reply. */
export function usePublishReplyTarget(canReply: boolean, { conv, cc }: ReplyTarget): void {
  useLayoutEffect(() => {
    if (!canReply) return;
    publish({ conv, cc });
    return () => publish(undefined);
  }, [canReply, conv, cc]);
}

/** Returns undefined if no reply can be sent in the conversation. */
export function useReplyTarget(conv: string | null): ReplyTarget | undefined {
  return useSyncExternalStore(subscribe, () => (current?.conv === conv ? current : undefined));
}
