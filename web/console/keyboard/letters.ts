/** A letter that follows another one within this time belongs to the same text. */
const TEXT_MS = 1_000;
/** A delayed command is executed if no letter has followed for this time. */
const QUIET_MS = 250;

/**
 * Distinguishes letters that are commands from those of a text that was typed without the focus in a field. The caller
 * passes the time, in ms.
 */
export class Letters {
  #last = Number.NEGATIVE_INFINITY;
  #waits: { run: () => void; timer: ReturnType<typeof setTimeout> } | null = null;

  /** Whether somebody is typing a text. */
  writing(now: number): boolean {
    return now - this.#last < TEXT_MS;
  }

  /** Whether a command is delayed that another letter would turn into the start of a word. */
  get waits(): boolean {
    return this.#waits !== null;
  }

  /** This letter and the one before it belong to a text. */
  text(now: number): void {
    clearTimeout(this.#waits?.timer);
    this.#waits = null;
    this.#last = now;
  }

  /** Calls run if no other letter follows. */
  quietly(run: () => void): void {
    this.flush();
    this.#waits = { run, timer: setTimeout(() => this.flush(), QUIET_MS) };
  }

  /** Executes the delayed command at once. */
  flush(): void {
    const waits = this.#waits;
    this.#waits = null;
    clearTimeout(waits?.timer);
    waits?.run();
  }

  /** The text has ended, by a click or a key that types no character. */
  end(): void {
    this.flush();
    this.#last = Number.NEGATIVE_INFINITY;
  }
}
