import type { Connection, Event, EventOf, Row } from '@parley/client';
import { firstName } from '../conversation/firstName';
import { conversationLabel } from '../conversation/rows';
import { t } from '../i18n';
import { mine, parked } from '../lists/groups';
import type { ListRow } from '../lists/listTypes';
import { AssignmentTracker } from '../offers/assignmentTracker';
import { isMine } from '../session/causes';
import type { Conversations } from '../session/conversations';
import { inboxName } from '../session/inboxes';
import type { Me } from '../session/me';
import { type Navigate, openAction } from '../session/navigation';
import type { ShowToast, Store } from '../session/store';
import type { Subscriptions } from '../session/subscriptions';
import type { Notifier } from './notifier';

/** An invitation that ended longer ago than this is not announced. */
const RECENT_MS = 60_000;

/** What the notices about assignments and mentions depend on. */
export interface NoticeDeps {
  /** The id of the agent. */
  self: string;
  store: Store;
  connection: Connection;
  conversations: Conversations;
  notifier: Notifier;
  toast: ShowToast;
  go: Navigate;
}

/**
 * AssignmentNotices tells the agent when a conversation arrives without an offer, is taken over by a colleague, or
 * stays because an invitation has failed.
 */
export class AssignmentNotices {
  readonly #deps: NoticeDeps;
  readonly #tracker: AssignmentTracker;

  constructor(deps: NoticeDeps) {
    this.#deps = deps;
    this.#tracker = new AssignmentTracker(deps.self);
  }

  onMe(me: Me, before: Me | null): void {
    for (const conv of this.#tracker.me(me, before)) this.announceIfNew(conv);
  }

  /** Handles an event that was already applied. before is the row of its conversation without the event. */
  onEvent(event: Event, before: Row | undefined): void {
    const { self, toast } = this.#deps;
    if (event.ev === 'invitation_ended') this.#announceFailedInvitation(event);
    if (event.ev !== 'assigned' || event.body.how !== 'relieved') return;
    if (before && event.seq > before.seq && mine(before, self))
      toast(t('lateTaken', { name: event.body.agent.name, conv: conversationLabel(before) }));
  }

  /**
   * Announces a conversation that has arrived without an offer, once its loaded events show the reason: a colleague or
   * its queue assigned it, its customer wrote again, or its snooze ended.
   */
  announceIfNew(conv: string): void {
    const { store, connection, conversations, notifier } = this.#deps;
    const row = store.state.rows.get(conv);
    if (!row) return;
    const { events } = conversations.thread(conv);
    const assignment = this.#tracker.how(conv, events);
    if (!assignment) return;
    const { how, by } = assignment;
    const reopened = events.findLast((e) => e.ev === 'reopened')?.body;
    if (how === 'returned' && reopened?.side_reply) return; // MentionNotices announces it.
    if (how === 'returned' && !reopened?.snooze_over)
      return notifier.message(row, row.last?.text ?? '', connection.now());
    const inbox = inboxName(store.state, row.inbox);
    const label = conversationLabel(row) + (inbox === undefined ? '' : ` (${inbox})`);
    let text: string;
    if (how === 'returned') text = t('snoozeEndedFor', { conv: label });
    else if (by) text = t('gaveYou', { name: firstName(by.name), conv: label });
    else text = t(how === 'automatic' ? 'newForYou' : 'wereGiven', { conv: label });
    notifier.given(row, text, connection.now());
    this.#toastWhileMine(row, text);
  }

  /**
   * Fetches the parked conversations that colleagues assign to this agent. They take no capacity, so `me` does not list
   * them. The server follows each from its `view` on. Those of the first complete answer are not announced.
   */
  followParked(subscriptions: Subscriptions): void {
    let complete = false;
    let loading = Promise.resolve();
    subscriptions.subscribe(
      'list',
      { owner: this.#deps.self, parked: true, limit: 200 },
      ({ value }) => {
        if (!value) return;
        const announce = complete;
        complete ||= !value.partial;
        loading = loading.then(() => this.#loadParked(value.rows, announce));
      },
      { fields: ['rows'], pollMs: 20_000, whileHidden: true },
    );
  }

  async #loadParked(rows: readonly ListRow[], announce: boolean): Promise<void> {
    const { self, store, connection, conversations } = this.#deps;
    const owns = (conv: string) => store.state.rows.get(conv)?.owner?.id === self;
    for (const { conv } of rows.filter(parked)) {
      const view = owns(conv) ? undefined : await connection.call('view', { conv }).catch(() => undefined);
      if (!view) continue;
      conversations.row(view.row);
      if (!announce || !owns(conv)) continue;
      this.#tracker.parked(conv);
      this.announceIfNew(conv);
    }
  }

  /** Announces that a colleague did not take over or join a conversation, whose customer may be waiting for them. */
  #announceFailedInvitation({ conv, at, body: { agent, why, reason } }: EventOf<'invitation_ended'>): void {
    const { self, store, connection } = this.#deps;
    const row = store.state.rows.get(conv);
    if (!row || !mine(row, self) || conv === store.state.current) return;
    if (why === 'withdrawn' || connection.now() - at > RECENT_MS) return;
    const key = why === 'declined' ? 'nameDeclined' : why === 'lapsed' ? 'nameLapsed' : 'nameLost';
    const text = t(key, { name: agent.name });
    this.#toastWhileMine(row, `${conversationLabel(row)}: ${text}${reason ? ` “${reason}”` : ''}`);
  }

  #toastWhileMine(row: Row, text: string): void {
    const { self, toast, go } = this.#deps;
    toast(text, { action: openAction(go, row), cause: isMine(row.conv, self) });
  }
}
