import { type Event, Thread } from '@parley/client';

/** Returns a message without its excerpt of another one, which was masked or deleted. */
export function withoutExcerpt<M extends { additions?: { message_seq?: number }[] }>(message: M, seq: number): M {
  if (!message.additions?.some((a) => a.message_seq === seq)) return message;
  return {
    ...message,
    additions: message.additions.map((a) => (a.message_seq === seq ? { ...a, excerpt: undefined } : a)),
  };
}

/** A thread whose messages can quote others. Customers get no quotations, so the chat does not load this code. */
export class AgentThread extends Thread {
  override add(...events: Event[]): boolean {
    if (!super.add(...events)) return false;
    for (const { ev, body } of events)
      if (ev === 'message_redacted' || ev === 'message_deleted')
        this.events = this.events.map((e) =>
          e.ev === 'message' && e.body.additions ? { ...e, body: withoutExcerpt(e.body, body.seq) } : e,
        );
    return true;
  }
}
