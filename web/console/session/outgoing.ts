import {
  type Connection,
  type FileAccess,
  type Item,
  Outbox,
  Refusal,
  settled,
  type Store as Kept,
  upload,
} from '@parley/client';
import { Drafts } from '../conversation/composer/drafts';
import { asNotes } from '../conversation/composer/notes';
import { Trays } from '../conversation/composer/trays';
import { conversationLabel } from '../conversation/rows';
import { t } from '../i18n';
import type { Directory } from './directory';
import { refusal } from './errorText';
import { type Navigate, openAction } from './navigation';
import { local } from './storage';
import type { ShowToast, Store } from './store';

/**
 * How long a command waits for earlier messages. After that time the customer may have written again, so the agent
 * should look at the conversation before the next step.
 */
const FLUSH_MS = 8_000;

interface Deps {
  /** The id of the agent. */
  self: string;
  store: Store;
  connection: Connection;
  kept: Kept;
  access: FileAccess;
  directory: Directory;
  toast: ShowToast;
  go: Navigate;
}

/** Outgoing holds what the agent has written and the server has not accepted yet: drafts, files, replies and notes. */
export class Outgoing {
  readonly replies: Outbox;
  readonly notes: Outbox;
  readonly drafts: Drafts;
  readonly trays: Trays;
  readonly #deps: Deps;

  constructor(deps: Deps) {
    const { self, store, connection, kept, access, directory } = deps;
    this.#deps = deps;
    this.trays = new Trays(
      (conv, file, abort, progress) => upload(access, conv, file.name, file, abort, progress),
      (conv, mode) => {
        const { limits, rows } = store.state;
        const channel = mode === 'reply' ? rows.get(conv)?.messaging : undefined;
        const maxBytes = channel?.capabilities.max_file_bytes ?? Infinity;
        return { ...limits, file_bytes: Math.min(limits.file_bytes, maxBytes), file_types: channel?.file_types };
      },
      local('sessionStorage'),
      self,
    );
    this.replies = new Outbox(connection, kept, `parley.line.${self}.`);
    this.notes = new Outbox(
      asNotes(connection, (text) => directory.mentionable(text)),
      kept,
      `parley.note.${self}.`,
    );
    this.drafts = new Drafts(kept, self, (conv, mode) => this.trays.of(conv).some((file) => file.mode === mode));
    store.set({ outbox: [...this.replies.items], notes: [...this.notes.items] });
    this.replies.on('sent', ({ item, moved }) => moved && this.#move(item.conv, moved));
    this.replies.on('change', (items) => this.#onChange('outbox', items));
    this.notes.on('change', (items) => this.#onChange('notes', items));
  }

  /**
   * Waits until the server has accepted the replies to a conversation.
   *
   * Errors: Refusal, with line_refused if a reply was refused, or line_waits if one is still being sent.
   */
  async flush(conv: string): Promise<void> {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const timeout = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new Refusal({ code: 'line_waits', message: '' })), FLUSH_MS);
    });
    try {
      const accepted = await Promise.race([settled(this.replies, conv), timeout]);
      if (!accepted) throw new Refusal({ code: 'line_refused', message: '' });
    } finally {
      clearTimeout(timer);
    }
  }

  /** Deletes everything that was written for a conversation and not sent. */
  erase(conv: string): void {
    this.drafts.erase(conv);
    this.trays.drop(conv);
    for (const box of [this.replies, this.notes]) for (const { key } of box.of(conv)) box.discard(key);
  }

  #onChange(name: 'outbox' | 'notes', items: Item[]): void {
    const { store } = this.#deps;
    const failed = items.find(
      (i) =>
        i.state === 'failed' &&
        i.conv !== store.state.current &&
        store.state[name].some((old) => old.key === i.key && old.state !== 'failed'),
    );
    store.set({ [name]: items });
    if (failed) this.#reportFailure(failed);
  }

  /** Reports a message that was refused while its author looks at something else. */
  #reportFailure({ conv, error, key, text }: Item): void {
    const { store, toast, go } = this.#deps;
    const row = store.state.rows.get(conv);
    if (!row) return toast(t('answerNotSent', { text }), { bad: true });
    const why = error ? refusal(new Refusal(error)).said : '';
    toast(t('lineNotSent', { conv: conversationLabel(row), why }).trim(), {
      bad: true,
      action: openAction(go, row),
      cause: ({ outbox, notes }) => [...outbox, ...notes].some((i) => i.key === key && i.state === 'failed'),
    });
  }

  /** Moves the draft and the files after a reply to a closed conversation has started a new one. */
  #move(from: string, to: { conv: string; number: number }): void {
    const { toast, go } = this.#deps;
    const { conv, number } = to;
    this.trays.move(from, conv);
    this.drafts.move(from, conv);
    toast(t('lineBegan', { number }), { action: openAction(go, to, t('openNumber', { number })) });
  }
}
