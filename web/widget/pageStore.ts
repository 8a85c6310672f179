/**
 * A browser may give the frame of another site no storage at all, as in a private window. If the inbox has
 * remember_on_site, the page then stores what the visitor has not sent yet. The page gains no access by that: such a
 * frame knows its visitor only by the secret or the token that the page has given it.
 *
 * The frame works with stores in memory, and the page has a copy of some of their entries. The name of each copy begins
 * with its owner, so that a line is never shown to another visitor or sent in their name.
 */
import { memory, NEW, type Store } from '@parley/client';
import type { Entry, FromKeeper, ToKeeper } from '../loader/messages';
import type { Session } from './session';

/** The entries of which the page has a copy. No secret is among them. */
const COPIED = /^(out|drafts?|files)(:|$)|^(replaced|who|last)$/;

/** So many characters of a secret name its visitor. They are too few to be used. */
const MARK_LENGTH = 8;

export class PageStore {
  /** The stores for the session, in place of localStorage and sessionStorage. */
  readonly store: Store;
  readonly tab: Store;

  #window: Window;
  #prefix: string;
  #memory = memory();
  #session?: Session;
  /** What the page has stored, for all owners. It is undefined until the page has answered. */
  #entries?: Map<string, string>;
  /** The owner under which entries are stored. It is empty as long as the page may not store any. */
  #owner = '';
  /** Everybody who the visitor has been since the frame was loaded, and whether their entries were restored. */
  #owners = new Map<string, boolean>();
  #loggedOut = false;

  constructor(self: Window, key: string) {
    this.#window = self;
    this.#prefix = `parley:${key}:`;
    this.store = this.#copying((name) => name);
    // The session's names are files:PREFIX and a conversation.
    this.tab = this.#copying((name) => name.replace(`files:${this.#prefix}`, `${this.#prefix}files:`));
    self.addEventListener('message', ({ source, data }: MessageEvent<FromKeeper | null>) => {
      if (source !== self.parent) return;
      if (data?.parley === 'entries') this.#onEntries(data.entries);
      else if (data?.parley === 'entry') this.#onOtherTab(data);
    });
  }

  /** Begins to restore and to store the entries of a session. */
  follow(session: Session): void {
    this.#session = session;
    session.on('change', () => this.#update());
    session.host.on('logout', () => this.#removeAll());
    session.on('forget', () => {
      this.#loggedOut = true; // The frame is loaded again.
      this.#removeAll();
    });
    this.#update();
    // The message contains no data, so it can be sent before the origin is known.
    this.#window.parent.postMessage({ parley: 'entries' } satisfies ToKeeper, '*');
  }

  /** Returns a view of the memory whose changes are copied to the page. rename returns the name in the memory. */
  #copying(rename: (name: string) => string): Store {
    const kept = this.#memory;
    return {
      get: (name) => kept.get(rename(name)),
      set: (name, value) => (kept.set(rename(name), value), this.#copy(), false),
      remove: (name) => (kept.remove(rename(name)), this.#copy()),
      names: (start) => kept.names(rename(start)).map((name) => start + name.slice(rename(start).length)),
    };
  }

  #get(name: string): string {
    return this.#memory.get(this.#prefix + name) ?? '';
  }

  /** Returns who the visitor is: a signed-in customer, a visitor whose secret the page has, or a new visitor. */
  #visitor(): string {
    const secret = this.#get('site') && (this.#get('former') || this.#get('secret'));
    return this.#get('customer') || secret.slice(0, MARK_LENGTH) || `new:${encodeURIComponent(this.#get('user'))}`;
  }

  #onEntries(entries: Record<string, string> | null): void {
    const session = this.#session!;
    session.pageStores = entries !== null;
    if (entries) this.#entries = new Map(Object.entries(entries));
    // A frame that loads itself again has to ask the page for the secret (remember.ts).
    const { history, location } = this.#window;
    if (!new URLSearchParams(location.search).has('resume'))
      history.replaceState(null, '', `${location.search}&resume`);
    session.changed();
  }

  #update(): void {
    const { inbox, host } = this.#session!;
    const visitor = this.#visitor();
    if (!this.#owners.has(visitor)) this.#owners.set(visitor, false);
    if (!inbox || !this.#entries || !host.origin || this.#loggedOut) return;
    if (!inbox.remember_on_site) return this.#removeAll();
    this.#restore();
    this.#owner = visitor;
    this.#copy();
  }

  /** Adds the entries of the owners who are new since the last call. What was written in this frame is newer. */
  #restore(): void {
    const missing = [...this.#entries!]
      .map(([entry, value]) => ({ ...split(entry), value }))
      .filter(({ owner, name }) => this.#owners.get(owner) === false && COPIED.test(name) && !this.#get(name));
    for (const owner of this.#owners.keys()) this.#owners.set(owner, true);
    if (missing.length === 0) return;
    for (const { name, value } of missing) this.#memory.set(this.#prefix + name, value);
    const session = this.#session!;
    session.drafts.reset();
    session.drafts.revision++;
    session.outbox.adopt();
    session.removeErased();
    if (session.current === null && session.outbox.of(NEW).length > 0) session.show(NEW);
  }

  /** Makes the page's entries of this visitor equal to those in memory, and removes them from former owners. */
  #copy(): void {
    if (!this.#owner) return;
    const names = this.#memory.names(this.#prefix).map((name) => name.slice(this.#prefix.length));
    const wanted = new Map(
      names.filter((name) => COPIED.test(name)).map((name) => [`${this.#owner} ${name}`, this.#get(name)]),
    );
    for (const [entry, value] of wanted) if (this.#entries!.get(entry) !== value) this.#put(entry, value);
    for (const entry of this.#entries!.keys()) {
      if (this.#owners.get(split(entry).owner) && !wanted.has(entry)) this.#put(entry, null);
    }
  }

  #removeAll(): void {
    this.#owner = '';
    for (const entry of this.#entries?.keys() ?? []) this.#put(entry, null);
  }

  #put(name: string, value: string | null): void {
    this.#record(name, value);
    const message: ToKeeper = { parley: 'entry', name, value, tab: split(name).name.startsWith('files:') };
    this.#window.parent.postMessage(message, this.#session!.host.origin || '*');
  }

  #record(entry: string, value: string | null): void {
    if (value === null) this.#entries?.delete(entry);
    else this.#entries?.set(entry, value);
  }

  /** Applies the change of another tab, and announces it as a browser does for localStorage. */
  #onOtherTab({ name: entry, value }: Entry): void {
    this.#record(entry, value);
    const { owner, name } = split(entry);
    if (!this.#owners.get(owner) || !COPIED.test(name)) return;
    const key = this.#prefix + name;
    if (owner !== this.#owner) {
      // The tab has not signed in yet. Its entries must not be taken for ones that this tab has moved.
      this.#owners.delete(owner);
      return;
    }
    if (value === null) this.#memory.remove(key);
    else this.#memory.set(key, value);
    this.#window.dispatchEvent(new StorageEvent('storage', { key, newValue: value }));
  }
}

/** Returns the parts of the name under which the page stores an entry. */
function split(entry: string): { owner: string; name: string } {
  const [owner = '', name = ''] = entry.split(' ');
  return { owner, name };
}
