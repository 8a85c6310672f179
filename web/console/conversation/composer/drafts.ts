import type { Action, Named, Store } from '@parley/client';
import { type DraftPart, type FileOrigin, PARAGRAPH, splitDraft } from '../../merging/draftParts';

export type Mode = 'reply' | 'note';

/** Names the draft and the files of one e-mail to a third party. */
export type SideSlot = `side.${string}`;

/**
 * A draft of a ticket is its form as JSON. `only` is the agent for whom alone the note is, and `actions` are those that
 * are sent with a text, both as JSON. `answer` is the canned response that a text comes from. `original` is what the
 * reply was before it was translated, `copies` has its fields Cc and Bcc as JSON, and `toAll` the choice whether it goes
 * to the people in copy. `parts` says what was written for merged conversations, and `sources` which
 * conversations were merged into this one while the reply existed, both as JSON.
 */
type Kind =
  | Mode
  | SideSlot
  | 'copies'
  | 'toAll'
  | 'ticket'
  | 'only'
  | 'leftNote'
  | 'original'
  | 'sources'
  | `${Mode}.${'actions' | 'answer' | 'parts'}`;

/** The fields of an open conversation, whose texts are newer than the stored ones. */
interface Editor {
  save: () => void;
  load: () => void;
}

/** What the merges of an open conversation mean for its reply. */
interface Merges {
  sources: readonly string[];
  answeredSource: () => string | undefined;
}

/** Drafts of one agent, per conversation and kind, in a store that survives a reload. */
export class Drafts {
  #store: Store;
  #prefix: string;
  #hasFiles: (conv: string, mode: Mode) => boolean;
  #erased = new Set<string>();
  #fields = new Map<string, (text: string, separator: string) => void>();
  #editors = new Map<string, Editor>();
  #merges = new Map<string, Merges>();
  /** The source that each reply answers which is begun in its field, and is not stored yet. */
  readonly #begunFor = new Map<string, string | undefined>();

  constructor(store: Store, agent: string, hasFiles: (conv: string, mode: Mode) => boolean = () => false) {
    this.#store = store;
    this.#hasFiles = hasFiles;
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
    const stays = text.trim() !== '' && !this.#erased.has(conv);
    if ((kind === 'reply' || kind === 'note') && (!stays || this.get(conv, kind) === '')) {
      const source = stays && kind === 'reply' ? this.#answeredSource(conv) : undefined;
      this.#setParts(conv, kind, source ? [{ source, before: '', text }] : []);
    }
    if (kind === 'reply') this.#begunFor.delete(conv);
    if (stays && kind === 'reply') this.#recordSources(conv);
    if (stays) return this.#store.set(name, text);
    this.#store.remove(name);
    if (kind === 'reply' || kind === 'note') this.setCanned(conv, kind, [], undefined);
    if (kind === 'reply') this.set(conv, 'original', '');
    if (kind === 'reply') this.set(conv, 'leftNote', '');
    if (kind === 'reply') this.set(conv, 'sources', '');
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
   * write to the customer. The exception is an agent who has left that very note for a half-written reply.
   */
  mode(conv: string): Mode {
    if (!this.#begun(conv, 'note')) return 'reply';
    const left = this.get(conv, 'leftNote') === String(this.get(conv, 'note').length);
    return left && this.#begun(conv, 'reply') ? 'reply' : 'note';
  }

  /**
   * Records the mode that the agent has selected. `leftNote` is the length of the note that was left for the reply, so
   * that it stops counting when a merge or another tab adds to the note.
   */
  setMode(conv: string, mode: Mode): void {
    const left = mode === 'reply' && this.#begun(conv, 'reply') && this.#begun(conv, 'note');
    this.set(conv, 'leftNote', left ? String(this.get(conv, 'note').length) : '');
  }

  #begun(conv: string, mode: Mode): boolean {
    return this.get(conv, mode) !== '' || this.#hasFiles(conv, mode);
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
    const added = (['reply', 'note'] as const)
      .map((mode) => ({ mode, parts: this.#parts(to, mode), before: this.get(to, mode), text: this.get(from, mode) }))
      .filter(({ text }) => text !== '');
    for (const { mode, before, text } of added) if (before !== '') this.set(to, mode, before + PARAGRAPH + text);
    if (this.get(from, 'reply') !== '') this.#keepPrivate(to);
    this.move(from, to);
    for (const { mode, parts, before, text } of added)
      this.#setParts(to, mode, [...parts, { source: from, before, text }]);
    for (const editor of editors) editor.load();
    return true;
  }

  /** Moves what was written for a source back from its former target, and reports whether there was anything. */
  unmerge(source: string, target: string): boolean {
    const editors = [source, target].flatMap((conv) => this.#editors.get(conv) ?? []);
    for (const editor of editors) editor.save();
    const modes = (['reply', 'note'] as const).filter((m) => this.#parts(target, m).some((p) => p.source === source));
    for (const mode of modes) {
      const parts = this.#parts(target, mode);
      const [stays, goes] = splitDraft(this.get(target, mode), parts, source);
      const own = this.get(source, mode);
      if (goes !== '') this.set(source, mode, appended(own, goes, PARAGRAPH));
      if (stays === '' && own === '') this.#copyDetails(target, source, mode);
      if (stays === '' && mode === 'reply') this.set(target, 'copies', '');
      this.set(target, mode, stays);
      this.#setParts(target, mode, stays === '' ? [] : parts.filter((part) => part.source !== source));
    }
    for (const editor of editors) editor.load();
    return modes.length > 0;
  }

  /** The merges whose target has a draft that was written for the source. */
  moved(): [source: string, target: string][] {
    return this.#store.names(this.#prefix).flatMap((name) => {
      const [target, mode, kind] = name.slice(this.#prefix.length).split('.') as [string, Mode, string];
      return kind === 'parts' ? this.#parts(target, mode).map(({ source }): [string, string] => [source, target]) : [];
    });
  }

  /**
   * Asks which source a reply answers when it is begun, until the returned function is called. sources are the
   * conversations that are merged into this one.
   */
  onBegin(conv: string, answeredSource: Merges['answeredSource'], sources: readonly string[] = []): () => void {
    this.#merges.set(conv, { sources, answeredSource });
    if (this.get(conv, 'reply') !== '') this.#recordSources(conv);
    return () => {
      this.#editors.get(conv)?.save(); // a reply may have been begun, and not be stored yet
      this.#merges.delete(conv);
    };
  }

  /** Notes whom a reply answers at its first letter. It is stored after a pause, when the merge may have been undone. */
  beginReply(conv: string): void {
    this.#begunFor.set(conv, this.#merges.get(conv)?.answeredSource());
  }

  #answeredSource(conv: string): string | undefined {
    return this.#begunFor.has(conv) ? this.#begunFor.get(conv) : this.#merges.get(conv)?.answeredSource();
  }

  /** Stores the fields of a conversation if it is open, and returns its reply. */
  currentReply(conv: string): string {
    this.#editors.get(conv)?.save();
    return this.get(conv, 'reply');
  }

  /** Returns the origin of a file that is attached to the reply now. The file is for the same customer as more text. */
  fileOrigin(conv: string): FileOrigin {
    const merges = this.#merges.get(conv);
    const begun = this.currentReply(conv) !== '';
    const mergedFrom = begun ? this.#parts(conv, 'reply').at(-1)?.source : merges?.answeredSource();
    return { mergedFrom, sources: merges?.sources };
  }

  /** Returns the conversations that were merged into this one at some time while its reply existed. */
  sources(conv: string): string[] {
    return JSON.parse(this.get(conv, 'sources') || '[]') as string[];
  }

  #recordSources(conv: string): void {
    const sources = new Set([...this.sources(conv), ...(this.#merges.get(conv)?.sources ?? [])]);
    if (sources.size > 0) this.set(conv, 'sources', JSON.stringify([...sources]));
  }

  #parts(conv: string, mode: Mode): DraftPart[] {
    return JSON.parse(this.get(conv, `${mode}.parts`) || '[]') as DraftPart[];
  }

  #setParts(conv: string, mode: Mode, parts: readonly DraftPart[]): void {
    this.set(conv, `${mode}.parts`, parts.length > 0 ? JSON.stringify(parts) : '');
  }

  /** Copies what belongs to a text that has been copied. */
  #copyDetails(from: string, to: string, mode: Mode): void {
    const kinds = mode === 'reply' ? (['original', 'copies'] as const) : (['only'] as const);
    for (const kind of kinds) this.set(to, kind, this.get(from, kind));
    this.setCanned(to, mode, this.actions(from, mode), this.answer(from, mode));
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
