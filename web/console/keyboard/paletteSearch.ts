import { fold } from '../format/text';
import { t } from '../lists/locales';

/** One entry of the palette. */
export interface Entry {
  /** The same in every session, to remember the entries used last. */
  id: string;
  group: string;
  name: string;
  icon: string;
  /** A person, shown with an avatar. */
  face?: { id: string; name: string };
  /** Shown at the right if the entry has no keys. */
  hint?: string;
  keys?: string[];
  /** Additional words by which it is found. */
  also?: string;
  /** Shown only after something was typed. */
  quiet?: boolean;
  run: () => void;
}

const MOST = 60;

/**
 * The entries that match the typed text, best first within each group, with the groups in their given order. Without a
 * text: the entries used last, then all that are not quiet.
 */
export function search<E extends Entry>(
  entries: readonly E[],
  typed: string,
  recent: readonly string[],
  most = MOST,
): E[] {
  const words = wordsOf(typed);
  if (words.length === 0) {
    const last = recent.flatMap((id) => entries.find((e) => e.id === id) ?? []).slice(0, 5);
    const shown = new Set(last.map((e) => e.id));
    return [
      ...last.map((e) => ({ ...e, group: t('usedLast') })),
      ...entries.filter((e) => !e.quiet && !shown.has(e.id)),
    ].slice(0, most);
  }
  const groups = [...new Set(entries.map((e) => e.group))];
  const found = entries.flatMap((e) => {
    const score = rank(e, words);
    return score < 0 ? [] : [{ e, score }];
  });
  found.sort((a, b) => groups.indexOf(a.e.group) - groups.indexOf(b.e.group) || a.score - b.score);
  return found.slice(0, most).map(({ e }) => e);
}

const MOST_ARTICLES = 5;

/**
 * Adds the best articles to the entries that were found. They come last, unless an article has the words in its title
 * and no entry has them in its name.
 */
export function withArticles<E extends Entry>(found: readonly E[], articles: readonly E[], typed: string): E[] {
  const words = wordsOf(typed);
  const byName = (e: E) => rank({ ...e, also: '' }, words);
  const titled = articles.filter((a) => byName(a) >= 0).toSorted((a, b) => byName(a) - byName(b));
  const best = [...new Set([...titled, ...articles])].slice(0, MOST_ARTICLES);
  return titled.length > 0 && found.every((e) => byName(e) < 0) ? [...best, ...found] : [...found, ...best];
}

const wordsOf = (typed: string) => fold(typed).split(/\s+/).filter(Boolean);

/**
 * Lower is better; -1 = a word is missing. The start of a word is better than its middle, and the name is better than
 * the additional text.
 */
function rank(e: Entry, words: string[]): number {
  const name = fold(e.name);
  const also = fold(e.also ?? '');
  let score = 0;
  for (const word of words) {
    const at = name.indexOf(word);
    if (at === 0) score += 0;
    else if (at > 0) score += /[\s#(“]/.test(name[at - 1]!) ? 1 : 3;
    else if (also.includes(word)) score += 5;
    else return -1;
  }
  return score;
}

/** The entries used last, newest first, at most five. */
export function used(recent: readonly string[], id: string): string[] {
  return [id, ...recent.filter((r) => r !== id)].slice(0, 5);
}
