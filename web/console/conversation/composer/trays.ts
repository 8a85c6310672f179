import type { FileRef, Limits, Refusal, Store } from '@parley/client';
import { stillThere } from '../../../kit/files';
import { size } from '../../format/clock';
import { t } from '../../i18n';
import type { FileOrigin } from '../../merging/draftParts';
import { errorText } from '../../session/errorText';
import type { Mode, SideSlot } from './drafts';

/** The message to which a file belongs. */
export type TrayName = Mode | SideSlot;

export interface Entry extends FileOrigin {
  id: number;
  mode: TrayName;
  name: string;
  size: number;
  /** Undefined after a reload. */
  source?: File;
  state: 'going' | 'there' | 'failed';
  /** Why it failed. */
  words?: string;
  /** The file itself is the reason, so another attempt cannot help. */
  final?: boolean;
  file?: FileRef;
  /** When it was uploaded, by this computer's clock. */
  at?: number;
  /** The uploaded share, 0 to 1. */
  progress?: number;
  abort: AbortController;
}

export type Send = (conv: string, file: File, abort: AbortSignal, progress: (part: number) => void) => Promise<FileRef>;

/** `file_types` has the media types and the extensions that a channel takes, if it does not take all. */
type FileLimits = Limits & { file_types?: string[] };

const FINAL = new Set(['too_large', 'file_refused']);

type Stored = Pick<Entry, 'mode' | 'name' | 'size' | 'file' | 'at' | keyof FileOrigin>;

const lost = (e: Entry): Entry => ({ ...e, state: 'failed', file: undefined, words: t('attachAgain'), final: true });

/** Why a file cannot be uploaded; '' = it can. */
function problemOf(source: File, room: number, max: Limits): string {
  if (max.file_bytes === 0) return t('noFilesInChannel');
  if (room < 1) return t('mostFiles', { n: max.files });
  if (source.size > max.file_bytes) return t('largerThan', { size: size(max.file_bytes) });
  return source.size === 0 ? t('emptyFile') : '';
}

/** It is asked after the upload, because the server finds the type from the content. */
const takes = ({ file_types: types }: FileLimits, { name, type }: FileRef) =>
  !types || types.some((one) => (one.startsWith('.') ? name.toLowerCase().endsWith(one) : one === type.split(';')[0]));

const NONE: readonly Entry[] = [];

/**
 * Files for messages that are being written, by conversation. They are uploaded at once and are kept like a draft while
 * the agent looks at another conversation. After a reload the uploaded ones are attached again, and the others say that
 * they are not.
 */
export class Trays {
  #all = new Map<string, readonly Entry[]>();
  #listeners = new Set<() => void>();
  #send: Send;
  #limits: (conv: string, mode: TrayName) => FileLimits;
  #store: Store;
  #prefix: string;
  #ids = 0;

  /** store is that of one tab, because another tab would not learn that a file was sent. */
  constructor(send: Send, limits: (conv: string, mode: TrayName) => FileLimits, store: Store, agent: string) {
    this.#send = send;
    this.#limits = limits;
    this.#store = store;
    this.#prefix = `parley.files.${agent}.`;
    for (const name of store.names(this.#prefix)) {
      const list = (JSON.parse(store.get(name) ?? '[]') as Stored[]).map((kept) => {
        const entry: Entry = { ...kept, id: ++this.#ids, state: 'there', abort: new AbortController() };
        return stillThere(kept.at) ? entry : lost(entry);
      });
      this.#set(name.slice(this.#prefix.length), list);
    }
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  };

  of(conv: string): readonly Entry[] {
    return this.#all.get(conv) ?? NONE;
  }

  /** Whether any file is being uploaded. */
  get busy(): boolean {
    return [...this.#all.values()].some((list) => list.some((e) => e.state === 'going'));
  }

  add(conv: string, mode: TrayName, files: readonly File[], origin?: FileOrigin): void {
    const max = this.#limits(conv, mode);
    let room = this.#room(conv, mode);
    const fresh = files.map((source): Entry => {
      const entry: Entry = {
        id: ++this.#ids,
        mode,
        name: source.name || 'picture.png',
        size: source.size,
        source,
        ...origin,
        state: 'going',
        abort: new AbortController(),
      };
      const problem = problemOf(source, room, max);
      if (problem !== '') return { ...entry, state: 'failed', words: problem, final: problemOf(source, 1, max) !== '' };
      room--;
      return entry;
    });
    this.#set(conv, [...this.of(conv), ...fresh]);
    for (const e of fresh) if (e.state === 'going') void this.#go(conv, e);
  }

  again(conv: string, id: number): void {
    const entry = this.of(conv).find((e) => e.id === id && e.state === 'failed');
    if (!entry?.source) return;
    const problem = problemOf(entry.source, this.#room(conv, entry.mode), this.#limits(conv, entry.mode));
    if (problem !== '') return this.#change(conv, id, { words: problem });
    this.#change(conv, id, { state: 'going', words: undefined });
    void this.#go(conv, entry);
  }

  remove(conv: string, id: number): void {
    this.of(conv)
      .find((e) => e.id === id)
      ?.abort.abort();
    this.#set(
      conv,
      this.of(conv).filter((e) => e.id !== id),
    );
  }

  /** The message contains the files. A refused file stays, so that it is noticed. */
  clear(conv: string, mode: TrayName): void {
    this.#set(
      conv,
      this.of(conv).filter((e) => e.mode !== mode || e.state === 'failed'),
    );
  }

  /**
   * The text being written moves to another conversation. Uploaded files belong to the old one and are uploaded again.
   */
  move(from: string, to: string, merged = false): void {
    // The draft of an e-mail to a third party stays, and so do its files.
    const list = this.of(from).filter((e) => e.mode === 'reply' || e.mode === 'note');
    this.#move(list, from, to, merged ? from : undefined);
  }

  /**
   * Moves the files of a source back from its former target, and reports whether there were any. If the whole text of
   * the reply has gone back, so do its files, except those that the target had before the merge.
   */
  unmerge(source: string, target: string, wholeReply = false): boolean {
    const list = this.of(target).filter((e) =>
      e.mergedFrom ? e.mergedFrom === source : wholeReply && e.sources?.includes(source),
    );
    if (list.length > 0) this.#move(list, target, source);
    return list.length > 0;
  }

  /** The merges whose target has files of the source. */
  moved(): [source: string, target: string][] {
    return [...this.#all].flatMap(([target, list]) =>
      list.flatMap(({ mergedFrom }): [string, string][] => (mergedFrom ? [[mergedFrom, target]] : [])),
    );
  }

  #move(list: readonly Entry[], from: string, to: string, mergedFrom?: string): void {
    for (const { id } of list) this.remove(from, id);
    for (const mode of ['reply', 'note'] as const) {
      const files = list.filter((e) => e.mode === mode).flatMap((e) => e.source ?? []);
      if (files.length > 0) this.add(to, mode, files, { mergedFrom });
    }
    this.#set(to, [
      ...this.of(to),
      ...list.filter((e) => !e.source).map((e) => lost({ ...e, mergedFrom, sources: [] })),
    ]);
  }

  /** Removes all files of a conversation. */
  drop(conv: string): void {
    for (const e of this.of(conv)) e.abort.abort();
    this.#set(conv, []);
  }

  /** How many more files the message can have. */
  #room(conv: string, mode: TrayName): number {
    return this.#limits(conv, mode).files - this.of(conv).filter((e) => e.mode === mode && e.state !== 'failed').length;
  }

  async #go(conv: string, { id, mode, source, abort }: Entry): Promise<void> {
    try {
      const file = await this.#send(conv, source!, abort.signal, (progress) => this.#change(conv, id, { progress }));
      if (takes(this.#limits(conv, mode), file)) this.#change(conv, id, { state: 'there', file, at: Date.now() });
      else this.#change(conv, id, { state: 'failed', words: t('noSuchFilesInChannel'), final: true });
    } catch (error) {
      if ((error as Error).name !== 'AbortError')
        this.#change(conv, id, { state: 'failed', words: errorText(error), final: FINAL.has((error as Refusal).code) });
    }
  }

  #change(conv: string, id: number, part: Partial<Entry>): void {
    if (this.of(conv).some((e) => e.id === id))
      this.#set(
        conv,
        this.of(conv).map((e) => (e.id === id ? { ...e, ...part } : e)),
      );
  }

  #set(conv: string, list: readonly Entry[]): void {
    if (list.length === 0) this.#all.delete(conv);
    else this.#all.set(conv, list);
    const kept = list
      .filter((e) => !e.final)
      .map((e): Stored => ({
        mode: e.mode,
        name: e.name,
        size: e.size,
        file: e.file,
        at: e.at,
        mergedFrom: e.mergedFrom,
        sources: e.sources,
      }));
    const [name, text] = [this.#prefix + conv, JSON.stringify(kept)];
    if (kept.length === 0) this.#store.remove(name);
    else if (text !== this.#store.get(name)) this.#store.set(name, text); // progress is not stored
    for (const listener of this.#listeners) listener();
  }
}
