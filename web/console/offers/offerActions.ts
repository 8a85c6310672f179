import type { Event, Row } from '@parley/client';
import { asked } from '../lists/groups';
import type { Me } from '../session/me';
import type { OfferAction, OfferCard } from './offerCards';

/**
 * What an event changes in this agent's offers; undefined: nothing. misses: the last count of the server. row: the
 * conversation after the event.
 */
export function ofEvent(
  { ev, conv, body }: Event,
  self: string,
  misses: number,
  now: number,
  row?: Row,
): OfferAction | undefined {
  if (ev === 'offered' && body.agent.id === self && body.until > now) {
    return { type: 'appear', conv, offer: body.offer, until: body.until, of: 0, now };
  }
  if (ev === 'offer_ended' && body.agent.id === self) {
    // The push me contains the number of missed offers a moment later, so this one is added.
    return { type: 'offer_ended', offer: body.offer, why: body.why, misses: body.why === 'lapsed' ? misses : 0, now };
  }
  // Events from before an offer may arrive after it, because the page loads those that it was not sent.
  if (row && (row.offered_to?.id === self || asked(row, self))) return undefined;
  if (ev === 'invitation_ended' && body.agent.id === self) return { type: 'question_ended', conv, why: body.why, now };
  return ev === 'assigned' ? { type: 'assigned', conv, agent: body.agent, self, now } : undefined;
}

/** What a new push me changes in the offers, in order. */
export function ofMe(me: Me, before: Me | null, cards: readonly OfferCard[], now: number): OfferAction[] {
  const acts: OfferAction[] = [];
  const lapsed = cards.findLast((c) => c.end?.why === 'lapsed');
  const onBreak = me.automatic && me.presence === 'break' && before?.presence !== 'break';
  // The break that follows the last of them begins the count anew.
  if (lapsed && onBreak) acts.push({ type: 'missed', offer: lapsed.offer, misses: lapsed.of });
  else if (lapsed && (me.misses ?? 0) > (before?.misses ?? 0))
    acts.push({ type: 'missed', offer: lapsed.offer, misses: me.misses! });
  for (const { conv, offer, until, miss_limit: of = 0 } of me.offers ?? [])
    acts.push({ type: 'appear', conv, offer, until, of, now });
  return [...acts, { type: 'standing', offers: (me.offers ?? []).map((o) => o.offer), now }];
}
