import { NEW } from '@parley/client';
import type { ComponentChildren } from 'preact';
import { estimate } from './amounts';
import { conversationText } from './conversationTexts';
import { inLine } from './format';
import { number, t } from './i18n';
import type { Place } from './queuePlaces';
import type { Session } from './session';

/** Number of cells in the bar. */
const CELLS = 5;

/** The number of public events with which every conversation begins: its start and the first message. */
const FIRST_EVENTS = 2;

/** Whether the conversation on screen waits for an agent. A new one does not if the inbox's bot is about to get it. */
export function waitsForAgent({ conv, inbox, outbox, place, ticket }: Session): boolean {
  if (conv && conv.status !== 'new') return false;
  if (!conv && outbox.of(NEW)[0]?.delayed) return false; // a start that was refused has no place in the queue
  return !inbox?.bot || ticket || place !== null || (conv?.seq ?? 0) > FIRST_EVENTS;
}

/**
 * Returns how the customer of the ticket on screen can chat: a waiting ticket becomes the chat, and otherwise the chat
 * begins beside the ticket (F33). It is undefined while nobody answers, and if the customer has a chat.
 */
export function chatOffer(session: Session): 'instead' | 'beside' | undefined {
  const { conv, ticket, places } = session;
  const state = session.availabilityFor()?.state ?? 'message';
  if (!conv || !ticket || state === 'message' || !session.mayBegin) return undefined;
  return conv.status === 'new' && !places.noChat.has(conv.conv) ? 'instead' : 'beside';
}

/**
 * The position in the queue as a number, in words and as a bar. If there is no position, it explains why and what
 * happens next.
 */
export function Waiting({
  place,
  words,
  children,
}: {
  place: Place | null;
  words: { title: string; more?: string };
  children?: ComponentChildren;
}) {
  const position = place?.shown ?? 0;
  if (words.more) {
    return (
      <section class="queue" aria-label={t('waiting')}>
        <p class="pos">
          <span>{words.title}</span>
        </p>
        <p class="meta">{words.more}</p>
        {children}
      </section>
    );
  }
  const done = Math.max(0, CELLS - position);
  const range = place?.late ? t('late') : estimate(place?.wait);
  return (
    <section class="queue" aria-label={conversationText('yourPlace')}>
      <div class="pos">
        {position > 0 ? (
          <>
            <b aria-hidden="true">{number(position)}</b>
            <span>{inLine(position)}</span>
          </>
        ) : (
          <span>{words.title}</span>
        )}
      </div>
      <div class="steps" aria-hidden="true">
        {Array.from({ length: CELLS }, (_, i) => (
          <i key={i} class={position > 0 && i < done ? 'd' : position > 0 && i === done ? 'n' : ''} />
        ))}
      </div>
      {(range || place?.overtaken) && (
        <p class="est">
          {range} {place?.overtaken && conversationText('overtaken')}
        </p>
      )}
      <p class="meta">{conversationText('keepsPlace')}</p>
      {children}
    </section>
  );
}
