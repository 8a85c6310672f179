/** How long a tab is hidden before it pauses. Somebody who looks at another tab for a moment causes no requests. */
const PAUSE_AFTER_MS = 30_000;

/** What a hidden tab follows beside the agent's offers and conversations. */
export type Need = 'nothing' | 'queues' | 'everything';

/** Decides what a hidden tab still follows. */
export class Background {
  #hiddenSince: number | undefined;
  #holds = { queues: 0, everything: 0 };

  /** Keeps something current for a part of the page that alerts, until the returned function is called. */
  hold(need: Exclude<Need, 'nothing'>): () => void {
    this.#holds[need]++;
    return () => void this.#holds[need]--;
  }

  /** Takes the present visibility, and returns what the tab needs. */
  update(hidden: boolean, now: number): Need {
    this.#hiddenSince = hidden ? (this.#hiddenSince ?? now) : undefined;
    const hiddenFor = now - (this.#hiddenSince ?? now);
    if (hiddenFor < PAUSE_AFTER_MS || this.#holds.everything > 0) return 'everything';
    return this.#holds.queues > 0 ? 'queues' : 'nothing';
  }
}
