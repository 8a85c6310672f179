import { NEW, type Refusal } from '@parley/client';
import { blank } from '../kit/blank';
import type { Session } from './session';

/**
 * Makes the waiting conversation a message that is answered later (F35), together with what stands in the text field.
 * If it has ended meanwhile, that text begins a new one; without a text, the form opens with everything that the
 * visitor wrote. Errors: Refusal.
 */
export async function leaveMessage(session: Session, email: string): Promise<void> {
  const { conv, thread, inbox } = session;
  const { identity } = session.customer;
  if (!conv) return;
  const text = session.drafts.get(conv.conv);
  try {
    const left = await session.connection.call('ticket', {
      conv: conv.conv,
      ...(!blank(text) && { text }),
      ...(email && { email }),
      ...(inbox?.consent && { consent: true }),
    });
    if (session.drafts.get(conv.conv) === text) session.drafts.set(conv.conv, '');
    session.drafts.revision++;
    if (left.conv !== conv.conv) session.show(left.conv);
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
