import type { Connection } from './connection';
import type { Who } from './wire';

/** A message that is still being written. */
export interface Streamed {
  from: Who;
  /** The whole text so far. */
  text: string;
}

/** After this time without a chunk, the message will not be finished. */
const SILENCE_MS = 10_000;

/**
 * Calls changed when a message that is still being written grows, and with null when it is finished, withdrawn or given
 * up. A change of the status, such as a handover, ends it too. Returns a function that stops watching.
 */
export function watchStreams(
  connection: Connection,
  changed: (conv: string, stream: Streamed | null) => void,
): () => void {
  const open = new Map<string, { author: string; cancel: () => void }>();
  const end = (conv: string) => {
    open.get(conv)?.cancel();
    if (open.delete(conv)) changed(conv, null);
  };
  const stops = [
    connection.on('push', ({ ev, conv, body }) => {
      if (ev !== 'stream' || !conv) return;
      if (body.text === '') return end(conv);
      open.get(conv)?.cancel();
      open.set(conv, { author: body.from.id, cancel: connection.env.after(SILENCE_MS, () => end(conv)) });
      changed(conv, body);
    }),
    connection.on('event', ({ ev, conv, body, set }) => {
      if (set?.status || (ev === 'message' && body.from.id === open.get(conv)?.author)) end(conv);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    for (const conv of open.keys()) end(conv);
  };
}
