import { frameName } from '../loader/messages';
import { type Kept, local } from './local';
import { TAKE_OVER } from './popout';

/** How long the frame may take to answer. */
const ANSWER_MS = 3000;

/**
 * Returns the storage of the window of popout(), with what the frame has stored. It ends with the window, because
 * logging out on the site cannot empty it. The frame is told what is read here, so that the page does not report it as
 * unread.
 */
export async function takeOver(self: Window, key: string): Promise<Kept> {
  const kept = local(() => self.sessionStorage);
  // After a reload everything is there. Without an opener there is no frame, and the browser would open another window.
  if (kept.store.names(`parley:${key}:`).length > 0 || !self.opener) return kept;
  const frame = self.open('', frameName(key));
  await new Promise<void>((done) => {
    self.addEventListener('message', ({ source, origin, data }: MessageEvent) => {
      if (source !== frame || origin !== self.location.origin) return;
      for (const [name, value] of Object.entries(data as Record<string, string>)) kept.store.set(name, value);
      done();
    });
    frame?.postMessage(TAKE_OVER, self.location.origin);
    setTimeout(done, ANSWER_MS);
  });
  const { store } = kept;
  const set = (name: string, value: string): boolean => {
    if (name === `parley:${key}:read`) frame?.postMessage({ key: name, newValue: value }, self.location.origin);
    return store.set(name, value);
  };
  return { ...kept, store: { ...store, set } };
}
