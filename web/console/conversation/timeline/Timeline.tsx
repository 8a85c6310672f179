import type { Event, Item, Row } from '@parley/client';
import {
  type KeyboardEvent,
  Suspense,
  useCallback,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from 'react';
import { Virtualizer, type VirtualizerHandle } from 'virtua';
import { copyText } from '../../../kit/copy';
import { shortcutKey } from '../../../kit/keys';
import { count, t } from '../../i18n';
import { useCommand, useTip } from '../../keyboard/KeyListener';
import { MergedSource } from '../../merging/lazyMerging';
import { useLive, useLiveState } from '../../session/context';
import { errorText } from '../../session/errorText';
import type { Live } from '../../session/live';
import { Icon } from '../../ui/Icon';
import { lazyComponent } from '../../ui/lazyComponent';
import { Empty } from '../../ui/Placeholders';
import { RowBoundary } from '../../ui/RowBoundary';
import { announcement } from './announcement';
import { reuseUnchanged } from './reuseUnchanged';
import { timeline, type TimelineItem } from './timelineItems';
import { PeekBubble, StreamBubble, TimelineRow } from './TimelineRow';

const MaskSheet = lazyComponent(
  'lists',
  () => import('./MaskSheet'),
  (m) => m.MaskSheet,
);

const DeleteSheet = lazyComponent(
  'lists',
  () => import('./MessageActions'),
  (m) => m.DeleteSheet,
);

/** Distance from the end, in pixels, that still counts as being at the end. */
const NEAR = 48;
/** Older messages are loaded when the reader is this close to the first one, in pixels. */
const AHEAD = 300;
/** With fewer events than this, a conversation is loaded when it is opened. */
const FEW = 20;
/** A conversation opens at its first unread message if there are not more events after it. */
const MOST_UNREAD = 400;
/** Events of somebody who uses the page. */
const ACTS = ['keydown', 'pointerdown', 'wheel'];
const NONE: never[] = [];

/**
 * The messages of one conversation. It opens at the message with the seq found, at the first unread message, or else at
 * the end, and stays at the end while the reader is there. Older pages are added above without moving the text on
 * screen, and new messages are announced by a button while the reader is further up. With watch set, nothing is marked
 * as seen.
 */
export function Timeline({
  conv,
  row,
  found,
  watch = false,
}: {
  conv: string;
  row: Row | undefined;
  found?: number | undefined;
  watch?: boolean;
}) {
  const live = useLive();
  const thread = live.thread(conv);
  useLiveState((s) => s.lines.get(conv));
  const events = useOneEnd(thread.events);
  const outbox = useOwn(conv, 'outbox');
  const notes = useOwn(conv, 'notes');
  const peek = useLiveState((s) => s.peek.get(conv));
  const stream = useLiveState((s) => s.streams.get(conv));
  const unsent = [...(stream ? [STREAM] : []), ...(peek ? [PEEK] : [])];
  const away = useLiveState((s) => s.net.kind === 'waiting');
  const divider = useDivider(conv, watch);
  const deleting = useLiveState((s) => s.deleting);
  const masking = useLiveState((s) => s.masking);
  const self = live.session.agent;
  const drawn = useRef<TimelineItem[]>(NONE);
  const items = useMemo(
    () =>
      (drawn.current = reuseUnchanged(
        timeline(events, { self: self.id, leads: self.role !== 'agent', name: self.name, row, divider, outbox, notes }),
        drawn.current,
      )),
    [events, self.id, self.name, self.role, row, divider, outbox, notes],
  );

  const { problem, load, shift } = useHistory(conv, events[0]?.seq ?? 0, found);
  const scroll = useRef<HTMLDivElement>(null);
  const list = useRef<VirtualizerHandle>(null);
  const stick = useRef(true);
  const tip = useTip();
  const hand = useRef(0);
  const touched = () => void (hand.current = performance.now() + 400);
  const [below, setBelow] = useState(0);
  const last = events.at(-1)?.seq ?? 0;
  const newest = useMemo(() => newestOwn(items), [items]);

  const toEnd = useCallback(() => {
    const box = scroll.current;
    if (box) box.scrollTop = box.scrollHeight;
  }, []);
  // An event can arrive before the page with the messages, and the first unread one may be further up.
  const first = events[0]?.seq ?? 0;
  const reached = thread.reaches(found ?? divider + 1) || (found === undefined && events.length >= MOST_UNREAD);
  // The thread may have events that are drawn only in the next render; see useOneEnd.
  const ready =
    events === thread.events &&
    events.length > 0 &&
    reached &&
    (found !== undefined || thread.loaded || events.length >= FEW);
  const wantsEnd = useRef(false);
  const settled = useOpening(items, found, ready, scroll, list, stick, wantsEnd);
  useEffect(() => {
    if (!settled && !reached && found === undefined && first > 0) load();
  }, [settled, reached, found, first, load]);
  useEffect(() => {
    if (settled && found !== undefined && !watch) live.openedAt(conv, found);
  }, [settled, found, watch, conv, live]);
  useGrowAbove(scroll, shift, first, load);
  useStickToEnd(scroll, stick, toEnd, items.length + unsent.length);
  useBelow(events, self.id, stick, setBelow);
  useSeen(conv, last, stick, watch || !settled);
  const goEnd = () => {
    stick.current = wantsEnd.current = true;
    hand.current = 0; // the scroll events that follow are not the user's, even if they have just scrolled
    setBelow(0);
    toEnd();
  };
  useWritten(watch ? NONE : outbox, goEnd);
  useWritten(watch ? NONE : notes, goEnd);
  const start = () => void ((stick.current = false), scroll.current?.scrollTo({ top: 0 }));
  useCommand('newest', watch ? null : goEnd);
  useCommand('oldest', watch ? null : start);
  useEffect(() => {
    const box = scroll.current;
    box?.addEventListener('hand', touched);
    return () => box?.removeEventListener('hand', touched);
  });

  const moved = () => {
    const box = scroll.current;
    if (!box) return;
    const end = atEnd(box);
    // Only scrolling by the user leaves the end; rows that are measured later also cause scroll events.
    if (end || hand.current > performance.now()) stick.current = end;
    if (end) {
      setBelow(0);
      if (!watch && settled && document.hasFocus()) live.saw(conv, thread.last);
    }
    if (box.scrollTop < AHEAD && !thread.loading) load();
  };

  const again = (
    <button type="button" className="btn sm" onClick={() => load()}>
      {t('tryAgain')}
    </button>
  );
  const instead =
    items.length > 0 ? null : problem ? (
      <Empty icon="warn" title={t('messagesNotLoaded')}>
        {problem}
        <br />
        {again}
      </Empty>
    ) : (
      away && (
        <Empty icon="warn" title={t('notLoadedYet')}>
          {t('messagesComeLater')}
        </Empty>
      )
    );
  return (
    <div className="pane">
      {instead ||
        (problem && (
          <div className="bar warn" role="status" style={{ margin: 'var(--s-4)' }}>
            <Icon name="warn" />
            {t('messagesNotLoaded')}
            {again}
          </div>
        ))}
      <div
        className="log"
        role="log"
        aria-live="off"
        aria-label={t('messages')}
        tabIndex={0}
        ref={scroll}
        style={{ flexDirection: 'column', display: instead ? 'none' : undefined }}
        onWheel={touched}
        onTouchMove={touched}
        onKeyDown={(e) => (touched(), lineKeys(e, (key) => findLine(items, key), live))}
        onPointerMove={(e) => e.buttons > 0 && touched()}
        onPointerDown={touched}
      >
        <div className="grow" />
        <Virtualizer
          ref={list}
          data={unsent.length > 0 ? [...items, ...unsent] : items}
          shift={shift}
          scrollRef={scroll}
          startMargin={0}
          onScroll={moved}
          bufferSize={600}
        >
          {(item: TimelineItem | (typeof unsent)[number], i) =>
            item === PEEK ? (
              <PeekBubble key="peek" text={peek?.text ?? ''} />
            ) : item === STREAM && stream ? (
              <StreamBubble key="stream" {...stream} />
            ) : item.kind === 'merged' && row ? (
              <RowBoundary key={item.key}>
                <Suspense>
                  <MergedSource conv={item.conv} number={item.number} target={row} />
                </Suspense>
              </RowBoundary>
            ) : (
              <RowBoundary key={(item as TimelineItem).key}>
                <TimelineRow
                  item={item as TimelineItem}
                  conv={conv}
                  customer={row?.name ?? ''}
                  newest={!watch && i >= newest}
                  found={found !== undefined && isFound(item as TimelineItem, found)}
                  last={i === items.length - 1 && unsent.length === 0}
                />
              </RowBoundary>
            )
          }
        </Virtualizer>
      </div>
      {below > 0 && (
        <button type="button" className="btn jump" title={tip('newest', t('toNewest'))} onClick={goEnd}>
          <Icon name="up" className="sm" />
          {count('newMessages', below)}
        </button>
      )}
      {deleting?.conv === conv && (
        <Suspense>
          <DeleteSheet {...deleting} />
        </Suspense>
      )}
      {masking?.conv === conv && (
        <Suspense>
          <MaskSheet {...masking} />
        </Suspense>
      )}
      <Speak conv={conv} name={row?.name || t('customer')} />
    </div>
  );
}

/** What a bot is writing and what the customer is typing are shown after the last message. */
const STREAM = { kind: 'stream' } as const;
const PEEK = { kind: 'peek' } as const;

/** Index of the newest outgoing message. Delivery state is shown only from there on. */
function newestOwn(items: readonly TimelineItem[]): number {
  const at = items.findLastIndex((item) => item.kind === 'line' && item.side === 'out');
  return at < 0 ? 0 : at;
}

/** Finds a message, or the arguments or the result of a call. */
const findLine = (items: readonly TimelineItem[], key: string) =>
  items.flatMap((item) => (item.kind === 'tool' ? [item.arguments, item.result] : item)).find((i) => i?.key === key);

/**
 * Keys on a focused message: the up and down arrows move to its neighbours, C copies it, Delete deletes it, and Escape
 * returns to the text field.
 */
function lineKeys(e: KeyboardEvent<HTMLElement>, find: (key: string) => TimelineItem | undefined, live: Live): void {
  const at = e.target as HTMLElement;
  const key = at.dataset.line;
  if (key === undefined || e.ctrlKey || e.metaKey || e.altKey) return;
  const all = [...e.currentTarget.querySelectorAll<HTMLElement>('[data-line]')];
  if (e.key === 'ArrowUp' || e.key === 'ArrowDown') all[all.indexOf(at) + (e.key === 'ArrowUp' ? -1 : 1)]?.focus();
  else if (e.key === 'Escape') at.closest('.conv')?.querySelector<HTMLElement>('.comp textarea')?.focus();
  else if (shortcutKey(e).toLowerCase() === 'c') {
    const item = find(key);
    if (item?.kind !== 'line') return;
    void copyText(item.text).then(
      () => live.toast(t('messageCopied')),
      () => live.toast(t('notCopied'), { bad: true }),
    );
  } else if (e.key === 'Delete') at.querySelector<HTMLElement>('[data-delete]')?.click();
  else return;
  e.preventDefault();
  e.stopPropagation();
}

const atEnd = (box: HTMLElement) => box.scrollHeight - box.scrollTop - box.clientHeight < NEAR;

const isFound = (item: TimelineItem, seq: number) =>
  item.kind === 'tool' ? item.seqs.includes(seq) : item.kind === 'line' && item.seq === seq;

/**
 * Decides where a conversation opens: at the message with the seq found, or at the first unread message if that would
 * be above the window, or else at the end. Nothing is marked as seen before that. An agent who has written meanwhile
 * (wantsEnd) stays at the end.
 */
function useOpening(
  items: readonly TimelineItem[],
  found: number | undefined,
  ready: boolean,
  scroll: React.RefObject<HTMLDivElement | null>,
  list: React.RefObject<VirtualizerHandle | null>,
  stick: React.RefObject<boolean>,
  wantsEnd: React.RefObject<boolean>,
): boolean {
  const [settled, set] = useState(false);
  const divider = items.findIndex((i) => (found === undefined ? i.kind === 'new' : isFound(i, found)));
  const place = useRef(() => {});
  place.current = () => {
    const box = scroll.current;
    const mark = box?.querySelector(found === undefined ? '.day.new' : '.it.found');
    if (
      !box ||
      !(stick.current || (found === undefined && atEnd(box))) || // a scroll event may come here before it sets stick
      wantsEnd.current ||
      (mark && mark.getBoundingClientRect().top >= box.getBoundingClientRect().top)
    )
      return;
    stick.current = false;
    list.current?.scrollToIndex(divider, { align: found === undefined ? 'start' : 'center' });
  };
  useEffect(() => {
    if (settled || !ready) return;
    if (divider < 0) return set(true);
    // After two frames the rows near the end have been measured.
    let frame = requestAnimationFrame(() => {
      frame = requestAnimationFrame(() => {
        place.current();
        set(true);
      });
    });
    return () => cancelAnimationFrame(frame);
  }, [settled, ready, divider]);
  // A strip may appear above the messages before the reader does anything. It must not cover the first unread one.
  // Only a new message ends this, because a strip can come together with a row of activity.
  const [unread, last] = [divider >= 0, items.findLast((item) => item.kind === 'line')?.key];
  const over = useRef(false);
  const keepUnreadVisible = useEffectEvent(() => {
    const box = scroll.current;
    if (!settled || !unread || over.current || !box) return;
    const keep = () => place.current();
    const watch = new ResizeObserver(keep);
    watch.observe(box);
    box.addEventListener('scroll', keep); // the timeline follows its end when rows are measured
    const end = () => {
      over.current = true;
      watch.disconnect();
      box.removeEventListener('scroll', keep);
      for (const act of ACTS) window.removeEventListener(act, end, true);
    };
    for (const act of ACTS) window.addEventListener(act, end, true);
    return end;
  });
  useEffect(() => keepUnreadVisible(), [settled, scroll, last]);
  return settled;
}

function useOwn(conv: string, list: 'outbox' | 'notes') {
  const all = useLiveState((s) => s[list]);
  return useMemo(() => {
    const own = all.filter((i) => i.conv === conv);
    return own.length === 0 ? NONE : own;
  }, [all, conv]);
}

/**
 * Returns the position of the "new since you looked" divider: the last event seen when the reader opened the
 * conversation or left the window.
 */
function useDivider(conv: string, watch: boolean): number {
  const live = useLive();
  const [divider, set] = useState(() => (watch ? Infinity : live.conversations.seen(conv) || Infinity));
  useEffect(() => {
    if (watch) return;
    const left = () => set(live.thread(conv).last);
    window.addEventListener('blur', left);
    return () => window.removeEventListener('blur', left);
  }, [conv, live, watch]);
  return divider;
}

/**
 * If events were added at both ends since the last render, returns them in two steps: the newer ones first, the older
 * ones in the next render. The virtual list attributes all growth in one render to one end, and would otherwise move
 * the text being read.
 */
function useOneEnd(events: readonly Event[]): readonly Event[] {
  const drawn = useRef(events);
  const [, again] = useReducer((n: number) => n + 1, 0);
  const [first, last] = [drawn.current[0]?.seq ?? 0, drawn.current.at(-1)?.seq ?? 0];
  const both = first > 0 && events.length > 0 && events[0]!.seq < first && events.at(-1)!.seq > last;
  const now = both ? events.filter((e) => e.seq >= first) : events;
  useLayoutEffect(() => {
    drawn.current = now;
    if (now !== events) again();
  }, [now, events]);
  return now;
}

/**
 * Loads the first page, the messages back to the one found, and older ones on request. shift is true for the render
 * that adds rows above.
 */
function useHistory(conv: string, first: number, found: number | undefined) {
  const live = useLive();
  const [problem, setProblem] = useState('');
  const online = useLiveState((s) => s.net.kind === 'online');
  const before = useRef(first);
  // The first event is older than in the last render, so this render adds rows above the existing ones.
  const shift = before.current !== 0 && first < before.current;
  useLayoutEffect(() => {
    before.current = first;
  }, [first]);
  const load = useCallback(() => {
    if (!live.thread(conv).more) return;
    setProblem('');
    // A page that is on its way is not requested again, but its failure is shown.
    live.conversations.older(conv).catch((error: unknown) => setProblem(errorText(error)));
  }, [conv, live]);
  useEffect(() => {
    if (online && live.thread(conv).events.length < FEW) load();
  }, [online, load, conv, live]);
  // The messages are removed and loaded again when the conversation begins to be followed, so this also depends on the
  // first one.
  useEffect(() => {
    if (online && found !== undefined && !live.thread(conv).reaches(found))
      live.conversations.reach(conv, found).catch((error: unknown) => setProblem(errorText(error)));
  }, [online, found, first, conv, live]);
  return { problem, load, shift };
}

/**
 * Follows up after a page of older messages was added above. The list corrects the scroll position by the height of
 * the page, and again when the new rows have been measured. It has to be notified of the first correction before the
 * second, or a reader at the very top loses their place. A page with few visible rows leaves the reader near the top,
 * where no scroll event would load the next page, so it is loaded here.
 */
function useGrowAbove(scroll: React.RefObject<HTMLDivElement | null>, shift: boolean, first: number, load: () => void) {
  useLayoutEffect(() => {
    if (shift) queueMicrotask(() => scroll.current?.dispatchEvent(new Event('scroll')));
  });
  useEffect(() => {
    if (first === 0) return;
    const frame = requestAnimationFrame(() => void (scroll.current && scroll.current.scrollTop < AHEAD && load()));
    return () => cancelAnimationFrame(frame);
  }, [scroll, first, load]);
}

/** Keeps the end in view while the reader is there, when messages arrive, the text field grows or images are loaded. */
function useStickToEnd(
  scroll: React.RefObject<HTMLDivElement | null>,
  stick: React.RefObject<boolean>,
  toEnd: () => void,
  drawn: number,
) {
  useLayoutEffect(() => {
    if (stick.current) toEnd();
  }, [drawn, stick, toEnd]);
  useEffect(() => {
    const box = scroll.current;
    if (!box) return;
    const watch = new ResizeObserver(() => stick.current && toEnd());
    watch.observe(box);
    for (const child of box.children) watch.observe(child);
    return () => watch.disconnect();
  }, [scroll, stick, toEnd]);
}

/** Scrolls to the end when the agent sends a message, wherever they were reading. */
function useWritten(items: readonly Item[], goEnd: () => void) {
  const newest = items.at(-1);
  const known = useRef(newest?.key);
  useLayoutEffect(() => {
    if (newest && newest.key !== known.current && newest.state !== 'failed') goEnd();
    known.current = newest?.key;
  });
}

/** Counts the messages from others that arrived while the reader was further up. */
function useBelow(
  events: readonly Event[],
  self: string,
  stick: React.RefObject<boolean>,
  set: (n: (old: number) => number) => void,
) {
  const known = useRef(events.at(-1)?.seq ?? 0);
  useEffect(() => {
    const last = events.at(-1)?.seq ?? 0;
    if (known.current > 0 && !stick.current) {
      const n = events.filter(
        (e) => e.seq > known.current && e.ev === 'message' && e.body.from.id !== self && !e.body.tool,
      ).length;
      if (n > 0) set((old) => old + n);
    }
    known.current = last;
  }, [events, self, stick, set]);
}

/**
 * Marks events as seen while the end of the timeline is visible and the window has the focus. not disables this: for
 * readers who only watch, and until the opening position is decided.
 */
function useSeen(conv: string, last: number, stick: React.RefObject<boolean>, not: boolean) {
  const live = useLive();
  useEffect(() => {
    if (not || last === 0) return;
    const look = () =>
      stick.current && document.visibilityState === 'visible' && document.hasFocus() && live.saw(conv, last);
    look();
    window.addEventListener('focus', look);
    return () => window.removeEventListener('focus', look);
  }, [conv, last, live, stick, not]);
}

/** Announces new messages from the customer, and nothing else, to screen readers. */
function Speak({ conv, name }: { conv: string; name: string }) {
  const live = useLive();
  useLiveState((s) => s.lines.get(conv));
  const { events } = live.thread(conv);
  const from = useRef(events.at(-1)?.seq ?? 0);
  if (from.current === 0) from.current = events.at(-1)?.seq ?? 0;
  const said = announcement(events, from.current, name);
  return (
    <div className="vh" role="status">
      {/* Each message is a new element, because screen readers are silent if the same text is set again. */}
      {said && <span key={said.seq}>{said.text}</span>}
    </div>
  );
}
