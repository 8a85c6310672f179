import type { Locale } from './locale';
import type { words as english } from './locales/emoji/en';

/** The first name is shown. */
export type Emoji = readonly [char: string, ...names: string[]];

export interface Emojis {
  /** Those that are common in customer service come first. */
  all: readonly Emoji[];
  /** Those that can have a colour of the skin. */
  tinted: ReadonlySet<string>;
  /**
   * Label of the search field, what it says if nothing is found, and the name of the button for the colour of the skin.
   */
  find: string;
  none: string;
  skin: string;
}

const FILES = import.meta.glob<{ words: typeof english }>('./locales/emoji/*.ts');
/** All emoji with their names, in the form that emojidata.mjs gives them. */
const DATA = import.meta.glob<{ default: string }>('../node_modules/emojibase-data/{en,de,pl,fr,es}/compact.json');
const dataOf = (language: Locale): (() => Promise<{ default: string }>) =>
  DATA[`../node_modules/emojibase-data/${language}/compact.json`] ?? dataOf('en');

/**
 * Loads the emoji with their names in a language. The data has no Arabic: there, names of less common ones are English.
 */
export async function loadEmojis(language: Locale): Promise<Emojis> {
  const [{ words }, data] = await Promise.all([FILES[`./locales/emoji/${language}.ts`]!(), dataOf(language)()]);
  const tinted = new Set<string>();
  const named = new Map<string, string[]>(
    Object.entries(words.emoji).map(([char, names]) => [char, names.split(', ')]),
  );
  for (const line of data.default.split('\n')) {
    const [marked, names] = line.split('\t') as [string, string];
    const char = marked.replace(/\*$/, '');
    if (char !== marked) tinted.add(char);
    named.set(char, [...(named.get(char) ?? []), ...names.split('|')]);
  }
  return {
    all: [...named].map(([char, names]): Emoji => [char, ...(names as [string])]),
    tinted,
    find: words.findEmoji,
    none: words.noEmoji,
    skin: words.skinTone,
  };
}

/** The five colours of the skin follow the part that they change, in place of the selector for colour pictures. */
export const tint = (char: string, tone: string): string =>
  tone ? char.replace(/(\p{Emoji_Modifier_Base})\ufe0f?/gu, `$1${tone}`) : char;
export const TONES = ['', '🏻', '🏼', '🏽', '🏾', '🏿'] as const;

/** Returns the emoji that have a name with these letters, those whose shown name starts with them first. */
export function findEmojis(all: readonly Emoji[], letters: string): Emoji[] {
  const wanted = letters.trim().toLocaleLowerCase();
  const rank = ([, ...names]: Emoji) => {
    const lower = names.map((n) => n.toLocaleLowerCase());
    const at = lower.findIndex((n) => n.startsWith(wanted));
    return at >= 0 ? at : lower.some((n) => n.includes(wanted)) ? 50 : 99;
  };
  return all
    .map((e) => [rank(e), e] as const)
    .filter(([r]) => r < 99)
    .sort((a, b) => a[0] - b[0])
    .map(([, e]) => e);
}
