import type { Inbox } from '@parley/client';
import type { Session } from './session';

/** The default greeting is shown if the server stays busy for this long. */
const PATIENCE_MS = 2000;

/** Keeps the greeting of a chat without a form in the visitor's language. */
export function translateGreeting(session: Session): void {
  let last: { inbox: Inbox; language: string } | undefined;
  async function update(): Promise<void> {
    const { inbox } = session;
    const { language } = session.host;
    if (!inbox?.greeting_translated || session.conv) return;
    if (last?.inbox === inbox && last.language === language) return;
    const request = { inbox, language };
    last = request;
    const answer = await session.connection.call('read_greeting', { language }, PATIENCE_MS).catch(() => inbox);
    if (last !== request) return;
    session.translatedGreeting = answer.greeting;
    session.emit('change', null);
  }
  session.on('change', () => void update());
  void update();
}
