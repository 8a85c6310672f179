import { type Conv, type Item, NEW, type Outbox, type Start, type Thread, type Ticket } from '@parley/client';
import { trimmed } from '../kit/blank';
import type { Identity } from './customer';
import type { Drafts } from './drafts';
import type { Host, Proactive } from './host';

/** The answers of the form. With a subject they start a ticket, and otherwise a chat. */
export type Answers =
  | Pick<Start, 'topic' | 'consent' | 'answers' | 'arrival'>
  | (Pick<Ticket, 'topic' | 'consent' | 'fields'> & { subject: string });

/** StartForm is the state of the form that starts a conversation. form.tsx shows it. */
export class StartForm {
  /** Whether the customer wants an answer by e-mail, even if somebody is available. */
  byMail = false;
  /** The reason for which the server refused the form. */
  fault: Item['error'] | null = null;
  /** The proactive message that the customer is answering. It is sent with the first message. */
  proactive: Proactive | null = null;
  /** Whether the conversation on screen was deleted or erased. The form then says that it has ended. */
  removed = false;

  #host: Host;
  #outbox: Outbox;
  #drafts: Drafts;

  constructor(host: Host, outbox: Outbox, drafts: Drafts) {
    this.#host = host;
    this.#outbox = outbox;
    this.#drafts = drafts;
    outbox.on('sent', ({ item }) => {
      if (!item.start) return;
      this.proactive = null;
      drafts.set('form', '');
      this.byMail = false;
    });
  }

  /** The values of the fields, apart from the message. They are kept until the conversation has started. */
  get values(): Record<string, string | boolean> {
    return JSON.parse(this.#drafts.get('form') || '{}') as Record<string, string | boolean>;
  }

  set values(values: Record<string, string | boolean>) {
    this.#drafts.set('form', JSON.stringify(values));
  }

  submit({ name, email }: Identity, text: string, answers: Answers): void {
    const { page } = this.#host.mode;
    this.fault = null;
    this.removed = false;
    this.#outbox.post(NEW, {
      text: trimmed(text),
      start: {
        ...(name && { name }),
        ...(email && { email }),
        ...(page && { page }),
        language: this.#host.language,
        ...(this.proactive && { proactive: this.proactive.text }),
        ...answers,
      },
    });
  }

  /**
   * Handles a refused start, if the outbox has one. Its text goes back into the form, or to the open conversation that
   * another tab has started meanwhile. The result is true in the second case.
   */
  recoverRefused(open: Conv | undefined): boolean {
    const items = this.#outbox.of(NEW);
    const error = items.find((i) => i.state === 'failed' && i.start)?.error;
    if (!error) return false;
    // Otherwise the messages written after the first would start the conversation, without the answers of the form.
    for (const { key } of items) this.#outbox.discard(key);
    if (error.code === 'conversation_open' && open) {
      this.proactive = null;
      for (const item of items) this.#outbox.forward(item, open.conv);
      return true;
    }
    const draft = this.#drafts.get(NEW);
    this.#drafts.set(NEW, [...items.map((i) => i.text), ...(draft ? [draft] : [])].join('\n'));
    this.fault = error;
    return false;
  }

  /** Takes over the draft and the unsent messages of a conversation that was removed while it was on screen. */
  takeTextFrom(conv: string): void {
    const unsent = this.#outbox.of(conv).map((i) => i.text);
    this.#drafts.set(NEW, [this.#drafts.get(NEW), ...unsent, this.#drafts.get(conv)].filter(Boolean).join('\n'));
    this.removed = true;
  }

  /** Moves the text of the form to the draft of a conversation, unless one of its messages contains that text. */
  moveTextTo({ conv, events }: Thread): void {
    const text = this.#drafts.get(NEW);
    this.#drafts.set(NEW, '');
    if (events.some(({ ev, body }) => ev === 'message' && body.text.includes(text.trim()))) return;
    // The customer may have continued to type since the conversation appeared.
    this.#drafts.set(conv, text + this.#drafts.get(conv));
    this.#drafts.revision++;
  }
}
