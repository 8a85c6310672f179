import type { EventOf } from '@parley/client';
import { useEffect } from 'preact/hooks';
import { mergedText } from './mergedTexts';
import type { Session } from './session';

/** Returns the event with which the conversation on screen was merged, unless that was undone. */
export function mergeOf({ conv, thread }: Session): EventOf<'closed'> | undefined {
  if (conv?.status !== 'closed') return;
  const closed = thread?.events.filter((event) => event.ev === 'closed').at(-1);
  return closed?.body.reason === 'merged' ? closed : undefined;
}

function moveDraft(session: Session, from: string, to: string): void {
  session.drafts.set(to, [session.drafts.get(to), session.drafts.get(from)].filter(Boolean).join('\n'));
  session.drafts.set(from, '');
}

/**
 * Leads to the conversation in which a merged one continues. The chat does not switch by itself,
 * because the messages that the customer is reading would disappear.
 */
export function ContinueButton({ session, from, to }: { session: Session; from: string; to: string }) {
  // A message also leads there, and the customer may have begun the next one.
  useEffect(
    () =>
      session.outbox.on('sent', ({ item, moved }) => {
        if (moved && item.conv === from) moveDraft(session, from, moved.conv);
      }),
    [session, from],
  );
  function open(): void {
    moveDraft(session, from, to);
    session.show(to);
  }
  if (!session.convs.some(({ conv }) => conv === to)) return null;
  return (
    <div class="person">
      <button type="button" class="btn" onClick={open}>
        {mergedText('open')}
      </button>
    </div>
  );
}
