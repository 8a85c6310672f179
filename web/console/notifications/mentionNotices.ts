import { mentionPath, toldOf } from '../conversation/mentions';
import { conversationLabel } from '../conversation/rows';
import { t } from '../i18n';
import type { Me, Mention } from '../session/me';
import type { NoticeDeps } from './assignmentNotices';

/** MentionNotices announces new mentions of the agent and notices of the server, and marks them as read. */
export class MentionNotices {
  readonly #deps: NoticeDeps;
  /** The mentions for which `read_mention` was sent, as "conv seq". */
  readonly #marked = new Set<string>();

  constructor(deps: NoticeDeps) {
    this.#deps = deps;
  }

  /** Announces the mentions that are new since the previous state. Those of the first state are not announced. */
  onMe(me: Me, before: Me | null): void {
    for (const mention of me.mentions ?? []) {
      const known = before?.mentions?.some((old) => old.conv === mention.conv && old.seq >= mention.seq);
      if (mention.unread && before && !known) void this.#announce(mention);
    }
    this.markRead();
  }

  /** Marks the mentions that the agent has read. shown is a note on the screen that the agent has not read up to. */
  markRead(shown?: { conv: string; seq: number }): void {
    const { store, connection, conversations } = this.#deps;
    for (const { conv, seq, unread } of store.state.me?.mentions ?? []) {
      const key = `${conv} ${seq}`;
      const read = conversations.seen(conv) >= seq || (shown?.conv === conv && shown.seq === seq);
      if (!unread || !read || this.#marked.has(key)) continue;
      this.#marked.add(key);
      connection.call('read_mention', { conv }).catch(() => this.#marked.delete(key));
    }
  }

  async #announce(mention: Mention): Promise<void> {
    const { self, store, connection, conversations, notifier, toast, go } = this.#deps;
    const { conv, by, seq } = mention;
    const row = store.state.rows.get(conv) ?? (await conversations.view(conv).catch(() => undefined));
    if (!row || conversations.seen(conv) >= seq) return;
    const text = t(toldOf(mention, row, self), { name: by.name });
    // What is typed for a third party must not land in the customer's reply field.
    const stay = mention.reason === 'side_reply' || mention.reason === 'side_failed';
    const open = () => go(mentionPath(mention), stay ? { stay } : undefined);
    notifier.given(row, text, connection.now(), open);
    toast(`${text}: ${conversationLabel(row)}`, { action: { name: t('open'), run: open } });
  }
}
