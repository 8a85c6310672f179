import type { Event, Item, Row } from '@parley/client';
import { memo, type MouseEvent, type PointerEvent, Suspense, useRef, useState } from 'react';
import { deliveries, PENDING } from '../channels/delivery';
import { reopenRow, resolveRow } from '../conversation/actions';
import { typeAhead } from '../conversation/composer/typeAhead';
import { InboxTag } from '../conversation/InboxTag';
import { Chips } from '../conversation/properties/lazyProperties';
import { byCustomer, nameOf, online, onlineGlyph, writer } from '../conversation/rows';
import { RatingMark, StatusMark } from '../conversation/StatusMark';
import { mailedReplies, missesEmail } from '../conversation/timeline/mailedReplies';
import { clock, moment } from '../format/clock';
import { oneLine } from '../format/text';
import { lasted } from '../format/units';
import { t } from '../i18n';
import { ROOT } from '../root';
import { useLive, useLiveState, useNow } from '../session/context';
import { nextDue, replyDue } from '../session/me';
import { SideMark } from '../side/lazySide';
import { threadWithNews } from '../side/threads';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { touch } from '../ui/mediaQuery';
import { rich } from '../ui/rich';
import { When } from '../ui/When';
import type { Filter } from './FilterButton';
import { heldByOther, mine, needsAgent, resolved, since } from './groups';
import { writeOn } from './listHooks';

interface Props {
  row: Row;
  current: boolean;
  group: string;
  filter: Filter;
  /** Undefined while no rows are selected. */
  picked: boolean | undefined;
  pick: (conv: string, range: boolean) => void;
  /** Set while the order is held (held.ts): '' if the row would move, or the reason why it would leave the list. */
  mark: string | undefined;
}

/**
 * One conversation in two lines, and its inbox in a third. Lists can have a thousand rows, so each has one set of listeners, renders no hidden
 * buttons and uses an ordinary link.
 */
export const ListRow = memo(function ListRow({ row, current, group, filter, picked, pick, mark }: Props) {
  const live = useLive();
  const now = useRowNow(row.conv);
  const [near, setNear] = useState(false);
  const unread = now.unread ?? 0;
  const name = nameOf(row);
  const own = mine(row, live.session.agent.id);
  const swipe = useSwipe(own ? () => void resolveRow(live, row) : undefined);
  const rest = useRest(() => (swipe.stop(), pick(row.conv, false)));
  const to = filter.conv(row.number);
  const open = (address: string) => {
    if (own && !current && !touch()) typeAhead(live, row.conv)?.opens();
    live.go(address);
  };
  return (
    <div
      className={`cvx ${mark === '' ? 'moves' : mark ? 'leaves' : ''} ${swipe.dx > 0 ? 'swiped' : ''}`}
      {...swipe.hands}
      onPointerEnter={(e) => e.pointerType !== 'touch' && setNear(true)}
      onPointerLeave={() => setNear(false)}
    >
      {swipe.dx > 0 && (
        <span className={`under ${swipe.far ? 'far' : ''}`} aria-hidden="true">
          <Icon name="check" />
          {t('resolve')}
        </span>
      )}
      <a
        className={`cv ${unread > 0 ? 'un' : ''}`}
        href={ROOT + to.slice(1)}
        {...rest.hands}
        onClick={(e) => (rest.over() ? e.preventDefault() : (follow(e, to, open), current && writeOn()))}
        aria-current={current ? 'true' : undefined}
        data-conv={row.conv}
        style={swipe.dx > 0 ? { transform: `translateX(${swipe.dx}px)` } : undefined}
      >
        {picked === undefined ? (
          <Avatar id={row.contact} name={row.name} glyph={row.status === 'closed' ? undefined : onlineGlyph(row)} />
        ) : (
          <span className="ckslot" />
        )}
        <span className="nm cut" dir="auto" title={name}>
          {row.priority && (
            <Suspense>
              <Chips priority={row.priority} />
            </Suspense>
          )}
          {row.kind === 'ticket' && (
            <>
              <Icon name="note" className="sm" />
              <span className="vh">{t('ticket')} </span>
            </>
          )}
          {row.messaging && (
            <span title={row.messaging.channel.name}>
              <Icon name="chat" className="sm" />
              <span className="vh">{row.messaging.channel.name}</span>{' '}
            </span>
          )}
          {row.sides && (
            <Suspense>
              <SideMark row={row} />
            </Suspense>
          )}
          {name}
          {row.labels && (
            <Suspense>
              <Chips ids={row.labels} />
            </Suspense>
          )}
        </span>
        {mark ? <span className="tm" /> : <Clock row={row} group={group} />}
        <Snippet
          row={row}
          peek={now.peek}
          typing={now.typing}
          draft={own && !current ? live.drafts.get(row.conv, 'reply') : ''}
        />
        {now.failed ? (
          <span className="rt why t-bad">{t('notSent')}</span>
        ) : mark ? (
          <span className="rt why">{mark}</span>
        ) : (
          <Sign row={row} unread={unread} peek={now.peek !== undefined} group={group} />
        )}
        <InboxTag id={row.inbox} />
      </a>
      {picked !== undefined && (
        <input
          type="checkbox"
          className="ck"
          aria-label={t('selectConv', { name, number: row.number })}
          checked={picked}
          onChange={(e) => pick(row.conv, (e.nativeEvent as globalThis.MouseEvent).shiftKey)}
        />
      )}
      {near && picked === undefined && (
        <input
          type="checkbox"
          className="ck soft"
          tabIndex={-1}
          aria-label={t('selectConv', { name, number: row.number })}
          title={t('selectKey')}
          checked={false}
          onChange={() => pick(row.conv, false)}
        />
      )}
      {near && !mark && picked === undefined && <Quick row={row} own={own} />}
    </div>
  );
});

/** The button that resolves or reopens the conversation, shown while the pointer is over the row. */
function Quick({ row, own }: { row: Row; own: boolean }) {
  const live = useLive();
  // The button covers the waiting time, so it is not shown while the customer waits for an answer: a click there must not
  // resolve the conversation.
  if (own && (row.unanswered_since !== undefined || live.drafts.get(row.conv, 'reply') !== '')) return null;
  if (own)
    return (
      <button
        type="button"
        className="ib sm quick"
        tabIndex={-1}
        aria-label={t('resolveNumber', { number: row.number })}
        title={t('resolve')}
        onClick={() => void resolveRow(live, row)}
      >
        <Icon name="check" />
      </button>
    );
  if (!resolved(row) || heldByOther(row, live.session.agent)) return null;
  return (
    <button
      type="button"
      className="ib sm quick"
      tabIndex={-1}
      aria-label={t('reopenNumber', { number: row.number })}
      title={t('reopen')}
      onClick={() => void reopenRow(live, row)}
    >
      <Icon name="refresh" />
    </button>
  );
}

/** State of a conversation that is stored outside its row. lines changes whenever the messages have changed. */
interface RowNow {
  unread: number | undefined;
  peek: string | undefined;
  typing: boolean;
  lines: number | undefined;
  /** A message from this agent was refused and needs their attention. */
  failed: boolean;
}

function useRowNow(conv: string): RowNow {
  const last = useRef<RowNow>(undefined);
  return useLiveState((s) => {
    const next = {
      unread: s.unread.get(conv),
      peek: s.peek.get(conv)?.text,
      typing: s.typing.has(conv),
      lines: s.lines.get(conv),
      failed: refused(s.outbox, conv) || refused(s.notes, conv),
    };
    const old = last.current;
    if (
      old &&
      old.unread === next.unread &&
      old.peek === next.peek &&
      old.typing === next.typing &&
      old.lines === next.lines &&
      old.failed === next.failed
    )
      return old;
    return (last.current = next);
  });
}

const refused = (items: readonly Item[], conv: string) => items.some((i) => i.conv === conv && i.state === 'failed');

/** An ordinary click navigates within the page; all other clicks are left to the browser. */
function follow(e: MouseEvent, to: string, go: (to: string) => void): void {
  if (e.button !== 0 || e.metaKey || e.ctrlKey || e.shiftKey || e.altKey) return;
  e.preventDefault();
  if (ROOT + to.slice(1) !== location.pathname + location.search) go(to);
}

const REST_MS = 500;

/**
 * Selects the row on a long press, as X does. over reports whether the press that is ending was a long press, which
 * must not open the row; it reports each long press once.
 */
function useRest(run: () => void) {
  const rested = useRef(false);
  const from = useRef({ x: 0, y: 0, timer: 0 });
  const stop = () => clearTimeout(from.current.timer);
  const done = () => {
    stop();
    if (!rested.current) run();
    rested.current = true;
  };
  const hands = {
    onPointerDown: (e: PointerEvent) => {
      stop();
      rested.current = false;
      if (e.pointerType === 'touch')
        from.current = { x: e.clientX, y: e.clientY, timer: window.setTimeout(done, REST_MS) };
    },
    onPointerMove: (e: PointerEvent) =>
      Math.hypot(e.clientX - from.current.x, e.clientY - from.current.y) > 10 && stop(),
    onPointerUp: stop,
    onPointerCancel: stop,
    // Android reports a long press this way; by default it would open the context menu of the link.
    onContextMenu: (e: MouseEvent) =>
      (e.nativeEvent as globalThis.PointerEvent).pointerType === 'touch' && (e.preventDefault(), done()),
  };
  const over = () => {
    const was = rested.current;
    rested.current = false;
    return was;
  };
  return { over, hands };
}

/** Swiping the row far enough to the right runs the action. */
function useSwipe(run: (() => void) | undefined) {
  const [dx, setDx] = useState(0);
  const from = useRef<{ x: number; y: number; id: number } | null>(null);
  const FAR = 96;
  const stop = () => {
    from.current = null;
    setDx(0);
  };
  const end = () => {
    if (from.current && dx >= FAR) run?.();
    stop();
  };
  const hands = run && {
    onPointerDown: (e: PointerEvent) => {
      if (e.pointerType === 'touch') from.current = { x: e.clientX, y: e.clientY, id: e.pointerId };
    },
    onPointerMove: (e: PointerEvent) => {
      if (!from.current || e.pointerId !== from.current.id) return;
      const x = e.clientX - from.current.x;
      if (dx === 0 && (x < 12 || Math.abs(e.clientY - from.current.y) > x)) return;
      setDx(Math.max(1, Math.min(160, x)));
    },
    onPointerUp: end,
    onPointerCancel: stop,
  };
  return { dx, far: dx >= FAR, hands, stop };
}

function Clock({ row, group }: { row: Row; group: string }) {
  // A conversation that was answered while the order is held shows a time instead of a wait.
  if (group === 'reply' && row.unanswered_since !== undefined && row.kind !== 'ticket') return <Wait row={row} />;
  const due = row.kind === 'ticket' && group !== 'done' ? nextDue(row) : Infinity;
  if (due < Infinity) return <Deadline due={due} warn={replyDue(row).warn} />;
  const when = <When at={group === 'done' ? (row.ended_at ?? since(row)) : since(row)} />;
  // Among the waits of chats, a bare time of day would be read as a wait.
  const amongWaits = group === 'reply' && needsAgent(row);
  return <span className="tm">{amongWaits ? <span>{rich(t('sinceTime'), { time: when })}</span> : when}</span>;
}

/** From this time on, the distance to a deadline is given in days. */
const IN_DAYS_MS = 48 * 3_600_000;

/** The time until the next target of a ticket is due, or how late the ticket is. */
function Deadline({ due, warn }: { due: number; warn: number }) {
  const now = useNow(1_000);
  const tone = now >= due ? 'bad' : now >= warn ? 'warn' : '';
  const apart = Math.abs(due - now);
  const time = apart < IN_DAYS_MS ? clock(apart) : lasted(apart);
  return (
    <span className={`tm ${tone && `t-${tone}`}`} title={moment(due)}>
      {tone && <Icon name={tone === 'bad' ? 'oct' : 'clock'} />}
      {now < due ? t('dueIn', { time }) : t('lateBy', { time })}
    </span>
  );
}

function Wait({ row }: { row: Row }) {
  const now = useNow(1_000);
  const waited = now - since(row);
  const { warn, due } = replyDue(row);
  const tone = now >= due ? 'bad' : now >= warn ? 'warn' : '';
  const waiting = (
    <>
      <span className="vh">{t('waitingTime')} </span>
      {clock(waited)}
    </>
  );
  if (tone === '') return <span className="tm">{waiting}</span>;
  // The customer may have waited in the queue before, so the time that is over says nothing about the answer.
  return (
    <span className={`tm t-${tone}`} title={`${t('waitingTime')} ${clock(waited)}`}>
      <Icon name={tone === 'bad' ? 'oct' : 'clock'} />
      {now < due ? t('dueIn', { time: clock(due - now) }) : t('lateBy', { time: clock(now - due) })}
    </span>
  );
}

function Snippet({ row, peek, typing, draft }: { row: Row; peek: string | undefined; typing: boolean; draft: string }) {
  const live = useLive();
  if (peek)
    return (
      <span className="sn cut typing" dir="auto">
        <bdi>{t('typingText')}</bdi> “{oneLine(peek)}”
      </span>
    );
  if (typing) return <span className="sn cut typing">{t('typing')}</span>;
  const subject = row.subject && (
    <>
      <span className="sj">{row.subject}</span>
      {' · '}
    </>
  );
  if (draft.trim() !== '')
    return (
      <span key="draft" className="sn cut" dir="auto">
        <bdi className="t-warn">{t('draft')}</bdi> {subject}
        {oneLine(draft)}
      </span>
    );
  const news = threadWithNews(row);
  if (news && row.unanswered_since === undefined)
    return (
      <span key="side" className="sn cut">
        {t(news.state === 'failed' ? 'sideFailed' : 'sideAnswered')}
      </span>
    );
  const last = row.last;
  if (!last)
    return (
      <span className="sn cut" dir="auto">
        {row.subject ?? t('noMessage')}
      </span>
    );
  const by = writer(last, live.session.agent.id);
  // The direction follows the text, or a line in Arabic would lose its beginning; a bdi does not affect it. The key
  // creates a new element for another author, because the old text would otherwise shift behind the name.
  return (
    <span key={by} className="sn cut" dir="auto">
      {subject}
      {by && (
        <>
          <bdi>{by.trimEnd()}</bdi>{' '}
        </>
      )}
      {last.file && (
        <>
          <Icon name="clip" className="sm" />{' '}
        </>
      )}
      {last.deleted ? t('messageDeleted') : oneLine(last.text) || t('file')}
    </span>
  );
}

function Sign({ row, unread, peek, group }: { row: Row; unread: number; peek: boolean; group: string }) {
  const live = useLive();
  if (unread > 0)
    return (
      <span className="rt">
        <span className="unread" aria-label={t('newCount', { n: unread })}>
          {unread > 99 ? '99+' : unread}
        </span>
      </span>
    );
  if (peek)
    return (
      <span className="rt">
        <Icon name="eye" />
        <span className="vh">{t('typedSeen')}</span>
      </span>
    );
  if (group === 'reply' && row.snooze_ended_at !== undefined)
    return <span className="rt meta">{t('snoozeEnded')}</span>;
  if (group === 'parked')
    return (
      <span className="rt meta">
        <StatusMark row={row} bare />
        {row.snoozed_until !== undefined && ` ${moment(row.snoozed_until)}`}
      </span>
    );
  if (group === 'done') {
    return <span className="rt">{row.score && <RatingMark score={row.score} />}</span>;
  }
  const { events } = live.thread(row.conv);
  const away = online(row) === false ? awaySince(events) : 0;
  if (group === 'customer' && away > 0)
    return (
      <span className="rt">
        <Away at={away} />
      </span>
    );
  if (!row.last || row.last.note || byCustomer(row.last) || threadWithNews(row)) return null;
  const own = lastOwn(events);
  const status = row.messaging && (deliveries(events).get(own) ?? PENDING).status;
  if (status === 'failed') return <span className="rt why t-bad">{t('notSent')}</span>;
  if (status === 'pending' || status === 'unknown') return null;
  const seen = status === 'read' || (own > 0 && (row.seen ?? 0) >= own);
  const delivered = seen || status === 'delivered' || (own > 0 && (row.delivered ?? 0) >= own);
  if (!row.messaging && mailedReplies(events).get(own) !== 'mailed') {
    const failed = row.mail_failed_at !== undefined && (!seen || missesEmail(events));
    if (failed) return <span className="rt why t-bad">{t('notSent')}</span>;
    if (!delivered && !row.customer_online) return null;
  }
  return (
    <span className="rt">
      <Icon name={delivered ? 'checks' : 'check'} className={seen ? 's-open' : ''} />
      <span className="vh">{t(seen ? 'seen' : delivered ? 'delivered' : 'sent')}</span>
    </span>
  );
}

function Away({ at }: { at: number }) {
  const now = useNow(60_000);
  const minutes = Math.floor((now - at) / 60_000);
  return (
    <span className="meta">
      {minutes < 1
        ? t('away')
        : minutes < 60
          ? t('awayMinutes', { minutes })
          : t('awayHours', { hours: Math.floor(minutes / 60) })}
    </span>
  );
}

/** Returns the time at which the customer's last window was closed; 0 if it is open or not known. */
function awaySince(events: readonly Event[]): number {
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, at } = events[i]!;
    if (ev === 'customer_left' || ev === 'customer_disconnected') return at;
    if (ev === 'customer_connected') return 0;
  }
  return 0;
}

/** Returns the seq of the last public message from an agent or a program; 0 if none is loaded. */
function lastOwn(events: readonly Event[]): number {
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, seq, body } = events[i]!;
    if (ev === 'message' && body.from.kind !== 'customer' && !body.note) return seq;
  }
  return 0;
}
