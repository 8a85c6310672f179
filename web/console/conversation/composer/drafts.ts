import type { Action, Named, Store } from '@parley/client';

export type Mode = 'reply' | 'note';

/** Names the draft and the files of one e-mail to a third party. */
export type SideSlot = `side.${string}`;

/**
 * A draft of a ticket is its form as JSON. `only` is the agent for whom alone the note is, and `actions` are those that
 * are sent with a text, both as JSON. `answer` is the canned response that a text comes from. `original` is what the
 * reply was before it was translated, `copies` has its fields Cc and Bcc as JSON, and `toAll` the choice whether it goes
 * to the people in copy.
 */
type Kind = Mode | SideSlot | 'copies' | 'toAll' | 'ticket' | 'only' | 'original' | `${Mode}.${'actions' | 'answer'}`;

/** The fields of an open conversation, whose texts are newer than the stored ones. */
interface Editor {
  save: () => void;
  load: () => void;
}

/** Drafts of one agent, per conversation and kind, in a store that survives a reload. */
export class Drafts {
  #store: Store;
  #prefix: string;
  #erased = new Set<string>();
  #fields = new Map<string, (text: string, separator: string) => void>();
  #editors = new Map<string, Editor>();

  constructor(store: Store, agent: string) {
    this.#store = store;
    this.#prefix = `parley.draft.${agent}.`;
  }

  /** The name under which a draft is stored; other tabs are notified with it. */
  name(conv: string, kind: Kind): string {
    return `${this.#prefix}${conv}.${kind}`;
  }

  get(conv: string, kind: Kind): string {
    return this.#store.get(this.name(conv, kind)) ?? '';
  }

  /** Stores text. White space alone is no draft. false: it will be lost with the page. */
  set(conv: string, kind: Kind, text: string): boolean {
    const name = this.name(conv, kind);
    if (text.trim() !== '' && !this.#erased.has(conv)) return this.#store.set(name, text);
    this.#store.remove(name);
    if (kind === 'reply' || kind === 'note') this.setCanned(conv, kind, [], undefined);
    if (kind === 'reply') this.set(conv, 'original', '');
    return true;
  }

  /** The actions of canned responses that are sent with the text. */
  actions(conv: string, mode: Mode): readonly Action[] {
    return JSON.parse(this.get(conv, `${mode}.actions`) || '[]') as Action[];
  }

  /** The canned response that the text comes from. */
  answer(conv: string, mode: Mode): string | undefined {
    return this.get(conv, `${mode}.answer`) || undefined;
  }

  /** Stores what a stored text has from canned responses. It is removed together with the text. */
  setCanned(conv: string, mode: Mode, actions: readonly Action[], answer: string | undefined): void {
    const kept = this.get(conv, mode) !== '';
    this.set(conv, `${mode}.answer`, (kept && answer) || '');
    this.set(conv, `${mode}.actions`, kept && actions.length > 0 ? JSON.stringify(actions) : '');
  }

  /**
   * The mode in which a conversation opens. Whoever comes back to a half-written note goes on with it, and does not
   * write to the customer.
   */
  mode(conv: string): Mode {
    return this.get(conv, 'note') !== '' && this.get(conv, 'reply') === '' ? 'note' : 'reply';
  }

  /**
   * Adds text to the end of the draft that the agent goes on with: in its field if the conversation is open, otherwise
   * in the store.
   */
  append(conv: string, text: string, separator = ''): void {
    const field = this.#fields.get(conv);
    const mode = this.mode(conv);
    if (field) field(text, separator);
    else this.set(conv, mode, appended(this.get(conv, mode), text, separator));
  }

  /** Passes appended text to the field of an open conversation, until the returned function is called. */
  onAppend(conv: string, field: (text: string, separator: string) => void): () => void {
    this.#fields.set(conv, field);
    return () => void this.#fields.delete(conv);
  }

  /** Stores a note together with the agent for whom alone it is, so that it never comes back as a note for the team. */
  setNote(conv: string, text: string, only: Named | undefined): boolean {
    this.set(conv, 'only', only ? JSON.stringify(only) : '');
    return this.set(conv, 'note', text);
  }

  /** The agent for whom alone the note is; undefined: it is for the team. */
  only(conv: string): Named | undefined {
    const kept = this.get(conv, 'only');
    return kept === '' ? undefined : (JSON.parse(kept) as Named);
  }

  /**
   * Removes the drafts of an erased conversation, and stores none from here on: its field saves its text when it is
   * closed.
   */
  erase(conv: string): void {
    this.#erased.add(conv);
    for (const name of this.#store.names(`${this.#prefix}${conv}.`)) this.#store.remove(name);
  }

  erased(conv: string): boolean {
    return this.#erased.has(conv);
  }

  /** Lets `merge` change the fields of an open conversation, until the returned function is called. */
  register(conv: string, editor: Editor): () => void {
    this.#editors.set(conv, editor);
    return () => void this.#editors.delete(conv);
  }

  /**
   * Moves the drafts of a merged conversation to the end of those of its target. If either has a note for one agent,
   * which would get other readers, nothing moves and the result is false.
   */
  merge(from: string, to: string): boolean {
    const editors = [from, to].flatMap((conv) => this.#editors.get(conv) ?? []);
    for (const editor of editors) editor.save();
    if (this.only(from) || this.only(to)) return false;
    for (const mode of ['reply', 'note'] as const) {
      const texts = [this.get(to, mode), this.get(from, mode)];
      if (texts.every(Boolean)) this.set(to, mode, texts.join('\n\n'));
    }
    if (this.get(from, 'reply') !== '') this.#keepPrivate(to);
    this.move(from, to);
    for (const editor of editors) editor.load();
    return true;
  }

  /** Turns *Reply to all* off for a reply that was written for other readers. */
  #keepPrivate(conv: string): void {
    this.set(conv, 'toAll', JSON.stringify({ people: '', on: false, after: 0 }));
  }

  /** Moves what is being written to another conversation, unless it has drafts of its own. */
  move(from: string, to: string): void {
    if (this.get(from, 'reply') !== '' && this.get(from, 'toAll') !== '') this.#keepPrivate(to);
    for (const kind of ['only', 'reply', 'note'] as const) {
      const text = this.get(from, kind);
      if (text !== '' && this.get(to, kind) === '') {
        this.set(to, kind, text);
        if (kind === 'reply') this.set(to, 'original', this.get(from, 'original'));
        if (kind === 'reply') this.set(to, 'copies', this.get(from, 'copies'));
        if (kind !== 'only') this.setCanned(to, kind, this.actions(from, kind), this.answer(from, kind));
      }
      this.set(from, kind, '');
    }
  }
}

/** Returns a draft with more text. An empty draft needs no separator. */
export const appended = (draft: string, text: string, separator: string): string =>
  draft === '' ? text : draft + separator + text;
