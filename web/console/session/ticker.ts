/**
 * A clock with whole steps and one timer for all subscribers. With a timer for each row, scrolling a list was
 * noticeably slower.
 */
export class Ticker {
  #now: () => number;
  #every: number;
  #listeners = new Set<() => void>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** now: ms since 1970; every: duration of a step in ms. */
  constructor(now: () => number, every: number) {
    this.#now = now;
    this.#every = every;
  }

  /** The last whole step: the same number until the next one. */
  step = (): number => Math.floor(this.#now() / this.#every) * this.#every;

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    if (this.#timer === undefined) this.#wait();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      clearTimeout(this.#timer);
      this.#timer = undefined;
    };
  };

  // A little after the step, because a timer may fire a fraction of a millisecond early.
  #wait(): void {
    this.#timer = setTimeout(
      () => {
        this.#wait();
        for (const listener of this.#listeners) listener();
      },
      this.#every - (this.#now() % this.#every) + 5,
    );
  }
}
