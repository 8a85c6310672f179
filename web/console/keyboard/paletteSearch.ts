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
  /** Other names for a page or a setting. An entry that has this list is found only by the beginnings of words. */
  terms?: readonly string[];
  /** Loads the objects of which one has to be chosen before a setting can be opened. */
  choices?: (() => Promise<{ name: string; path: string }[]>) | undefined;
  /** Shown only after something was typed. */
  quiet?: boolean;
  run: () => void;
}

/** A page, a report or a setting. `path` is opened if there is nothing to choose from. */
export interface Destination extends Omit<Entry, 'run'> {
  path: string;
  /** The command that opens the page, and that is listed in its place. */
  command?: string | undefined;
}

/** Adds destinations to the entries, before the conversations. A command that opens the same page gets its terms instead. */
export function withDestinations(
  entries: readonly Entry[],
  all: readonly Destination[],
  open: (path: string) => void,
): Entry[] {
  const commands = new Map<string, Destination>(
    all.flatMap((one) => (one.command ? [[`cmd:${one.command}`, one] as const] : [])),
  );
  const own = entries.map((e) => (commands.has(e.id) ? { ...e, also: commands.get(e.id)!.terms?.join(' ') } : e));
  const added = all.filter((one) => !one.command).map((one) => ({ ...one, quiet: true, run: () => open(one.path) }));
  const talks = own.findIndex((e) => e.id.startsWith('conv:'));
  return own.toSpliced(talks < 0 ? own.length : talks, 0, ...added);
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
    const score = e.terms ? rankByTerms(e, words) : rank(e, words);
    return score < 0 ? [] : [{ e, score }];
  });
  found.sort((a, b) => groups.indexOf(a.e.group) - groups.indexOf(b.e.group) || a.score - b.score);
  return found.slice(0, most).map(({ e }) => e);
}

const MOST_ARTICLES = 5;

/**
 * Adds the best articles to the entries that were found, and the search of all text. The articles follow the entries,
 * unless one has the words in its title and no entry has them in its name. If they only resemble the words, they follow
 * the search too, so that Enter after a customer's name opens no article.
 */
export function withArticles<E extends Entry>(
  found: readonly E[],
  articles: readonly E[],
  allText: E,
  typed: string,
): E[] {
  const words = wordsOf(typed);
  const byName = (e: E) => rank({ ...e, also: '' }, words);
  const titled = articles.filter((a) => byName(a) >= 0).toSorted((a, b) => byName(a) - byName(b));
  const best = [...new Set([...titled, ...articles])].slice(0, MOST_ARTICLES);
  if (best.every((a) => rank(a, words) < 0)) return [...found, allText, ...best];
  const first = titled.length > 0 && found.every((e) => byName(e) < 0);
  return first ? [...best, ...found, allText] : [...found, ...best, allText];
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

const partsOf = (text: string) => fold(text).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/**
 * `rank` for pages and settings. There are hundreds, so the middle of a word does not count. The whole name or a whole
 * term is best. A typed plural also finds the singular.
 */
function rankByTerms({ name, terms = [], also = '' }: Entry, typed: string[]): number {
  const words = partsOf(typed.join(' '));
  if (words.length === 0) return -1;
  const has = (text: string) => {
    const parts = partsOf(text);
    return words.every((word) => parts.some((part) => part.startsWith(word) || word === `${part}s`));
  };
  if ([name, ...terms].some((text) => partsOf(text).join('') === words.join(''))) return 0;
  if (has(name)) return 2;
  if (terms.some(has)) return 4;
  return has(`${name} ${also}`) ? 6 : -1;
}

/** The entries used last, newest first, at most five. */
export function used(recent: readonly string[], id: string): string[] {
  return [id, ...recent.filter((r) => r !== id)].slice(0, 5);
}
