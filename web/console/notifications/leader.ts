/** The used part of the browser's lock manager. */
export interface Locks {
  request(name: string, options: { steal?: boolean; mode?: 'exclusive' }, held: () => Promise<void>): Promise<unknown>;
}

/**
 * Selects the tab of an agent that makes the sounds. The tab that was used last takes the lock, because browsers allow
 * sounds only there. When it closes or crashes, the lock passes to the next tab, which messages between tabs could not
 * guarantee. Without locks (pages without TLS) each tab decides for itself.
 */
export class Leader {
  leads: boolean;
  #locks: Locks | undefined;
  #name: string;
  #release: (() => void) | null = null;
  #gone = false;

  constructor(locks: Locks | undefined, agent: string) {
    this.#locks = locks;
    this.#name = `parley.speaks.${agent}`;
    this.leads = locks === undefined;
  }

  start(): void {
    this.#gone = false;
    this.#ask(false);
  }

  /** The agent has used this tab. */
  touched(): void {
    if (!this.leads && !this.#gone) this.#ask(true);
  }

  stop(): void {
    this.#gone = true;
    this.#release?.();
    if (this.#locks) this.leads = false;
  }

  #ask(steal: boolean): void {
    this.#locks
      ?.request(this.#name, steal ? { steal } : { mode: 'exclusive' }, () => {
        if (this.#gone) return Promise.resolve();
        this.leads = true;
        return new Promise<void>((resolve) => (this.#release = resolve));
      })
      .catch(() => {
        // Another tab took the lock: this one waits for it again. If a request never had the lock, it was refused, as
        // Safari does while the page unloads. Another request would be refused at once, without end.
        const held = this.leads;
        this.leads = false;
        if (held && !this.#gone) this.#ask(false);
      });
  }
}
