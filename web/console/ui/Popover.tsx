import {
  type ComponentProps,
  type FocusEvent,
  type KeyboardEvent,
  type ReactElement,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
} from 'react';
import { cornerOf, type Side, sideFor } from './placement';

interface PanelProps extends Pick<ComponentProps<'div'>, 'className' | 'role' | 'aria-label' | 'children'> {
  close: () => void;
  /** The side of the button on which it opens if there is room. */
  side?: Side;
  /** Aligns it with the end of the button instead of the start. */
  end?: boolean;
  /** The distance from the button, in pixels. */
  gap?: number;
  /** In pixels at the default font size; without it the content decides. */
  width?: number;
  /** Moves the focus to the first control, keeps Tab inside, and returns the focus to the button afterwards. */
  trapFocus?: boolean;
}

/**
 * A button with a floating panel, which Escape and a press outside close. The panel follows the button in the document,
 * so that it stays inside the landmark. It is drawn in the top layer, because later rows of a list would cover it.
 */
export function Popover({ open, target, ...panel }: PanelProps & { open: boolean; target: ReactElement }) {
  return (
    <>
      {target}
      {open && <Panel {...panel} />}
    </>
  );
}

function Panel({ close, side = 'bottom', end = false, gap = 4, width, trapFocus, className, ...rest }: PanelProps) {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => float(ref.current!, side, end, gap), [side, end, gap]);

  const onPress = useEffectEvent((e: Event) => {
    const panel = ref.current;
    if (panel && !e.composedPath().some((node) => node === panel || node === buttonOf(panel))) close();
  });
  // The focus is outside if the panel has no enabled control, or if its focused control was removed.
  const onKeyOutside = useEffectEvent((e: globalThis.KeyboardEvent) => {
    const panel = ref.current;
    const target = e.target as Element;
    if (e.key !== 'Escape' || !panel || panel.contains(target)) return;
    if (target.closest('dialog') !== panel.closest('dialog') && target !== document.body) return;
    e.preventDefault();
    e.stopPropagation();
    close();
  });
  useEffect(() => {
    const ended = new AbortController();
    for (const type of ['mousedown', 'touchstart'])
      document.addEventListener(type, (e) => onPress(e), { signal: ended.signal });
    document.addEventListener('keydown', (e) => onKeyOutside(e), { signal: ended.signal, capture: true });
    return () => ended.abort();
  }, []);

  useEffect(() => {
    if (!trapFocus) return;
    const button = buttonOf(ref.current!);
    tabStops(ref.current!)[0]?.focus({ preventScroll: true });
    // The focus stays on another element if the user or an action has moved it there.
    return () => void (document.activeElement === document.body && button.focus({ preventScroll: true }));
  }, [trapFocus]);

  const onKeyDown = (e: KeyboardEvent<HTMLElement>) => {
    if (e.key === 'Escape') {
      // The page would otherwise close a dialog or clear a selection too.
      e.preventDefault();
      e.stopPropagation();
      close();
    } else if (e.key === 'Tab' && trapFocus) {
      const stops = e.shiftKey ? tabStops(e.currentTarget).toReversed() : tabStops(e.currentTarget);
      const ahead = e.shiftKey ? Node.DOCUMENT_POSITION_PRECEDING : Node.DOCUMENT_POSITION_FOLLOWING;
      e.preventDefault();
      (stops.find((stop) => (e.target as Node).compareDocumentPosition(stop) & ahead) ?? stops[0])?.focus();
    }
  };
  // A press on plain content focuses the panel. The control that had the focus gets it back, so that its keys still work.
  const onFocus = ({ target, currentTarget: panel, relatedTarget: before }: FocusEvent<HTMLElement>) => {
    if (target === panel && panel.contains(before)) (before as HTMLElement).focus({ preventScroll: true });
  };
  return (
    <div
      {...rest}
      ref={ref}
      popover="manual"
      className={`popover psheet ${className ?? ''}`}
      style={{ width: width && `${width / 16}rem` }}
      tabIndex={-1}
      onFocus={onFocus}
      onKeyDown={onKeyDown}
    />
  );
}

const buttonOf = (panel: HTMLElement) => panel.previousElementSibling as HTMLElement;

const tabStops = (panel: HTMLElement) =>
  [...panel.querySelectorAll<HTMLElement>('a[href], button, input, select, textarea, [tabindex]')].filter(
    (control) => control.tabIndex >= 0 && !control.matches(':disabled') && control.getClientRects().length > 0,
  );

/**
 * Shows a panel and keeps it at its button until the returned function is called. It does not change sides meanwhile.
 */
function float(panel: HTMLElement, wanted: Side, end: boolean, gap: number): () => void {
  if ('showPopover' in panel && !panel.matches(':popover-open')) panel.showPopover();
  const button = buttonOf(panel);
  const edge = end === (getComputedStyle(button).direction === 'rtl') ? 'left' : 'right';
  let side: Side | undefined;
  let frame = 0;
  // No event reports that the button has moved with the layout, so its position is read in each frame.
  const place = () => {
    const [from, now] = [button.getBoundingClientRect(), panel.getBoundingClientRect()];
    const view = { width: document.documentElement.clientWidth, height: document.documentElement.clientHeight };
    side ??= sideFor(wanted, from, now, view, gap);
    const to = cornerOf(side, edge, from, now, view, gap);
    // The panel is moved by the difference: in a browser without a top layer, a transformed row is its origin.
    for (const axis of ['left', 'top'] as const) {
      const by = Math.round(to[axis] - now[axis]);
      if (Math.abs(to[axis] - now[axis]) > 0.5) panel.style[axis] = `${(parseFloat(panel.style[axis]) || 0) + by}px`;
    }
    frame = requestAnimationFrame(place);
  };
  place();
  const inView = new IntersectionObserver(
    (seen) => (panel.style.visibility = seen.at(-1)!.isIntersecting ? '' : 'hidden'),
  );
  inView.observe(button);
  return () => {
    cancelAnimationFrame(frame);
    inView.disconnect();
  };
}
