import type { AgentView, Me, Presence, Push, QueueView } from '@parley/client';
import { type Key, t } from '../i18n';

export type { AgentView, Me, QueueView } from '@parley/client';
export type AgentsPush = Extract<Push, { ev: 'agents' }>['body'];
export type WallSummary = NonNullable<AgentsPush['wall']>;
export type WallQuery = WallSummary['query'];
export type Mention = NonNullable<Me['mentions']>[number];

const WORDS: Record<Presence, Key> = {
  accepting: 'accepting',
  not_accepting: 'notAccepting',
  break: 'break',
  call: 'onCall',
  offline: 'offline',
};

/** `missed_offers` is the engine's own reason. The others are texts of the centre and are shown as they are. */
export function reasonWord(reason: string): string {
  return reason === 'missed_offers' ? t('missedOffers') : reason;
}

export function presenceWord(presence: Presence, reason?: string): string {
  if (presence === 'call' && reason === 'wrap_up') return t('afterCall');
  if (presence === 'break' && reason) return t('breakFor', { reason: reasonWord(reason) });
  return t(WORDS[presence]);
}

export type Absence = 'offline' | 'break' | 'call';

/** Why an agent would not notice an assigned conversation; null = they would. */
export function absence({ connected, presence }: AgentView): Absence | null {
  if (!connected) return 'offline';
  return presence === 'offline' || presence === 'break' || presence === 'call' ? presence : null;
}

/**
 * The number of customers who wait in one queue or in all; undefined: not known yet. A queue's own list contains only
 * the first ones.
 */
export function waitingIn(queues: readonly QueueView[] | null, queue?: string): number | undefined {
  return queues?.reduce((n, q) => n + (queue === undefined || q.id === queue ? q.waiting : 0), 0);
}

/** Whether a queue is closed and nobody accepts its conversations, so that they have to wait until it opens. */
export const unattendable = (q: Pick<QueueView, 'closed' | 'accepting'> | undefined): boolean =>
  q?.closed === true && q.accepting === 0;

/** The limit of a queue that is not known yet, which is also the default. */
const REPLY_MS = 3 * 60_000;

/** How long a customer may wait for an agent or an answer in a queue, in ms. */
export function replyLimit(queues: readonly QueueView[] | null, queue: string): number {
  return queues?.find((q) => q.id === queue)?.reply_ms ?? REPLY_MS;
}

/** Returns how urgent a wait is, from its share of the queue's limit. */
export function lateness(waited: number, limit: number): '' | 'warn' | 'bad' {
  return waited >= limit ? 'bad' : waited >= limit * 0.75 ? 'warn' : '';
}

/** By when an agent should reply, and when they are warned; in business hours. Infinity: the queue sets no limit. */
export function replyDue({
  reply_warn: warn = Infinity,
  reply_due: due = Infinity,
}: {
  reply_warn?: number;
  reply_due?: number;
}): { warn: number; due: number } {
  return { warn, due };
}

/** When the next SLA target of a conversation is due. Infinity: it has none. */
export const nextDue = (row: { reply_due?: number; resolve_due?: number }): number =>
  Math.min(row.reply_due ?? Infinity, row.resolve_due ?? Infinity);

/** The effective presence: an agent without a connection gets no conversation, whatever they chose. */
export function effectivePresence({ connected, presence }: AgentView): Presence {
  return connected ? presence : 'offline';
}

/** Class of the presence icon, whose shape shows the state without its colour. */
export function presenceGlyph(presence: Presence): string {
  return { accepting: 'on', not_accepting: 'na', break: 'break', call: 'call', offline: 'off' }[presence] ?? 'off';
}
