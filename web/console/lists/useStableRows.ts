import {
  type FocusEvent,
  type MouseEvent,
  type PointerEvent,
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
} from 'react';

/** Rows are held in place until the pointer and the focus have been idle for this long. */
export const REST_MS = 2_000;
/** A click within this time after the rows have moved was meant for the row that was there before. */
const LATE_MS = 300;

/**
 * Keeps the rows of a list in place while somebody is about to select one. It calls `hold(true)` whenever the pointer
 * or the focus moves, and `hold(false)` once they are idle. A pointer that does not move holds nothing; if the rows
 * move under it just before a click, the click goes to the element that was there before. Each row has its
 * conversation in `data-conv`. order changes whenever the rows do.
 */
export function useStableRows(hold: (on: boolean) => void, order: string) {
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const moved = useRef(0);
  const aimed = useRef<{ at: number; on: Element | null }>({ at: 0, on: null });
  useEffect(() => () => (clearTimeout(timer.current), hold(false)), [hold]);
  useLayoutEffect(() => void (moved.current = performance.now()), [order]);
  const aims = useCallback(
    (list: Element) => {
      clearTimeout(timer.current);
      hold(true);
      // The rows stay in place while a menu or a dialog of one of them is open.
      timer.current = setTimeout(
        () => (list.querySelector('[role=menu], dialog[open]') ? aims(list) : hold(false)),
        REST_MS,
      );
    },
    [hold],
  );
  const watch = useShift(moved);
  const point = (e: PointerEvent) => {
    watch(e.currentTarget);
    aimed.current = { at: performance.now(), on: e.target as Element };
    aims(e.currentTarget);
  };
  const focus = useFocus(order);
  return {
    onPointerMove: point,
    // A touch starts where the finger comes down, whereas a mouse has moved there before.
    onPointerDown: (e: PointerEvent) => (e.pointerType === 'touch' ? point(e) : aims(e.currentTarget)),
    onFocus: (e: FocusEvent) => {
      focus(e);
      if (e.target.matches(':focus-visible')) aims(e.currentTarget);
    },
    onBlur: focus,
    onClickCapture: (e: MouseEvent) => {
      const { at, on } = aimed.current;
      if (e.detail === 0 || at >= moved.current || performance.now() - moved.current >= LATE_MS) return;
      e.preventDefault();
      e.stopPropagation();
      if (on?.isConnected) on.dispatchEvent(new window.MouseEvent('click', { bubbles: true, cancelable: true }));
    },
  };
}

/**
 * Returns a function that watches a list. moved gets the time when something above the list changes its height and
 * shifts all rows.
 */
function useShift(moved: RefObject<number>): (list: Element) => void {
  const watched = useRef<{ list: Element; sizes: ResizeObserver }>(undefined);
  useEffect(
    () => () => {
      watched.current?.sizes.disconnect();
      watched.current = undefined;
    },
    [],
  );
  return (list) => {
    if (watched.current?.list === list) return;
    watched.current?.sizes.disconnect();
    const region = list.closest('[role=region]') ?? list;
    let { top } = region.getBoundingClientRect();
    const sizes = new ResizeObserver(() => {
      const now = region.getBoundingClientRect().top;
      if (now !== top) moved.current = performance.now();
      top = now;
    });
    sizes.observe(region);
    watched.current = { list, sizes };
  };
}

/** If the row that has the focus is removed, moves the focus to the next row, or else to the previous one. */
function useFocus(order: string): (e: FocusEvent) => void {
  const had = useRef<{ on: HTMLElement; list: Element; conv: string; nth: number } | null>(null);
  const before = useRef(order);
  useLayoutEffect(() => {
    const rows = before.current.split(',');
    before.current = order;
    if (!had.current || had.current.on.isConnected) return;
    const { list, conv, nth } = had.current;
    had.current = null;
    const at = Math.max(0, rows.indexOf(conv));
    for (const near of [...rows.slice(at), ...rows.slice(0, at).toReversed()]) {
      const all = controls(list.querySelector(`[data-conv="${near}"]`));
      if (all.length > 0) return (all[nth] ?? all[0])!.focus({ preventScroll: true });
    }
  });
  return ({ type, target, currentTarget }) => {
    const row = target.closest<HTMLElement>('[data-conv]');
    had.current =
      type === 'focus' && row
        ? {
            on: target as HTMLElement,
            list: currentTarget,
            conv: row.dataset.conv!,
            nth: controls(row).indexOf(target as HTMLElement),
          }
        : null;
  };
}

const controls = (row: Element | null) =>
  row ? ([...(row.matches('a') ? [row] : row.querySelectorAll('a, button'))] as HTMLElement[]) : [];
