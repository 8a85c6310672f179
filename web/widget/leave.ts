import { NEW, OFFLINE, Refusal, settled } from '@parley/client';
import { blank, trimmed } from '../kit/blank';
import type { Session } from './session';
import { attached, takeUploaded, uploadsEnded } from './uploads';

/**
 * Makes the waiting conversation a message that is answered later (F35), together with what stands in the text field
 * and its files. If it has ended meanwhile, that text begins a new one; without a text, the form opens with everything
 * that the visitor wrote. cancelled says that the visitor wants to wait after all. Errors: Refusal.
 */
export async function leaveMessage(session: Session, email: string, cancelled?: AbortSignal): Promise<void> {
  if (!session.conv) return;
  const conv = await sendPending(session, session.conv.conv, cancelled);
  if (cancelled?.aborted) return;
  const { thread, inbox } = session;
  const { identity } = session.customer;
  const text = session.drafts.get(conv);
  try {
    const left = await session.connection.call('ticket', {
      conv,
      ...(!blank(text) && { text }),
      ...(email && { email }),
      ...(inbox?.consent && { consent: true }),
    });
    if (session.drafts.get(conv) === text) session.drafts.set(conv, '');
    session.drafts.revision++;
    if (email && !session.customer.signedIn) session.customer.acceptAddress(left.conv, email);
    if (left.conv !== conv) session.show(left.conv);
  } catch (error) {
    if ((error as Refusal).code !== 'conversation_ended') throw error;
    const texts =
      thread?.events.map((e) => (e.ev === 'message' && e.body.from.kind === 'customer' ? e.body.text : '')) ?? [];
    session.drafts.set(NEW, texts.filter(Boolean).join('\n'));
    session.form.byMail = true;
    session.show(NEW);
  }
  session.drafts.set('email', '');
  session.customer.identity = { ...identity, email: email || identity.email };
}

/**
 * Sends the attached files with their text, and waits until the server has all messages of the conversation. A visitor
 * who reads "We have your message" leaves the page. It returns the conversation that has got them, which is a new one
 * if the given one was closed meanwhile. Errors: Refusal.
 */
async function sendPending(session: Session, conv: string, cancelled?: AbortSignal): Promise<string> {
  const { outbox, drafts } = session;
  const unsent = outbox.of(conv).some((item) => item.state !== 'failed');
  if (!unsent && attached(session, conv).length === 0) return conv;
  if (!session.connection.online) throw new Refusal({ code: OFFLINE, message: '' });
  const failed = await uploadsEnded(session, conv);
  if (cancelled?.aborted) return conv;
  if (failed) throw new Refusal({ code: 'file_refused', message: '' });
  const files = takeUploaded(session, conv);
  if (files.length > 0) {
    outbox.post(conv, { text: trimmed(drafts.get(conv)), files });
    drafts.set(conv, '');
    drafts.revision++;
    session.changed();
  }
  let sentTo = conv;
  const off = outbox.on('sent', ({ item, moved }) => (sentTo = (item.conv === conv && moved?.conv) || sentTo));
  const accepted = await settled(outbox, conv);
  off();
  // The message itself shows why it was refused.
  if (!accepted) throw new Refusal({ code: '', message: '' });
  return sentTo;
}
