/**
 * The inbox setting remember_on_site. WebKit keeps the storage of a frame of another origin only until it is quit, so
 * the page stores the secret of an anonymous visitor too. Any page can pretend to be the loader, and several may share
 * the frame's storage, so:
 *
 * - A page gets a secret only if the visitor began her first conversation on its origin, or if it has it already.
 * - A secret that came from a page is not used on another origin, unless that one has it too.
 * - The secret of a signed-in customer is neither given nor taken.
 *
 * The store has the origin under `site`, and under `shared` whether a page was GIVEN the secret or has RESTORED it.
 */
import type { Store } from '@parley/client';
import { type FromFrame, type Remembered, SIGNED_OUT, signedOutMark, type ToFrame } from '../loader/messages';
import type { Session } from './session';

const GIVEN = 'given';
const RESTORED = 'restored';

const SECRET_LENGTH = 43;
const SECRET = /^[\w-]{43}$/;

/** Forgotten secrets are recognised by so many characters, and so many of them are kept. */
const MARK_LENGTH = 8;
const MOST_MARKS = 20;

/** The part of the frame's store that says who the visitor is. */
class Visitor {
  #store: Store;
  #prefix: string;
  /** Outside the prefix, so that it outlasts a logout. */
  #forgotten: string;

  constructor(store: Store, key: string) {
    this.#store = store;
    this.#prefix = `parley:${key}:`;
    this.#forgotten = `parley:forgotten:${key}`;
  }

  get(name: string): string {
    return this.#store.get(this.#prefix + name) ?? '';
  }

  set(name: string, value: string): void {
    if (!value) this.#store.remove(this.#prefix + name);
    else if (value !== this.get(name)) this.#store.set(this.#prefix + name, value);
  }

  /** The anonymous secret. During a sign-in, `secret` is already that of the customer. */
  get secret(): string {
    return this.get('former') || this.get('secret');
  }

  get hasWritten(): boolean {
    return this.get('last') !== '' || this.#store.names(`${this.#prefix}out:`).length > 0;
  }

  isAt(origin: string): boolean {
    return origin !== '' && origin === this.get('site');
  }

  clear(): void {
    for (const name of this.#store.names(this.#prefix)) this.#store.remove(name);
  }

  /** Keeps the page of another origin from bringing the secret back. */
  markForgotten(): void {
    const marks = [this.secret.slice(0, MARK_LENGTH), ...this.#marks()];
    this.#store.set(this.#forgotten, marks.slice(0, MOST_MARKS).join(' '));
  }

  isForgotten(secret: string): boolean {
    return this.#marks().includes(secret.slice(0, MARK_LENGTH));
  }

  #marks(): string[] {
    return this.#store.get(this.#forgotten)?.split(' ') ?? [];
  }
}

/**
 * Decides who the visitor is from what the page and the frame have stored. It runs before there is a session, and
 * returns the function that calls remember for it.
 */
export async function resume(self: Window, key: string, store: Store): Promise<(session: Session) => void> {
  const { origin, stored } = await askPage(self);
  const offered = stored.slice(0, SECRET_LENGTH);
  const visitor = new Visitor(store, key);
  const next = (session: Session) => remember(session, key, store, offered);
  if (visitor.get('customer') || offered === visitor.secret) return next;

  const shared = visitor.get('shared');
  // The page that had the secret has signed out or has another visitor; or it is another page that has brought it.
  const invalid = visitor.isAt(origin) ? shared !== '' && stored !== '' : shared === RESTORED;
  const signedOut = visitor.secret !== '' && stored === signedOutMark(visitor.secret);
  if (invalid || signedOut) {
    visitor.markForgotten();
    visitor.clear();
  }
  if (origin && SECRET.test(offered) && !visitor.isForgotten(offered) && !visitor.hasWritten) {
    visitor.clear();
    visitor.set('site', origin);
    visitor.set('shared', RESTORED);
    visitor.set('user', stored.slice(SECRET_LENGTH));
    visitor.set('secret', offered);
  }
  return next;
}

/** Returns the origin of the page, or '' if it is unknown, and what the page has stored. */
async function askPage(self: Window): Promise<{ origin: string; stored: string }> {
  const known = (origin = 'null') => (origin === 'null' ? '' : origin);
  if (self.parent === self || !new URLSearchParams(self.location.search).has('resume'))
    return { origin: known(self.location.ancestorOrigins?.[0]), stored: '' };
  return new Promise((resolve) => {
    self.addEventListener('message', ({ source, origin, data }: MessageEvent<ToFrame | null>) => {
      if (source !== self.parent || data?.parley !== 'resume') return;
      resolve({ origin: known(origin), stored: typeof data.visitor === 'string' ? data.visitor : '' });
    });
    self.parent.postMessage({ parley: 'resume' } satisfies FromFrame, '*');
  });
}

/** Keeps what the page stores up to date. offered is the secret that it had when the frame was loaded. */
export function remember(session: Session, key: string, store: Store, offered = ''): void {
  const { host } = session;
  const visitor = new Visitor(store, key);
  const tell = (change: Remembered) => host.say({ parley: 'remember', change });
  let ended = false;

  function update(): void {
    if (ended || !session.inbox || host.hosted) return;
    const { known } = session;
    const shared = visitor.get('shared');
    if (!session.inbox.remember_on_site) {
      if (shared === RESTORED && !session.customer.signedIn) return session.logout();
      visitor.set('shared', '');
      tell({ known: false, visitor: '' });
    } else if (session.customer.signedIn) {
      // The anonymous secret has expired with the sign-in.
      visitor.set('shared', '');
      tell({ known, ...(shared && { visitor: SIGNED_OUT }) });
    } else if (offered === visitor.secret || visitor.isAt(host.origin)) {
      visitor.set('shared', shared || GIVEN);
      tell({ known, visitor: visitor.secret + session.customer.id });
    } else tell({ known, ...(visitor.isForgotten(offered) && { visitor: SIGNED_OUT }) });
  }

  session.on('change', update);
  session.on('forget', () => {
    ended = true; // the frame is loaded again
    if (!visitor.get('shared')) return;
    visitor.markForgotten();
    tell({ known: false, visitor: SIGNED_OUT });
  });
  update();
}
