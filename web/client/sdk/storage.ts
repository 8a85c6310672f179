import type { Store } from '../env';

/** Storage that survives a restart of the app, such as AsyncStorage or localStorage. Its methods may be asynchronous. */
export interface Storage {
  getItem(key: string): string | null | undefined | Promise<string | null | undefined>;
  setItem(key: string, value: string): unknown;
}

/**
 * A Store in memory that is saved as one item of a Storage. One write is under way at a time, so a slow one cannot
 * overwrite a later one.
 */
export class SavedStore implements Store {
  #storage: Storage;
  #key: string;
  #failed: (error: unknown) => void;
  #values = new Map<string, string>();
  #dirty = false;
  #writing: Promise<void> = Promise.resolve();

  /** failed gets the errors of writes that nobody waits for. */
  constructor(storage: Storage, key: string, failed: (error: unknown) => void) {
    this.#storage = storage;
    this.#key = key;
    this.#failed = failed;
  }

  /** Reads the item. One that is damaged counts as absent. Errors: those of the storage. */
  async load(): Promise<void> {
    const text = await this.#storage.getItem(this.#key);
    try {
      this.#values = new Map(Object.entries(JSON.parse(text ?? '{}') as Record<string, string>));
    } catch {
      this.#values.clear();
    }
  }

  /** Waits until all changes so far are saved. Errors: those of the storage. */
  flush(): Promise<void> {
    const write = async () => {
      if (!this.#dirty) return;
      this.#dirty = false;
      try {
        await this.#storage.setItem(this.#key, JSON.stringify(Object.fromEntries(this.#values)));
      } catch (error) {
        this.#dirty = true;
        throw error;
      }
    };
    return (this.#writing = this.#writing.then(write, write));
  }

  get(name: string): string | null {
    return this.#values.get(name) ?? null;
  }

  set(name: string, value: string): boolean {
    this.#values.set(name, value);
    this.#changed();
    return true;
  }

  remove(name: string): void {
    if (this.#values.delete(name)) this.#changed();
  }

  names(prefix: string): string[] {
    return [...this.#values.keys()].filter((name) => name.startsWith(prefix));
  }

  #changed(): void {
    this.#dirty = true;
    this.flush().catch(this.#failed);
  }
}
