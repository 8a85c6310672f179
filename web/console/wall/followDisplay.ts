import type { BodyOf, DisplayOK } from '@parley/client';
import { address } from '../root';
import { ask } from '../session/rest';

/** The least time between two attempts to connect. */
const RETRY_MS = 5_000;
/** The server repeats unchanged figures after 20 s, so a connection that is silent for this long is dead. */
const SILENT_MS = 35_000;

/**
 * Reports the figures of a wall display and their changes, until the returned function is called.
 * Each attempt begins with a plain request, which tells the reason of a failure and also works at a node of release 0.3.
 */
export function followDisplay(
  body: BodyOf<'display'>,
  show: (figures: DisplayOK) => void,
  fail: (problem: 'lost' | 'ended') => void,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let attempt = new AbortController();
  const stop = () => (attempt.abort(), clearTimeout(timer));
  const connect = async () => {
    const { signal } = (attempt = new AbortController());
    const began = performance.now();
    const retry = () => {
      stop();
      timer = setTimeout(() => void connect(), began + RETRY_MS - performance.now());
    };
    const received = (figures: DisplayOK) => {
      clearTimeout(timer);
      timer = setTimeout(() => (fail('lost'), retry()), SILENT_MS);
      show(figures);
    };
    try {
      const first = await ask('display', body);
      if (signal.aborted) return;
      received(first);
      const socket = new WebSocket(`${address().replace(/^http/, 'ws')}/api/v1/display`);
      signal.addEventListener('abort', () => socket.close());
      socket.addEventListener('open', () => socket.send(JSON.stringify(body)), { signal });
      socket.addEventListener('message', (e) => received(JSON.parse(e.data as string) as DisplayOK), { signal });
      socket.addEventListener('close', retry, { signal });
    } catch (error) {
      if (signal.aborted) return;
      fail((error as { code?: string }).code === 'link_invalid' ? 'ended' : 'lost');
      retry();
    }
  };
  void connect();
  return stop;
}
