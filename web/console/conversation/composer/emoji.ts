import { type Emoji, type Emojis, findEmojis, loadEmojis } from '../../../kit/emojilist';
import { locale } from '../../i18n';

const NONE: Emojis = { all: [], tinted: new Set(), find: '', none: '', skin: '' };
let loaded: Promise<Emojis> | undefined;
let language = locale();
let emoji = NONE;

/**
 * All emoji with their names in the current language. They are loaded when somebody writes, because the texts are long.
 */
export function emojis(): Promise<Emojis> {
  if (language !== locale()) [language, loaded] = [locale(), undefined];
  loaded ??= loadEmojis(language).then(
    (found) => (emoji = found),
    () => ((loaded = undefined), NONE),
  );
  return loaded;
}

/** The word after a colon that is being typed, up to the caret; null = none. */
export function colonWord(text: string, caret: number): string | null {
  return /(?:^|\s):([\p{L}\d+_-]{2,24})$/u.exec(text.slice(0, caret))?.[1]?.toLocaleLowerCase() ?? null;
}

/** A name between colons that ends at the caret; null = none. */
export function colonName(text: string, caret: number): string | null {
  return /(?:^|\s):([\p{L}\d+_-]{2,24}):$/u.exec(text.slice(0, caret))?.[1]?.toLocaleLowerCase() ?? null;
}

/** The loaded emoji that has exactly this name, as it would be suggested first; undefined = none. */
export function emojiNamed(name: string): string | undefined {
  const wanted = name.replaceAll('_', ' ');
  return findEmojis(emoji.all, wanted).find(([, ...names]) => names.some((n) => n.toLocaleLowerCase() === wanted))?.[0];
}

/** At most six of the loaded ones, those whose shown name starts with the text first. */
export const emojiFor = (word: string): Emoji[] => findEmojis(emoji.all, word.replaceAll('_', ' ')).slice(0, 6);
