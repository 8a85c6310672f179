/** Objects that are in use, and by how many panes. The first use starts something, and the last one ends it. */
export class RefCounts<K> {
  #panes = new Map<K, number>();

  has(key: K): boolean {
    return this.#panes.has(key);
  }

  keys(): K[] {
    return [...this.#panes.keys()];
  }

  /**
   * Another pane uses key; first is called for the first one. The returned function ends this use; last is called for
   * the last one.
   */
  look(key: K, first?: () => void, last?: () => void): () => void {
    const n = this.#panes.get(key) ?? 0;
    this.#panes.set(key, n + 1);
    if (n === 0) first?.();
    return () => {
      const left = (this.#panes.get(key) ?? 1) - 1;
      if (left > 0) return void this.#panes.set(key, left);
      this.#panes.delete(key);
      last?.();
    };
  }
}
