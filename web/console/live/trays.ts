import type { FileRef, Limits, Refusal } from '@parley/client';
import { size } from '../format/clock';
import { t } from '../speech';
import type { Mode } from './drafts';
import { words } from './words';

export interface Entry {
  id: number;
  mode: Mode;
  name: string;
  size: number;
  source: File;
  state: 'going' | 'there' | 'failed';
  /** Why it failed. */
  words?: string;
  /** The file itself is the reason, so another attempt cannot help. */
  final?: boolean;
  file?: FileRef;
  /** The uploaded share, 0 to 1. */
  progress?: number;
  abort: AbortController;
}

export type Send = (conv: string, file: File, abort: AbortSignal, progress: (part: number) => void) => Promise<FileRef>;

const FINAL = new Set(['too_large', 'file_refused']);

const NONE: readonly Entry[] = [];

/**
 * Files for messages that are being written, by conversation. They are uploaded at once and are kept like a draft while the
 * agent looks at another conversation. A reload removes them, because a page cannot store a file.
 */
export class Trays {
  #all = new Map<string, readonly Entry[]>();
  #listeners = new Set<() => void>();
  #send: Send;
  #limits: () => Limits;
  #ids = 0;

  constructor(send: Send, limits: () => Limits) {
    this.#send = send;
    this.#limits = limits;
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

  add(conv: string, mode: Mode, files: readonly File[]): void {
    let room = this.#room(conv, mode);
    const fresh = files.map((source): Entry => {
      const entry: Entry = { id: ++this.#ids, mode, name: source.name || 'picture.png', size: source.size, source, state: 'going', abort: new AbortController() };
      const problem = this.#problem(source, room);
      if (problem !== '') return { ...entry, state: 'failed', words: problem, final: this.#problem(source, 1) !== '' };
      room--;
      return entry;
    });
    this.#set(conv, [...this.of(conv), ...fresh]);
    for (const e of fresh) if (e.state === 'going') void this.#go(conv, e);
  }

  again(conv: string, id: number): void {
    const entry = this.of(conv).find((e) => e.id === id && e.state === 'failed');
    if (!entry) return;
    const problem = this.#problem(entry.source, this.#room(conv, entry.mode));
    if (problem !== '') return this.#change(conv, id, { words: problem });
    this.#change(conv, id, { state: 'going', words: undefined });
    void this.#go(conv, entry);
  }

  remove(conv: string, id: number): void {
    this.of(conv).find((e) => e.id === id)?.abort.abort();
    this.#set(conv, this.of(conv).filter((e) => e.id !== id));
  }

  /** The message contains the files. A refused file stays, so that it is noticed. */
  clear(conv: string, mode: Mode): void {
    this.#set(conv, this.of(conv).filter((e) => e.mode !== mode || e.state === 'failed'));
  }

  /** The text being written moves to another conversation. Uploaded files belong to the old one and are uploaded again. */
  move(from: string, to: string): void {
    const list = this.of(from);
    this.#all.delete(from);
    for (const e of list) e.abort.abort();
    for (const mode of ['reply', 'note'] as const) {
      const files = list.filter((e) => e.mode === mode).map((e) => e.source);
      if (files.length > 0) this.add(to, mode, files);
    }
    this.#tell();
  }

  /** How many more files the message can have. */
  #room(conv: string, mode: Mode): number {
    return this.#limits().files - this.of(conv).filter((e) => e.mode === mode && e.state !== 'failed').length;
  }

  /** Why a file cannot be uploaded; '' = it can. */
  #problem(source: File, room: number): string {
    const max = this.#limits();
    if (room < 1) return t('mostFiles', { n: max.files });
    if (source.size > max.file_bytes) return t('largerThan', { size: size(max.file_bytes) });
    return source.size === 0 ? t('emptyFile') : '';
  }

  async #go(conv: string, { id, source, abort }: Entry): Promise<void> {
    try {
      this.#change(conv, id, { state: 'there', file: await this.#send(conv, source, abort.signal, (progress) => this.#change(conv, id, { progress })) });
    } catch (error) {
      if ((error as Error).name !== 'AbortError') this.#change(conv, id, { state: 'failed', words: words(error), final: FINAL.has((error as Refusal).code) });
    }
  }

  #change(conv: string, id: number, part: Partial<Entry>): void {
    if (this.of(conv).some((e) => e.id === id)) this.#set(conv, this.of(conv).map((e) => (e.id === id ? { ...e, ...part } : e)));
  }

  #set(conv: string, list: readonly Entry[]): void {
    if (list.length === 0) this.#all.delete(conv);
    else this.#all.set(conv, list);
    this.#tell();
  }

  #tell(): void {
    for (const listener of this.#listeners) listener();
  }
}
