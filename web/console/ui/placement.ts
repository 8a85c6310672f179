/** The least distance between a popover and the edge of the window, in pixels. */
const MARGIN = 5;

export type Side = 'top' | 'bottom';

interface Size {
  width: number;
  height: number;
}

type Box = Pick<DOMRect, 'top' | 'bottom' | 'left' | 'right'>;

/** Returns the wanted side of the button, or the opposite one if only that has room for the popover. */
export function sideFor(wanted: Side, button: Box, { height }: Size, view: Size, gap: number): Side {
  const fits = { top: button.top - gap >= height, bottom: button.bottom + gap + height <= view.height };
  const other = wanted === 'top' ? 'bottom' : 'top';
  return !fits[wanted] && fits[other] ? other : wanted;
}

/**
 * Returns the corner of a popover that is aligned with the wanted edge of its button, or with the other edge if only
 * that leaves room. It is moved as far as needed to be in view.
 */
export function cornerOf(side: Side, edge: 'left' | 'right', button: Box, size: Size, view: Size, gap: number) {
  const lefts = [button.left, button.right - size.width];
  if (edge === 'right') lefts.reverse();
  const left = lefts.find((x) => x >= 0 && x + size.width <= view.width) ?? lefts[0]!;
  const top = side === 'top' ? button.top - gap - size.height : button.bottom + gap;
  return {
    left: Math.max(MARGIN, Math.min(left, view.width - size.width - MARGIN)),
    top: Math.max(0, Math.min(top, view.height - size.height)),
  };
}
