/**
 * The sounds of the console, which are generated and not loaded: two soft notes for an offer, repeated every 5 s while
 * it is open, a tick for a message, and a low note for a queue. Browsers play no sound before the first click or key on
 * the page.
 */
export class Bell {
  #context: AudioContext | null = null;
  #timer: ReturnType<typeof setInterval> | null = null;
  #ticked = -Infinity;
  /** 0 to 1. */
  volume = 0.7;

  /** Whether the browser has not allowed sounds yet. */
  get blocked(): boolean {
    return this.#context?.state !== 'running';
  }

  /** Call it from a click or a key. The promise settles when the browser has decided. */
  async wake(): Promise<void> {
    try {
      this.#context ??= new AudioContext();
      await this.#context.resume();
    } catch {
      this.#context = null;
    }
  }

  /** Repeats the sound of an offer while on is true. */
  ring(on: boolean): void {
    if (on === (this.#timer !== null)) return;
    if (!on) {
      clearInterval(this.#timer!);
      this.#timer = null;
      return;
    }
    this.chime();
    this.#timer = setInterval(() => this.chime(), 5_000);
  }

  /** Two notes for an offer. */
  chime(): void {
    this.#note(659.26, 0, 0.2);
    this.#note(880, 0.16, 0.2);
  }

  /** A quiet tick for a message in the agent's conversations, at most every 3 s. now: any clock in ms. */
  tick(now: number): void {
    if (now - this.#ticked < 3_000) return;
    this.#ticked = now;
    this.#note(740, 0, 0.1);
  }

  /** A low note: somebody started to wait. */
  low(): void {
    this.#note(329.63, 0, 0.18);
  }

  /** Three falling notes: a queue is beyond its limit. */
  alarm(): void {
    this.#note(587.33, 0, 0.25);
    this.#note(493.88, 0.2, 0.25);
    this.#note(392, 0.4, 0.25);
  }

  #note(hz: number, after: number, loud: number): void {
    const context = this.#context;
    if (!context || context.state !== 'running' || this.volume === 0) return;
    const at = context.currentTime + after;
    const gain = context.createGain();
    const tone = context.createOscillator();
    tone.type = 'sine';
    tone.frequency.value = hz;
    gain.gain.setValueAtTime(0, at);
    gain.gain.linearRampToValueAtTime(loud * this.volume, at + 0.02);
    gain.gain.exponentialRampToValueAtTime(0.0001, at + 0.32);
    tone.connect(gain).connect(context.destination);
    tone.start(at);
    tone.stop(at + 0.35);
  }
}
