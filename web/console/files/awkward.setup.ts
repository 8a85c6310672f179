// Seeded choices for the tests in which an export is imported again.

const WORDS = [
  ...'Admin|admin|administrator|Administrator|Supervisor|supervisor|agent|Agent|Kierownik|Conseiller|مشرف'.split('|'),
  ...'name|Name|login|email|text|own|A|B|a|Sales|Tier 1|1|007|2.0|no|null|${X}|ΟΔΟΣ|οδος|é|e\u0301'.split('|'),
];
const ENDINGS = [': 1', ': 2', ' 2', ' (3)', ' (custom)', ' (built-in)', ' ', '\u00a0', '"', ','];
const BEGINNINGS = ['=', '+', '-', '@', "'", "'=", '"', ' ', '\t', "\u00a0'=", '/'];
const JOINTS = [', ', ', ', ',', ';', '|', '\n', '\t', '  ', '،', '", "', ',='];

export class Dice {
  #state: number;

  constructor(seed: number) {
    this.#state = (seed * 7_919_993) % 2_147_483_647;
  }

  /** Returns a whole number from 0 to n - 1. */
  roll(n: number): number {
    this.#state = (this.#state * 48_271) % 2_147_483_647;
    return this.#state % n;
  }

  pick<T>(all: readonly T[]): T {
    return all[this.roll(all.length)]!;
  }

  some<T>(all: readonly T[]): T[] {
    return all.filter(() => this.roll(2) === 0);
  }

  /** Returns names that differ by a key. Most are made of earlier ones, so that they can be mistaken for each other. */
  names(n: number, key: (name: string) => string = serverKey): string[] {
    const names = new Map<string, string>();
    const part = () => this.pick(names.size > 0 && this.roll(3) > 0 ? [...names.values()] : WORDS);
    const makers = [
      () => this.pick(WORDS),
      () => this.pick(WORDS),
      () => part() + this.pick(JOINTS) + part(),
      () => part() + this.pick(ENDINGS),
      () => this.pick(BEGINNINGS) + part(),
      () => `"${part()}"`,
    ];
    while (names.size < n) {
      const name = this.pick(makers)();
      if (name.length <= 50) names.set(key(name), name);
    }
    return [...names.values()];
  }
}

/** The form in which the server compares names. Unlike JavaScript, Go has no special case for a final sigma. */
const serverKey = (name: string) => Array.from(name.trim().normalize('NFKC'), (c) => c.toLowerCase()).join('');

export const SEEDS = Array.from({ length: 300 }, (_, n) => n + 1);
