import type { Refusal, Row } from '@parley/client';
import { typeAhead, type TypeAheadContext } from '../conversation/composer/typeAhead';
import { conversationLabel } from '../conversation/rows';
import { t } from '../i18n';
import { asked, mine, takesPart } from '../lists/groups';
import { isMine } from '../session/causes';
import { errorText } from '../session/errorText';
import { conversationPath } from '../session/navigation';
import type { Session } from '../session/session';
import type { OfferCard } from './offerCards';
import type { OfferTracker } from './offerTracker';

/** How long an open conversation waits for the event of its assignment before its row is read. */
const EVENT_MS = 300;

/** The part of `Live` that answering an offer uses. */
interface OfferContext extends TypeAheadContext {
  session: Session;
  now(): number;
  go(to: string, state?: object): void;
  offers: OfferTracker;
  command(cmd: 'accept' | 'decline', body: { conv: string; offer: string; reason?: string }): Promise<unknown>;
  view(conv: string): Promise<Row | undefined>;
}

/**
 * Accepts or declines an offer and shows the result on its card. An accepted conversation is opened at once, with its
 * reply field, unless the text of a form would be lost. The server gets a message after the acceptance, because both
 * are sent on one connection. Declining a colleague's transfer without a reason opens the dialog that asks for one.
 */
export async function answerOffer(
  live: OfferContext,
  card: OfferCard,
  what: 'accept' | 'decline',
  reason?: string,
): Promise<void> {
  const { conv, offer } = card;
  const before = live.store.state.rows.get(conv);
  const question = before && asked(before, live.session.agent.id);
  if (what === 'decline' && reason === undefined && question?.transfer && !question.unattended)
    return live.store.set({ declining: { offer, by: question.by } });
  if (live.store.state.offers.find((c) => c.offer === offer)?.state !== 'open') return;
  live.offers.dispatch({ type: 'pressed', offer, what: what === 'accept' ? 'accepting' : 'declining' });
  // A reply or a note is kept as a draft. The text of a form would be lost with its page.
  const stays = writing() && !document.activeElement?.closest('.comp');
  const ahead = what === 'accept' && !stays ? typeAhead(live, conv) : undefined;
  const open = (row: Row) => live.go(conversationPath(row), { compose: true });
  const opened = what === 'accept' && !stays && before !== undefined;
  if (opened) {
    live.store.put('accepting', conv, true);
    ahead?.opens();
    open(before);
  }
  try {
    await live.command(what, { conv, offer, ...(reason && { reason }) });
  } catch (error) {
    live.store.put('accepting', conv, undefined);
    if (!opened) ahead?.fails();
    const refusal = error as Refusal;
    live.offers.dispatch({
      type: 'refused',
      offer,
      words: errorText(error),
      again: refusal.do === 'retry',
      taken: refusal.code === 'offer_taken',
      now: live.now(),
    });
    if (refusal.do === 'retry')
      live.toast(errorText(error), {
        bad: true,
        cause: (s) => s.offers.some((o) => o.offer === offer && o.state === 'open'),
      });
    return;
  }
  live.offers.dispatch({ type: what === 'accept' ? 'mine' : 'declined', offer });
  if (what === 'decline') return;
  // The answer may arrive before the event that changes the row.
  const self = live.session.agent.id;
  if (opened) await new Promise((resolve) => setTimeout(resolve, EVENT_MS));
  let row = live.store.state.rows.get(conv);
  if (!row || !(mine(row, self) || takesPart(row, self))) row = (await live.view(conv).catch(() => undefined)) ?? row;
  live.store.put('accepting', conv, undefined);
  if (opened) return;
  if (!row) return ahead?.fails();
  ahead?.opens();
  if (writing())
    live.toast(question && !question.transfer ? t('youJoined') : t('convIsYours', { conv: conversationLabel(row) }), {
      action: { name: t('open'), run: () => open(row) },
      cause: isMine(conv, self),
    });
  else open(row);
}

/**
 * Accepts an offer by its id after a click on a notification while no page was open. It is sent if the connection is
 * established within 5 s.
 */
export function acceptOfferById(live: OfferContext, offer: string, tries = 50): void {
  const { offers, me, net } = live.store.state;
  if (net.kind === 'idle') return; // signed out meanwhile
  const card = offers.find((c) => c.offer === offer);
  if (card) return void answerOffer(live, card, 'accept');
  if (tries === 0) return live.toast(t('offerOver'));
  setTimeout(() => acceptOfferById(live, offer, net.kind === 'online' && me ? tries - 1 : tries), 100);
}

function writing(): boolean {
  const at = globalThis.document?.activeElement;
  return at?.matches('textarea:not(.ahead)') === true && (at as HTMLTextAreaElement).value.trim() !== '';
}
