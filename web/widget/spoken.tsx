import { useEffect, useRef, useState } from 'preact/hooks';
import { unmarked } from '../kit/markup';
import { inLine } from './format';
import type { Session } from './session';

/** The position in the queue is announced at most this often. */
const SPOKEN_MS = 15_000;

/**
 * Announces new messages from others, changes of the conversation and, at long intervals,
 * the position in the queue.
 */
export function Spoken({ session }: { session: Session }) {
  const [words, setWords] = useState('');
  const last = useRef({ position: 0, at: 0 });
  useEffect(() => session.on('say', setWords), [session]);
  const position = session.place?.shown ?? 0;
  // oxlint-disable-next-line react/exhaustive-deps -- a position that is not due yet is announced after a later render
  useEffect(() => {
    const due = Date.now() - last.current.at >= SPOKEN_MS;
    if (position === 0 || position === last.current.position || !due) return;
    last.current = { position, at: Date.now() };
    setWords(inLine(position));
  });
  return (
    <p class="vh" role="status">
      {unmarked(words)}
    </p>
  );
}
