import { fetchPage, ownScript } from '../shell/version';

/** Name in the tab's storage: the script of the page that was reloaded because a part could not be loaded. */
const ANEW = 'parley.anew';

/** Pauses between two tries. */
const FIRST_MS = 500;
const LONGEST_MS = 8_000;

/**
 * Loads a part of the page, and tries again while the server cannot be reached. If the server answers but does not have
 * the part, it is newer and has other file names: the page is reloaded, but only once if that does not help.
 */
export async function loadWithRetry<T>(get: () => Promise<T>): Promise<T> {
  for (let wait = FIRST_MS; ; wait = Math.min(2 * wait, LONGEST_MS)) {
    try {
      return await get();
    } catch {
      if (wait > FIRST_MS && sessionStorage.getItem(ANEW) !== ownScript() && (await fetchPage().catch(() => ''))) {
        sessionStorage.setItem(ANEW, ownScript());
        location.reload();
      }
    }
    await new Promise((done) => setTimeout(done, wait));
  }
}
