import { type Event, lineText } from '@parley/client';

/** Loads the events of a conversation before a seq, or the newest ones. */
type Ask = (conv: string, before?: number) => Promise<{ events: Event[] }>;

/** The customer's open question: their messages, and the name of a file that was sent with or after them. */
export interface Question {
  text: string;
  file?: string;
}

/** All since the last answer or resolution; if that is only files, the customer's message before them. */
export function question(events: readonly Event[]): Question {
  const out: Question = { text: '' };
  for (const { ev, body } of events.toReversed()) {
    if (ev === 'resolved' && out.text !== '') break;
    if (ev !== 'message') continue;
    if (body.from.kind === 'agent' && !body.note && out.text !== '') break;
    if (body.from.kind !== 'customer' || body.note) continue;
    if (body.text !== '') out.text = body.text;
    out.file ??= body.files?.[0]?.name;
  }
  return out;
}

/**
 * What conversations of other agents and queues are about. Their rows contain only the last message, which is often
 * "Thank you" or the name of a file. Each is loaded once, and only if it is visible.
 */
export class Subjects {
  #ask: Ask;
  #words = new Map<string, Promise<unknown>>();

  constructor(ask: Ask) {
    this.#ask = ask;
  }

  /** The customer's first message; '' if there is none or it could not be loaded. Another seq loads it again. */
  of(conv: string, seq = 0): Promise<string> {
    return this.#once(`${conv} #${seq}`, () => this.#ask(conv, 6).then(({ events }) => first(events)), '');
  }

  /** The customer's question before a message at that time that has only a file. */
  asked(conv: string, at: number): Promise<Question> {
    return this.#once(`${conv} ${at}`, () => this.#ask(conv).then(({ events }) => question(events)), { text: '' });
  }

  /** none: the value for conversations that could not be loaded, which are tried again later. */
  #once<T>(key: string, read: () => Promise<T>, none: T): Promise<T> {
    let words = this.#words.get(key) as Promise<T> | undefined;
    if (!words) {
      words = read().catch(() => (this.#words.delete(key), none));
      this.#words.set(key, words);
    }
    return words;
  }
}

function first(events: readonly Event[]): string {
  for (const { ev, body } of events) {
    if (ev === 'message' && body.from.kind === 'customer') return lineText(body.text, body.files);
  }
  return '';
}
