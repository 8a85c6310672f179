import type { Store } from '@parley/client';

/**
 * What the visitor has typed and not sent, by conversation or form. Tabs share the store, so each replaces only its own
 * text there. A new page gets the newest one; the others wait behind it until it is sent. If the visitor writes
 * something else in place of that one, a tab that still shows it stores it again.
 */
export class Drafts {
  /** Increases when a draft or its stored files change outside of the text field, which then shows them. */
  revision = 0;

  #store: Store;
  #prefix: string;
  /** The texts of this tab. */
  #own = new Map<string, string>();
  /** The texts that this tab has begun with, as long as it continues them. */
  #inherited = new Map<string, string>();

  constructor(store: Store, prefix: string) {
    this.#store = store;
    this.#prefix = prefix;
  }

  get(name: string): string {
    const text = this.#own.get(name) ?? this.#stored(name)[0] ?? '';
    this.#own.set(name, text);
    return text;
  }

  set(name: string, text: string): void {
    const own = this.get(name);
    const others = this.#stored(name).filter((one) => one !== own && one !== text);
    this.#own.set(name, text);
    this.#inherited.delete(name);
    this.#write(name, text ? [text, ...others] : others);
  }

  /** Sets a text that the visitor has typed. */
  edit(name: string, text: string): void {
    const inherited = this.#inherited.get(name) ?? this.get(name);
    const continues = text.startsWith(inherited);
    this.set(name, text);
    this.#inherited.set(name, continues ? inherited : '');
    if (continues) return;
    // Only the storage event of this entry is needed.
    this.#store.set(`${this.#prefix}replaced`, JSON.stringify([name, inherited]));
    this.#store.remove(`${this.#prefix}replaced`);
  }

  /** Handles a change that another tab has made to the store. */
  changed(key: string | null, value: string | null): void {
    if (key !== `${this.#prefix}replaced` || !value) return;
    const [name, text] = JSON.parse(value) as [string, string];
    const stored = this.#stored(name);
    if (this.#own.get(name) === text && !stored.includes(text)) this.#write(name, [...stored, text]);
  }

  /** Removes the texts of all tabs. */
  erase(name: string): void {
    this.#own.delete(name);
    this.#inherited.delete(name);
    this.#write(name, []);
  }

  /** Drops the texts of this tab from memory, after the store was emptied. */
  reset(): void {
    this.#own.clear();
    this.#inherited.clear();
  }

  #stored(name: string): string[] {
    const newest = this.#store.get(`${this.#prefix}draft:${name}`);
    const older = JSON.parse(this.#store.get(`${this.#prefix}drafts:${name}`) ?? '[]') as string[];
    return newest ? [newest, ...older] : older;
  }

  #write(name: string, [newest, ...older]: string[]): void {
    const put = (key: string, value?: string) => (value ? this.#store.set(key, value) : this.#store.remove(key));
    put(`${this.#prefix}draft:${name}`, newest);
    put(`${this.#prefix}drafts:${name}`, older[0] && JSON.stringify(older));
  }
}
