import type { Event } from '@parley/client';
import { answerWords, opening, type TopicAvailability } from './availability';
import { conversationText } from './conversationTexts';
import { when } from './format';
import { t } from './i18n';
import type { Place } from './queuePlaces';
import type { Session } from './session';

/** Explains to the customer why the conversation on screen waits. */
export function waitStatus(session: Session, place = session.place): { title: string; more?: string } {
  if (!session.ticket) return waitWords(place, formerAgent(session.thread?.events ?? []), session.remembered);
  const answer = answerWords(session.inbox?.mail, session.remembered, session.customer.recipient(session.current));
  return ticketWords(session.conv?.number, answer, session.availabilityFor());
}

/** Calls say when the server gives a new reason for the wait. The returned function ends this. */
export function announceWait(session: Session, say: (text: string) => void): () => void {
  return session.places.on('notice', ({ conv, before }) => {
    if (conv !== session.current) return;
    const old = waitStatus(session, before);
    const { title, more } = waitStatus(session);
    const fromSupervisor = session.place?.say;
    if (title !== old.title || (fromSupervisor && more !== old.more)) say(fromSupervisor ? `${title}. ${more}` : title);
  });
}

/**
 * Returns why a customer is waiting. The title is shown in the header and above the text field, and `more` explains
 * what happens next.
 */
export function waitWords(place: Place | null, agent?: string, remembered = true): { title: string; more?: string } {
  const answer = answerWords(false, remembered);
  const until = place?.returnUntil;
  if (until && agent)
    return {
      title: conversationText('agentAway', { name: agent }),
      more: conversationText('colleagueSoon', { name: agent, time: when(until, until) }),
    };
  if (place?.closed || place?.say) {
    const more = [place.say, place.closed && opening({ opens_at: place.opensAt }), place.closed && answer]
      .filter(Boolean)
      .join(' ');
    return { title: t(place.closed || place.unstaffed ? 'nobodyAvailable' : 'looking'), more };
  }
  if (place?.unstaffed) return { title: t('nobodyAvailable'), more: answer };
  return { title: t('looking') };
}

/** Returns what has become of a ticket. n is its number, once it has one; answer is the result of answerWords. */
function ticketWords(n: number | undefined, answer: string, now: TopicAvailability): { title: string; more: string } {
  return { title: n ? conversationText('ticketKept', { n }) : t('sending'), more: `${answer} ${opening(now)}`.trim() };
}

/** Returns the name of the agent who had the conversation last, according to the events that are loaded. */
function formerAgent(events: readonly Event[]): string | undefined {
  let wrote: string | undefined;
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, body } = events[i]!;
    if (ev === 'assigned') return body.agent.name;
    if (ev === 'message' && body.from.kind === 'agent') wrote ??= body.from.name;
  }
  return wrote;
}
