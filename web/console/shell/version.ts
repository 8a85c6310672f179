import { ROOT } from '../root';

/** The main script of a page, whose name contains the hash of its content. */
const SCRIPT = /src="([^"]*\/assets\/index-[^"]+\.js)"/;

/**
 * Whether the server has another version of the console than this page. It loads the page without using caches. Without
 * an answer the result is false.
 */
export async function newer(own = ownScript(), get: () => Promise<string> = fetchPage): Promise<boolean> {
  if (!own.includes('/assets/')) return false;
  try {
    const now = SCRIPT.exec(await get())?.[1];
    return now !== undefined && new URL(now, 'http://x').pathname !== new URL(own, 'http://x').pathname;
  } catch {
    return false;
  }
}

/** The first script of this page; '' where the pages are not built. */
export function ownScript(): string {
  return (
    globalThis.document?.querySelector<HTMLScriptElement>('script[src*="/assets/index-"]')?.getAttribute('src') ?? ''
  );
}

/** The page as the server has it; '' = it has none. Errors: those of fetch, when no server answers. */
export async function fetchPage(): Promise<string> {
  const answer = await fetch(`${ROOT}work`, { cache: 'no-cache', headers: { Accept: 'text/html' } });
  return answer.ok ? answer.text() : '';
}

/** How long an outdated page must be idle before it reloads itself. */
export const IDLE_MS = 60_000;
