/** What somebody has seen of each bucket, so that a dot can mark those with something new (F4). */
export class SeenBuckets {
  #seen = new Map<string, Set<string>>();

  /** The bucket is visible with these conversations. */
  look(bucket: string, convs: readonly string[]): void {
    this.#seen.set(bucket, new Set(convs));
  }

  /**
   * Whether the bucket contains a conversation that was not there when it was last opened. A bucket that was never
   * opened is new as a whole.
   */
  fresh(bucket: string, convs: readonly string[]): boolean {
    const seen = this.#seen.get(bucket);
    return convs.some((c) => !seen?.has(c));
  }
}
