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

/** Notes are sent with the ids of the mentioned agents, so that a mention stays right when a name changes. */
export function withIds(text: string, agents: readonly Named[]): string {
  const longestFirst = agents.filter((a) => a.name !== '').toSorted((a, b) => b.name.length - a.name.length);
  return text.includes('@')
    ? longestFirst.reduce(
        (all, { id, name }) =>
          all
            .split(`@${name}`)
            .reduce((before, after) => before + (/^[\p{L}\d]/u.test(after) ? `@${name}` : `@${id}`) + after),
        text,
      )
    : text;
}

/** The same text with the names that the agents have. */
export function withNames(text: string, mentions: readonly Named[] = []): string {
  return mentions.reduce((all, { id, name }) => all.replaceAll(`@${id}`, `@${name}`), text);
}

/** The agents whom a note mentions by name. */
export function mentioned<A extends Named>(text: string, agents: readonly A[]): A[] {
  const named = agents.filter((a) => text.includes(`@${a.name}`));
  const sent = withIds(text, named);
  return named.filter((a) => sent.includes(`@${a.id}`));
}
