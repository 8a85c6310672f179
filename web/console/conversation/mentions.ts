import type { Named, Row } from '@parley/client';
import { fold } from '../format/text';
import type { Key } from '../i18n';
import type { Mention } from '../session/me';

/** A ticket and the mention in its first note are recorded at the same time, on two nodes. */
const SAME_MS = 30_000;

/** The texts of the notices that the server sends in the form of a mention. */
export const REASONS = {
  side_reply: 'sideAnswered',
  side_failed: 'sideFailed',
  reply_failed: 'replyFailed',
  merged: 'mergedIntoYours',
} as const;

/**
 * Why an agent is told of a conversation: a note mentions them, or a colleague has created a ticket for them, whose
 * first note does. Other notices name their reason.
 */
export function toldOf({ at, reason }: Pick<Mention, 'at' | 'reason'>, row: Row | undefined, self: string): Key {
  if (reason && reason in REASONS) return REASONS[reason];
  return row?.kind === 'ticket' && row.owner?.id === self && Math.abs(at - row.started_at) < SAME_MS
    ? 'ticketForYou'
    : 'mentionedYou';
}

/** Returns the address that opens a conversation at the note with a mention. */
export const mentionPath = ({ number, conv, seq }: Pick<Mention, 'number' | 'conv' | 'seq'>): string =>
  `/c/${number}?id=${conv}&seq=${seq}`;

/** The "@" before the cursor with the part of a name after it, which may have several words; null = none. */
export function atWord(text: string, caret: number): string | null {
  return /(?:^|[\s(])@([\p{L}\p{M}\d.'’-]*(?: [\p{L}\p{M}\d.'’-]+){0,2})$/u.exec(text.slice(0, caret))?.[1] ?? null;
}

/** The agents one of whose names begins with the word. */
export function agentsFor<A extends Named>(agents: readonly A[], word: string): A[] {
  const wanted = fold(word);
  return agents.filter(({ name }) => ` ${fold(name)}`.includes(` ${wanted}`));
}

/** The first word of a name. A point within a word belongs to it, so that "@shop.example" names nobody. */
const FIRST_WORD = /^[\p{L}\p{M}\d_-]+(?:['’.][\p{L}\p{M}\d_-]+)*/u;
const firstWord = (text: string) => FIRST_WORD.exec(text)?.[0] ?? '';
const beginsWith = (text: string, name: string) =>
  text.startsWith(name) && !/^[\p{L}\d]/u.test(text.slice(name.length));

/** An "@" of a note. `name` is the text after it that names somebody, or its first word if `who` is undefined. */
interface AtName<A> {
  index: number;
  name: string;
  who: A | undefined;
}

/**
 * Finds whom each "@" names: the agent or team with the longest whole name. At the beginning of a word, case and
 * accents do not count, and a first name is enough if only one agent has it. An "@" within a word, as in an e-mail
 * address, is left out unless a whole name follows.
 */
function atNames<A extends Named>(text: string, agents: readonly A[]): AtName<A>[] {
  if (!text.includes('@')) return [];
  const longestFirst = agents.filter((a) => a.name !== '').toSorted((a, b) => b.name.length - a.name.length);
  const found: AtName<A>[] = [];
  let end = 0;
  for (const { index } of text.matchAll(/@/g)) {
    if (index < end) continue; // a name may contain an "@"
    const rest = text.slice(index + 1);
    const word = /^$|[\s(]/.test(text.charAt(index - 1)) ? firstWord(rest) : '';
    const folded = fold(word);
    const namesakes = word === '' ? [] : longestFirst.filter((a) => fold(firstWord(a.name)) === folded);
    const whole =
      longestFirst.find((a) => beginsWith(rest, a.name)) ??
      namesakes.find(({ name }) => beginsWith(fold(rest.slice(0, name.length + 1)), fold(name)));
    const people = namesakes.filter((a) => !a.id.startsWith('tem_'));
    const name = whole ? rest.slice(0, whole.name.length) : word;
    if (name !== '') found.push({ index, name, who: whole ?? (people.length === 1 ? people[0] : undefined) });
    end = index + 1 + name.length;
  }
  return found;
}

/** Notes are sent with the ids of the mentioned agents, so that a mention stays right when a name changes. */
export function withIds(text: string, agents: readonly Named[]): string {
  return atNames(text, agents).reduceRight(
    (all, { index, name, who }) => (who ? all.slice(0, index + 1) + who.id + all.slice(index + 1 + name.length) : all),
    text,
  );
}

/** The same text with the names that the agents have. */
export function withNames(text: string, mentions: readonly Named[] = []): string {
  return mentions.reduce((all, { id, name }) => all.replaceAll(`@${id}`, `@${name}`), text);
}

/** The agents whom a note mentions by name. */
export function mentioned<A extends Named>(text: string, agents: readonly A[]): A[] {
  return [...new Set(atNames(text, agents).flatMap(({ who }) => who ?? []))];
}

/** The first names of a note that are mentions, each with the whole name of its agent. The writer may mean another. */
export function firstNameMentions(text: string, agents: readonly Named[]): [word: string, name: string][] {
  const pairs = atNames(text, agents).flatMap(({ name, who }): [string, string][] =>
    who && fold(name) !== fold(who.name) ? [[`@${name}`, who.name]] : [],
  );
  return [...new Map(pairs)];
}

/** The words of a note that look like mentions, but name nobody or several agents. Times and ids are none. */
export function unknownMentions(text: string, agents: readonly Named[]): string[] {
  const unknown = atNames(text, agents).filter(({ name, who }) => !who && /^(?!agt_|tem_)\p{L}/u.test(name));
  return [...new Set(unknown.map(({ name }) => `@${name}`))];
}
