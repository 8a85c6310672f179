import type { Availability, Event } from '@parley/client';
import type { Estimate } from '../kit/waitrange';
import { when } from './format';
import { t } from './i18n';

export interface Place {
  /** Position in the queue as displayed; it never increases while on screen. 0 means not known yet. */
  shown: number;
  /** True if a returning customer was placed ahead, which is why the displayed position does not change. */
  overtaken: boolean;
  /** Estimated wait; undefined if there is no estimate. */
  wait?: Estimate;
  /** The estimated wait has passed. */
  late?: boolean;
  /** No agent is serving the queue at the moment, so there is no position. */
  unstaffed?: boolean;
  /** A supervisor has closed the queue; the conversation still waits. */
  closed?: boolean;
  /** When a closed queue opens. */
  opensAt?: number;
  /** What a supervisor tells everybody who waits. */
  say?: string;
  /** Until this time the conversation is kept for its previous agent, who is on a break; there is no position. */
  returnUntil?: number;
}

/**
 * Returns why a customer is waiting. The title is shown in the header and above the text field, and `more` explains
 * what happens next.
 */
export function waitWords(place: Place | null, agent?: string): { title: string; more?: string } {
  const until = place?.returnUntil;
  if (until && agent)
    return {
      title: t('agentAway', { name: agent }),
      more: t('colleagueSoon', { name: agent, time: when(until, until) }),
    };
  if (place?.closed || place?.say) {
    const more = [place.say, place.closed && opening({ opens_at: place.opensAt }), place.closed && t('messageKept')]
      .filter(Boolean)
      .join(' ');
    return { title: t(place.closed || place.unstaffed ? 'nobodyAvailable' : 'looking'), more };
  }
  if (place?.unstaffed) return { title: t('nobodyAvailable'), more: t('messageKept') };
  return { title: t('looking') };
}

/**
 * Returns where the answer to a message comes, which is the same before and after it is sent. mail: the inbox sends
 * e-mail.
 */
export function answerWords(mail = false, email = ''): string {
  if (!mail) return t('messageKept');
  return email ? t('answerTo', { email }) : t('answerByMail');
}

/** Returns what has become of a ticket. n is its number, once it has one; answer is the result of answerWords. */
export function ticketWords(n: number | undefined, answer: string, now: Now): { title: string; more: string } {
  return { title: n ? t('ticketKept', { n }) : t('sending'), more: `${answer} ${opening(now)}`.trim() };
}

type Now = Omit<Availability, 'topics'> | null;

/**
 * Returns what a visitor should know before the first message; empty if somebody answers at once. mail: the inbox sends
 * e-mail.
 */
export function availabilityWords(now: Now, mail: boolean): string {
  if (now?.state === 'wait') return t('nobodyFree');
  if (now?.state !== 'message') return '';
  return [`${t('nobodyAvailable')}.`, opening(now), answerWords(now.ticket && mail)].filter(Boolean).join(' ');
}

function opening(now: Pick<Availability, 'opens_at'> | null): string {
  return now?.opens_at ? t('nextOpening', { when: when(now.opens_at, Date.now()) }) : '';
}

/** Returns the name of the agent who had the conversation last, according to the events that are loaded. */
export function formerAgent(events: readonly Event[]): string | undefined {
  let wrote: string | undefined;
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, body } = events[i]!;
    if (ev === 'assigned') return body.agent.name;
    if (ev === 'message' && body.from.kind === 'agent') wrote ??= body.from.name;
  }
  return wrote;
}
