import { useEffect, useState } from 'preact/hooks';
import { type Streamed, watchStreams } from '../client/streamed';
import type { Session } from './session';

/** Returns the message that is still being written in the conversation on screen. */
export function useStream({ connection, current }: Session): Streamed | null {
  const [stream, setStream] = useState<Streamed | null>(null);
  useEffect(() => watchStreams(connection, (conv, next) => conv === current && setStream(next)), [connection, current]);
  return stream;
}
