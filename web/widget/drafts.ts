import type { Store } from '@parley/client';

/**
 * What the visitor has typed and not sent, by conversation or form. Tabs share the store, so each replaces only its own
 * text there. A new page gets the newest one; the others wait behind it until it is sent.
 */
export class Drafts {
  #store: Store;
  #prefix: string;
  /** The texts of this tab. */
  #own = new Map<string, string>();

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
    this.#write(name, text ? [text, ...others] : others);
  }

  /** Removes the texts of all tabs. */
  erase(name: string): void {
    this.#own.delete(name);
    this.#write(name, []);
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
