import { type Remembered, SIGNED_OUT, signedOutMark } from './messages';

const YEAR_S = 31_536_000;

/**
 * Stores what the frame needs to resume: in the page's localStorage, or, with a domain, in a cookie that its subdomains
 * share. Without a domain no cookie is read, because any subdomain could have set it.
 */
export function siteStorage(key: string, domain?: string) {
  const name = `parley_${key}`;
  const cookie = () => domain && `; ${document.cookie}`.split(`; ${name}=`)[1]?.split(';')[0];

  /** Reports whether the browser has taken the text. An empty one removes the cookie. */
  function setCookie(text: string): boolean {
    const secure = location.protocol === 'https:' ? ';secure' : '';
    const value = encodeURIComponent(text);
    document.cookie = `${name}=${value};domain=${domain};path=/;max-age=${text ? YEAR_S : 0};samesite=lax${secure}`;
    return (cookie() ?? '') === value;
  }

  function read(): Remembered {
    try {
      const shared = cookie();
      return { ...JSON.parse(shared ? decodeURIComponent(shared) : localStorage.getItem(name)!) };
    } catch {
      return {};
    }
  }

  function write(change: Remembered): void {
    const before = read();
    const stored = String(before.visitor ?? '');
    const next = { ...before, ...change };
    // A tab on another subdomain has not heard of the logout.
    if (change.visitor && signedOutMark(change.visitor) === stored) return;
    if (change.visitor === SIGNED_OUT)
      next.visitor = signedOutMark(stored.slice(1)) === stored ? stored : signedOutMark(stored);
    const text = next.visitor || next.known ? JSON.stringify(next) : '';
    try {
      if (domain && setCookie(text)) return localStorage.removeItem(name);
      if (domain) console.warn(`parley: no cookie can be set for ${domain}`);
      // The old value must not stay if the browser refuses the new one.
      if (cookie()) setCookie('');
      localStorage.removeItem(name);
      if (text) localStorage.setItem(name, text);
    } catch {
      // The frame's own storage is all there is.
    }
  }

  /** Signs the visitor out, and removes the entries that the page has stored for the frame (entries.ts). */
  function logout(): void {
    write({ known: false, visitor: read().visitor && SIGNED_OUT });
    try {
      for (const storage of [localStorage, sessionStorage])
        for (const entry of Object.keys(storage)) if (entry.startsWith(`${name}:`)) storage.removeItem(entry);
    } catch {
      // A storage that is blocked has no entries.
    }
  }

  return { read, write, logout };
}
