import type { Row } from '@parley/client';
import { shorten } from '../../kit/shorten';
import { nameOf } from '../conversation/rows';
import { oneLine } from '../format/text';
import { number, t } from '../i18n';
import type { OfferCard } from '../offers/offerCards';
import type { Me, QueueView } from '../session/me';
import type { Kind, Prefs } from '../session/prefs';
import type { Desktop } from './desktop';
import type { Leader } from './leader';
import type { Note } from './notifications';
import type { Bell } from './sound';

/** What the notifier needs from its page. */
export interface Surroundings {
  bell: Bell;
  desktop: Pick<Desktop, 'show' | 'hide'>;
  leader: Pick<Leader, 'leads'>;
  prefs: () => Prefs;
  /** Whether the page is visible and has the focus. */
  inFront: () => boolean;
  /** Whether the page is hidden. Messages are notified only then, offers also while another program is in front. */
  hidden: () => boolean;
  /** Names the queue of a conversation, and its inbox if there are several. */
  source: (row: Row) => string;
  open: (row: Row | undefined) => void;
  accept: (card: OfferCard) => void;
}

/** Decides about sounds and desktop notifications; one tab of an agent does this. */
export class Notifier {
  #at: Surroundings;
  #shown = new Set<string>();
  #waiting: Map<string, number> | null = null;
  #onBreak = false;
  /** When a conversation was last assigned by hand. */
  #gave = -Infinity;

  constructor(at: Surroundings) {
    this.#at = at;
  }

  me(me: Me): void {
    this.#onBreak = me.presence === 'break';
  }

  /** The current offers. Called on each change and once a second. */
  offers(cards: readonly OfferCard[], rows: ReadonlyMap<string, Row>, now: number): void {
    const { bell, leader, inFront } = this.#at;
    const open = cards.filter((c) => c.state === 'open' && c.until > now);
    bell.volume = this.#at.prefs().volume / 100;
    bell.ring(open.length > 0 && this.#heard('offer'));
    for (const tag of this.#shown) {
      if (open.some((c) => c.offer === tag)) continue;
      this.#shown.delete(tag);
      void this.#at.desktop.hide(tag);
    }
    if (!leader.leads || inFront() || !this.#at.prefs().desktop.offer) return;
    for (const card of open) {
      const row = rows.get(card.conv);
      if (this.#shown.has(card.offer) || !row) continue;
      this.#shown.add(card.offer);
      const seconds = Math.round((card.until - now) / 1000);
      void this.#at.desktop.show({
        tag: card.offer,
        title: t('offerFromSeconds', { queue: this.#at.source(row), seconds }),
        body: about(row),
        accept: () => this.#at.accept(card),
        open: () => this.#at.open(undefined),
        loud: this.#heard('offer') && bell.blocked,
      });
    }
  }

  /**
   * Somebody assigned a conversation to this agent: one sound and one notification, as for an offer that needs no
   * answer. Several at once cause one sound.
   */
  given(row: Row, title: string, now: number, open = () => this.#at.open(row)): void {
    const { bell, desktop, leader, inFront } = this.#at;
    bell.volume = this.#at.prefs().volume / 100;
    if (this.#heard('offer') && now - this.#gave > 3_000) bell.chime();
    this.#gave = now;
    if (leader.leads && !inFront() && this.#at.prefs().desktop.offer) {
      void desktop.show({
        tag: row.conv,
        title,
        body: about(row),
        open,
        loud: this.#heard('offer') && bell.blocked,
      });
    }
  }

  /** A customer wrote in one of the agent's conversations. */
  message(row: Row, text: string, now: number): void {
    const { bell, desktop, leader, hidden } = this.#at;
    if (this.#onBreak) return;
    if (this.#heard('message')) bell.tick(now);
    if (leader.leads && hidden() && this.#at.prefs().desktop.message) {
      void desktop.show({
        tag: row.conv,
        title: nameOf(row),
        body: shorten(oneLine(text), 160),
        open: () => this.#at.open(row),
      });
    }
  }

  /** The agent looks at the conversation, so the notification is no longer needed. */
  seen(conv: string): void {
    void this.#at.desktop.hide(conv);
  }

  queues(queues: readonly QueueView[]): void {
    const before = this.#waiting;
    this.#waiting = new Map(queues.map((q) => [q.id, q.waiting]));
    const more = before ? queues.find((q) => q.waiting > (before.get(q.id) ?? q.waiting)) : undefined;
    if (!more || this.#onBreak) return;
    if (this.#heard('queue')) this.#at.bell.low();
    if (this.#at.leader.leads && this.#at.hidden() && this.#at.prefs().desktop.queue) {
      void this.#at.desktop.show({
        tag: more.id,
        title: more.name,
        body: `${number(more.waiting)} ${t('waitingAfter')}`,
        open: () => this.#at.open(undefined),
      });
    }
  }

  /** Figures have gone beyond their thresholds. */
  thresholds(note: Omit<Note, 'tag'>): void {
    const { desktop, leader, inFront, prefs } = this.#at;
    if (leader.leads && !inFront() && prefs().thresholds) void desktop.show({ tag: 'threshold', ...note });
  }

  #heard(kind: Kind): boolean {
    const prefs = this.#at.prefs();
    return this.#at.leader.leads && prefs.sound[kind] && (prefs.inFront[kind] || !this.#at.inFront());
  }
}

/** The customer and their last message. Notes for the team are never shown in a notification. */
function about(row: Row): string {
  const { last } = row;
  const text = last?.note ? '' : oneLine(last?.text ?? '');
  return shorten(`${nameOf(row)}${text && ': '}${text}`, 160);
}
