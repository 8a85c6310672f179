import type { Canned, Connection } from '@parley/client';
import { fold } from '../format/text';
import type { Subscription, Subscriptions } from '../session/subscriptions';

/** Whoever writes waits for it. */
const PATIENCE_MS = 2_000;

/** More than a person looks through: with more than so many responses, each letter asks the server. */
const PAGE = 200;

const folded = (text: string) => fold(text.trim());

/**
 * Those that match a word: first the short name that is the word, then short names that begin with it, then those that
 * have it, then texts. The order among them stays.
 */
export function matching(all: readonly Canned[], word: string): Canned[] {
  const query = folded(word);
  const rank = ({ short, text }: Canned) => {
    if (folded(short) === query) return -1;
    const at = folded(short).indexOf(query);
    return at === 0 ? 0 : at > 0 ? 1 : folded(text).includes(query) ? 2 : 3;
  };
  return all
    .map((a) => [rank(a), a] as const)
    .filter(([r]) => r < 3)
    .sort((a, b) => a[0] - b[0])
    .map(([, a]) => a);
}

/** The canned responses as one agent finds them. From their first use on, the first page is a subscription. */
export class CannedList {
  readonly #connection: Pick<Connection, 'call'>;
  readonly #subscriptions: Subscriptions;
  #subscription: Subscription | undefined;
  #first: { answers: readonly Canned[]; more: boolean } | undefined;
  /** What the server has found for words. */
  #found = new Map<string, readonly Canned[]>();
  #watchers = new Set<() => void>();

  constructor(connection: Pick<Connection, 'call'>, subscriptions: Subscriptions) {
    this.#connection = connection;
    this.#subscriptions = subscriptions;
  }

  /** Reports changes until the returned function is called, which also forgets what was found for words. */
  watch(changed: () => void): () => void {
    this.#watchers.add(changed);
    this.#subscription ??= this.#subscriptions.subscribe('answers', { limit: PAGE }, ({ value }) => {
      this.#first = value;
      this.#found.clear();
      for (const watcher of this.#watchers) watcher();
    });
    return () => (this.#watchers.delete(changed), this.#found.clear());
  }

  /** Those that match, if that can be said without the server. */
  known(word: string): readonly Canned[] | undefined {
    const first = this.#first;
    return first && (!first.more || word === '') ? matching(first.answers, word) : this.#found.get(folded(word));
  }

  /** Errors: Refusal. */
  async find(word: string): Promise<readonly Canned[]> {
    const known = this.known(word);
    if (known) return known;
    const query = folded(word);
    const { answers } = await this.#connection.call('answers', { query, limit: 20 }, PATIENCE_MS);
    this.#found.set(query, answers);
    return this.known(word) ?? answers;
  }

  /** The agent has changed a response, and may use it before the subscription tells of it. */
  forget(): void {
    this.#first = undefined;
    this.#found.clear();
    this.#subscription?.refresh();
  }
}

/** What is typed behind a slash, up to the caret; undefined: nothing. */
export function slashWord(text: string, caret: number): { from: number; word: string } | undefined {
  const word = /(?:^|\s)\/(\S{0,50})$/u.exec(text.slice(0, caret))?.[1];
  return word === undefined ? undefined : { from: caret - word.length - 1, word };
}

/**
 * Whether a slash and a word ask for the first entry of their list, so that Enter takes it. A slash is also ordinary
 * text, as in "40 EUR /h". So within a text, the word must be the whole short name of `first`. At the beginning, it is
 * enough that the word begins the short name, or that Enter would otherwise send the message.
 */
export function asksForFirst(
  typed: { from: number; word: string },
  first: Canned | undefined,
  sends: boolean,
): boolean {
  if (typed.from === 0 && (sends || typed.word === '')) return true;
  if (!first) return false;
  const [short, word] = [folded(first.short), folded(typed.word)];
  return typed.from === 0 ? short.startsWith(word) : short === word;
}
