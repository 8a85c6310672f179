import type { Store } from '@parley/client';

/**
 * Tick has what sound.ts needs to play a sound. Browsers allow it only after the first click or key press in the chat.
 * The visitor can turn it off.
 */
export class Tick {
  context: AudioContext | null = null;
  #store: Store;
  #name: string;

  constructor(store: Store, name: string) {
    this.#store = store;
    this.#name = name;
  }

  get on(): boolean {
    return this.#store.get(this.#name) !== 'off';
  }

  set on(want: boolean) {
    if (want) this.#store.remove(this.#name);
    else this.#store.set(this.#name, 'off');
  }

  /** Enables the sound; it must be called from a click or key event. */
  wake(): void {
    if (!this.on || typeof AudioContext === 'undefined') return;
    this.context ??= new AudioContext();
    void this.context.resume().catch(() => {});
  }
}
