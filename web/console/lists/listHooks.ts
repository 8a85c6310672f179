import type { Row } from '@parley/client';
import { type RefObject, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useNavigate } from 'react-router';
import type { VirtualizerHandle } from 'virtua';
import { useCommand } from '../keyboard/KeyListener';
import { useLive, useLiveState } from '../session/context';
import type { Me } from '../session/me';
import { filtered } from './buckets';
import { unloaded } from './doneToday';
import type { Filter } from './FilterButton';
import { type Group, mine } from './groups';
import { held, reason, withCurrent } from './held';
import { useStableRows } from './useStableRows';

/** Focuses the text field; used when the conversation that is already open is clicked. */
export const writeOn = () => document.querySelector<HTMLElement>('.comp textarea')?.focus();

/**
 * Keeps the order and the rows of the list while somebody is about to select one. Rows are still updated in place.
 * Rows that would move do so when the pointer and the focus have been idle for a while, or on apply.
 */
export function useHeld(
  all: Group[],
  rows: ReadonlyMap<string, Row>,
  me: Me | null,
  self: string,
  current: string | undefined,
  bucket: Filter['bucket'],
  queue: string | undefined,
) {
  const last = useRef<Group[]>([]);
  const { groups: fresh, kept } = useMemo(
    () => withCurrent(filtered(all, bucket, queue), last.current, current, rows),
    [all, bucket, queue, current, rows],
  );
  // Nothing is held after the filter has changed or the list has loaded rows.
  const full = useFull(me, rows);
  const notLoaded = useLiveState((s) => unloaded(s).length);
  const of = `${bucket} ${queue} ${full} ${notLoaded}`;
  const [frozen, setFrozen] = useState<{ of: string; groups: Group[] } | null>(null);
  const latest = useRef({ of, groups: fresh });
  latest.current = { of, groups: fresh };
  const freeze = useCallback((on: boolean) => setFrozen((f) => (on ? (f ?? latest.current) : null)), []);
  const result = useMemo(() => {
    const now = held(full && frozen?.of === of ? frozen.groups : null, fresh, rows, self);
    const row = kept ? rows.get(current!) : undefined;
    return row && !mine(row, self) ? { ...now, marks: new Map(now.marks).set(row.conv, reason(row, self)) } : now;
  }, [frozen, full, of, fresh, rows, self, kept, current]);
  last.current = result.shown;
  // If no change is being held back, the current state becomes the one that later changes are compared with.
  useEffect(() => {
    if (result.changes === 0) setFrozen((f) => (f ? latest.current : null));
  }, [result.changes, fresh, of]);
  const hold = useStableRows(
    freeze,
    useMemo(() => result.shown.flatMap((g) => g.rows.map((r) => r.conv)).join(), [result.shown]),
  );
  return { ...result, apply: () => setFrozen(latest.current), hold };
}

/**
 * Reports whether all conversations that a new page requested are loaded, or three seconds have passed. Until then,
 * new rows are not held back by the pointer and not counted as changes.
 */
export function useFull(me: Me | null, rows: ReadonlyMap<string, Row>): boolean {
  const [late, setLate] = useState(false);
  const notFound = useLiveState((s) => s.notFound);
  const told = me !== null;
  useEffect(() => {
    if (!told) return;
    const timer = setTimeout(() => setLate(true), 3_000);
    return () => clearTimeout(timer);
  }, [told]);
  const answered = ({ conv }: { conv: string }) => rows.has(conv) || notFound.has(conv);
  return late || (told && [...(me.work ?? []), ...(me.done ?? [])].every(answered));
}

/**
 * Selects rows by keyboard. X selects the row that has the focus, or the one that the last step led to; Shift+X
 * selects all rows between. Escape clears the selection. going is the one from useStep, so that keys pressed faster
 * than the page renders apply to the right row.
 */
export function usePicked(
  shown: Group[],
  rows: ReadonlyMap<string, Row>,
  going: RefObject<string | undefined>,
  pane: RefObject<HTMLElement | null>,
) {
  const [picked, set] = useState<ReadonlySet<string>>(NONE);
  const last = useRef('');
  // Computed when a key is pressed and not in each render, because the list may be long.
  const inOrder = () => shown.flatMap((g) => g.rows.map((r) => r.conv));
  const still = (of: ReadonlySet<string>) =>
    new Set(of.size === 0 ? [] : inOrder().filter((c) => of.has(c) && rows.has(c)));
  const here = still(picked);
  const mark = (range: boolean) => () => {
    const at = rowOfFocus(pane.current) ?? going.current;
    const order = inOrder();
    if (at === undefined || !order.includes(at)) return false;
    const from = range ? last.current || order[0]! : '';
    set((now) => toggle(still(now), order, at, from));
    last.current = at;
    return undefined;
  };
  useCommand('mark', shown.length > 0 ? mark(false) : null);
  useCommand('markTo', shown.length > 0 ? mark(true) : null);
  useCommand('back', here.size > 0 ? () => set(NONE) : null);
  return [here, (next: ReadonlySet<string>) => set(next)] as const;
}

const NONE: ReadonlySet<string> = new Set();

/** Returns the conversation of the row that has the focus. */
function rowOfFocus(pane: HTMLElement | null): string | undefined {
  const at = document.activeElement;
  if (!at || !pane?.contains(at)) return undefined;
  return at.closest('.cvx')?.querySelector<HTMLElement>('[data-conv]')?.dataset.conv;
}

/**
 * Moves through the list by keyboard: J and K go to the next and previous row, and U to the next one with new
 * messages. If a row has the focus, the focus moves too. Returns the handle of the list and the conversation that the
 * last step led to.
 */
export function useStep(shown: Group[], current: string | undefined, filter: Filter) {
  const live = useLive();
  const navigate = useNavigate();
  const handle = useRef<VirtualizerHandle>(null);
  const inOrder = () => shown.flatMap((g) => g.rows);
  // The conversation that the last step led to; the next key may be pressed before the address has changed.
  const going = useRef(current);
  useEffect(() => {
    going.current = current;
  }, [current]);
  const open = (row: Row) => {
    going.current = row.conv;
    void navigate(filter.conv(row.number), { state: { stay: true } });
    const at = document.querySelector<HTMLElement>(`[data-conv="${row.conv}"]`);
    if (at) {
      at.scrollIntoView({ block: 'nearest' });
      if (document.activeElement?.closest('.cvx')) at.focus();
    } else handle.current?.scrollToIndex(inOrder().indexOf(row), { align: 'center' });
  };
  const step = (by: number) => () => {
    const all = inOrder();
    const at = all.findIndex((r) => r.conv === going.current);
    open(all[at < 0 ? (by > 0 ? 0 : all.length - 1) : Math.max(0, Math.min(all.length - 1, at + by))]!);
  };
  const unread = () => {
    const all = inOrder();
    const at = all.findIndex((r) => r.conv === going.current);
    const next = [...all.slice(at + 1), ...all.slice(0, Math.max(0, at))].find((r) =>
      live.store.state.unread.has(r.conv),
    );
    return next ? open(next) : false;
  };
  useCommand('next', shown.length > 0 ? step(1) : null);
  useCommand('previous', shown.length > 0 ? step(-1) : null);
  useCommand('unread', shown.length > 0 ? unread : null);
  return { handle, going };
}

/** Selects a conversation or clears its selection. If from is set, selects all conversations between the two. */
export function toggle(picked: ReadonlySet<string>, order: string[], conv: string, from: string): Set<string> {
  const next = new Set(picked);
  const [a, b] = [order.indexOf(from), order.indexOf(conv)];
  if (from === '' || a < 0 || b < 0) {
    if (!next.delete(conv)) next.add(conv);
  } else for (const c of order.slice(Math.min(a, b), Math.max(a, b) + 1)) next.add(c);
  return next;
}
