import type { Connection, Who } from '@parley/client';
import { isIncoming } from './conversationList';

/** How long a typing indicator is shown without being renewed. */
const TYPING_ENDS_MS = 10_000;

/** Who is typing, by conversation. */
export type Typists = ReadonlyMap<string | null, { who: Who }>;

/** Returns a map that follows who is typing. onExpiry is called when an entry is removed for its age. */
export function watchTyping(connection: Connection, onExpiry: () => void): Typists {
  const typists = new Map<string, { who: Who; cancelTimer: () => void }>();
  const stop = (conv: string) => {
    typists.get(conv)?.cancelTimer();
    typists.delete(conv);
  };
  connection.on('event', (event) => isIncoming(event) && stop(event.conv));
  connection.on('push', ({ ev, conv, body }) => {
    if (ev !== 'typing' || !conv) return;
    stop(conv);
    if (!body.on) return;
    const cancelTimer = connection.env.after(TYPING_ENDS_MS, () => {
      typists.delete(conv);
      onExpiry();
    });
    typists.set(conv, { who: body.who, cancelTimer });
  });
  return typists;
}
