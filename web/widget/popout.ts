import type { Store } from '@parley/client';

/** The question of the window in which a conversation goes on. */
export const TAKE_OVER = 'parley: take over';

/**
 * Gives all that the frame stores for an inbox to the window of popout() that asks for it. That window sends what it
 * stores about read messages, which is handled like a change by another tab of the site. Only windows of our own origin
 * get it, and no frames, because the page around a frame is told about the visitor.
 */
export function handOver(self: Window, key: string, store: Store): void {
  self.addEventListener('message', ({ source, origin, data }: MessageEvent) => {
    const asking = source as Window | null;
    if (origin !== self.location.origin || !asking || asking.top !== asking) return;
    if (data?.newValue) self.dispatchEvent(new StorageEvent('storage', data));
    if (data === TAKE_OVER)
      asking.postMessage(
        Object.fromEntries(store.names(`parley:${key}:`).map((name) => [name, store.get(name)])),
        origin,
      );
  });
}
