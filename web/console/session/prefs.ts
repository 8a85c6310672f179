import type { Store as Kept } from '@parley/client';
import type { Locale } from '../../kit/locale';
import { LANGUAGES } from '../i18n';

/** Events that can play a sound. `queue`: somebody started to wait in one of the agent's queues. */
export type Kind = 'offer' | 'message' | 'queue';
export const KINDS: readonly Kind[] = ['offer', 'message', 'queue'];

export type Density = 'default' | 'comfortable' | 'compact';

/** An agent's preferences for the console, stored on this device and shared by its tabs. */
export interface Prefs {
  /** '' = the browser's. */
  language: Locale | '';
  density: Density;
  /** Enter sends and Shift+Enter starts a new line; false swaps them. Ctrl+Enter always sends. */
  enterSends: boolean;
  /** Single keys are commands while no text field has the focus (WCAG 2.1.4). */
  letters: boolean;
  /** Keys that replace the default ones, by command; '' = none. */
  keys: Readonly<Record<string, string>>;
  /** 0 to 100. */
  volume: number;
  sound: Readonly<Record<Kind, boolean>>;
  /** Play sounds also while the console has the focus. */
  inFront: Readonly<Record<Kind, boolean>>;
  desktop: Readonly<Record<Kind, boolean>>;
  /** Tell supervisors of each bad rating, on every page. */
  badRatings: boolean;
  /** Show supervisors a desktop notification when a figure goes beyond its threshold. */
  thresholds: boolean;
  /** Notify also while no page of parley is open. */
  push: boolean;
  /** The side bar shows only icons. */
  folded: boolean;
  /** Sections of the customer card: their order, the others after them, and which are folded. */
  card: { order: readonly string[]; folded: readonly string[] };
}

export const DEFAULTS: Prefs = {
  language: '',
  density: 'default',
  enterSends: true,
  letters: true,
  keys: {},
  volume: 70,
  sound: { offer: true, message: true, queue: false },
  inFront: { offer: true, message: false, queue: false },
  desktop: { offer: true, message: true, queue: false },
  badRatings: true,
  thresholds: true,
  push: false,
  folded: false,
  card: { order: [], folded: [] },
};

/** The preferences of one agent. A stored field that is invalid gets its default. */
export class PrefStore {
  value: Prefs;
  #kept: Kept;
  #name: string;
  #listeners = new Set<() => void>();

  constructor(kept: Kept, agent: string) {
    this.#kept = kept;
    this.#name = `parley.prefs.${agent}`;
    this.value = read(kept.get(this.#name));
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  set(change: Partial<Prefs>): void {
    this.value = { ...this.value, ...change };
    this.#kept.set(this.#name, JSON.stringify(this.value));
    this.#tell();
  }

  /** Another tab has changed the stored value of name; other names have no effect. */
  changed(name: string | null): void {
    if (name !== this.#name) return;
    this.value = read(this.#kept.get(this.#name));
    this.#tell();
  }

  #tell(): void {
    for (const listener of this.#listeners) listener();
  }
}

function words(from: unknown, name: string): string[] {
  const list = (from as Record<string, unknown> | undefined)?.[name];
  return Array.isArray(list) ? list.filter((w): w is string => typeof w === 'string') : [];
}

function read(text: string | null): Prefs {
  let raw: Record<string, unknown>;
  try {
    raw = (JSON.parse(text ?? '{}') ?? {}) as Record<string, unknown>;
  } catch {
    raw = {};
  }
  const bool = (value: unknown, other: boolean) => (typeof value === 'boolean' ? value : other);
  const kinds = (name: 'sound' | 'inFront' | 'desktop') => {
    const given = (raw[name] ?? {}) as Record<string, unknown>;
    return Object.fromEntries(KINDS.map((k) => [k, bool(given[k], DEFAULTS[name][k])])) as Record<Kind, boolean>;
  };
  const volume = raw.volume;
  return {
    language: Object.hasOwn(LANGUAGES, String(raw.language)) ? (raw.language as Locale) : '',
    density: raw.density === 'compact' || raw.density === 'comfortable' ? raw.density : 'default',
    enterSends: bool(raw.enterSends, true),
    letters: bool(raw.letters, true),
    keys: Object.fromEntries(Object.entries((raw.keys ?? {}) as object).filter(([, v]) => typeof v === 'string')),
    volume: typeof volume === 'number' && volume >= 0 && volume <= 100 ? volume : DEFAULTS.volume,
    sound: kinds('sound'),
    inFront: kinds('inFront'),
    desktop: kinds('desktop'),
    badRatings: bool(raw.badRatings, true),
    thresholds: bool(raw.thresholds, true),
    push: bool(raw.push, false),
    folded: bool(raw.folded, false),
    card: { order: words(raw.card, 'order'), folded: words(raw.card, 'folded') },
  };
}
