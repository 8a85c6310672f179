// Finds text that a person cannot read because of the layout.

/** Returns a sentence for each text of a page that is clipped, leaves its box or overlaps another. */
export const textFaults = (page) => page.evaluate(findFaults);

/** Runs in the page, so it uses nothing from outside. */
function findFaults() {
  /** Differences of this many pixels come from rounding. */
  const SLACK = 1.5;
  /** A box that scrolls must have room for this many lines. */
  const LEAST_LINES = 2.5;
  const AXES = [
    { from: 'left', to: 'right', overflow: 'overflowX' },
    { from: 'top', to: 'bottom', overflow: 'overflowY' },
  ];
  const faults = new Set();
  const styles = new Map();
  const style = (at) => styles.get(at) ?? styles.set(at, getComputedStyle(at)).get(at);
  const name = (at) => [at.localName, ...at.classList].join('.');
  const quote = ({ data }) => `"${data.trim().slice(0, 40)}"`;
  const filled = (at) => !/^rgba\(.*, 0\)$/.test(style(at).backgroundColor);
  const bordered = (at) => ['Top', 'Left'].every((side) => parseFloat(style(at)[`border${side}Width`]) > 0);
  const floats = (at) => /absolute|fixed|sticky/.test(style(at).position);
  const leaves = (rect, box, { from, to }) => rect[from] < box[from] - SLACK || rect[to] > box[to] + SLACK;

  /** Returns an element and the ancestors in whose boxes it is laid out. */
  function containers(element) {
    const all = [];
    for (let at = element; at && at !== document.body;) {
      const { position, display } = style(at);
      if (display !== 'contents') all.push(at);
      if (position === 'fixed' || at.matches(':modal, :popover-open')) break;
      at = position === 'absolute' && at.offsetParent ? at.offsetParent : at.parentElement;
    }
    return all;
  }

  /** Returns the box of each line, without the space above and below its letters. */
  function linesOf(node) {
    const range = document.createRange();
    range.selectNodeContents(node);
    return [...range.getClientRects()]
      .filter(({ width }) => width > SLACK)
      .map(({ left, right, top, bottom, height }) => ({
        left,
        right,
        top: top + 0.2 * height,
        bottom: bottom - 0.12 * height,
      }));
  }

  /** Reports whether an element marks with an ellipsis what it cuts off. */
  function hasEllipsis(at, axis) {
    const { textOverflow, display, webkitLineClamp } = style(at);
    if (axis.from === 'top') return webkitLineClamp !== 'none';
    return textOverflow === 'ellipsis' && !/flex|grid/.test(display);
  }

  /** Reports whether a line has wrapped out of a row that shows only the items that fit. */
  const isLeftOut = (at, rect, box) => style(at).flexWrap === 'wrap' && rect.top >= box.bottom;

  /** Checks that no box cuts off the frame of a button, which it reaches before the label. */
  function checkButton(node, boxes) {
    const button = boxes.find((at) => at.matches('button, a') && bordered(at));
    if (!button) return;
    const frame = button.getBoundingClientRect();
    for (const at of boxes.slice(boxes.indexOf(button) + 1)) {
      const { overflow } = style(at);
      if (overflow === 'visible') continue;
      if (/auto|scroll/.test(overflow)) return;
      const cut = AXES.some((axis) => leaves(frame, at.getBoundingClientRect(), axis));
      if (cut) faults.add(`the button ${quote(node)} is clipped by ${name(at)}`);
    }
  }

  /** Checks one line against the boxes around it. Returns its visible part, if it has one. */
  function check(node, line, boxes) {
    const rect = { ...line };
    let floating = false;
    for (const at of boxes) {
      const box = at.getBoundingClientRect();
      const inline = style(at).display === 'inline';
      for (const axis of inline ? [] : AXES) {
        if (!leaves(rect, box, axis)) continue;
        const overflow = style(at)[axis.overflow];
        if (overflow === 'visible') {
          // A cell may span the boxes of several rows.
          const framed = (filled(at) || bordered(at)) && at.localName !== 'tr';
          if (framed && !floating) faults.add(`${quote(node)} leaves ${name(at)}`);
          continue;
        }
        if (overflow === 'auto' || overflow === 'scroll') {
          const least = LEAST_LINES * parseFloat(style(node.parentElement).fontSize) * 1.4;
          if (axis.from === 'top' && box.height < least) faults.add(`${name(at)} is too low for ${quote(node)}`);
        } else if (!hasEllipsis(at, axis) && !isLeftOut(at, rect, box)) {
          faults.add(`${quote(node)} is clipped by ${name(at)}`);
        }
        rect[axis.from] = Math.max(rect[axis.from], box[axis.from]);
        rect[axis.to] = Math.min(rect[axis.to], box[axis.to]);
        if (rect[axis.to] - rect[axis.from] <= SLACK) return undefined;
      }
      floating ||= floats(at);
    }
    if (leaves(rect, { left: 0, right: innerWidth }, AXES[0])) faults.add(`${quote(node)} leaves the window`);
    return rect;
  }

  /** Returns the menu, dialog or sticky bar that hides what is behind a text, if there is one. */
  function layerOf(boxes) {
    const background = boxes.findIndex(filled);
    return background < 0 ? undefined : boxes.slice(background).find(floats);
  }

  const visible = [];
  const root = [...document.querySelectorAll(':modal')].at(-1) ?? document.body;
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const shown = { opacityProperty: true, visibilityProperty: true, contentVisibilityAuto: true };
    if (node.data.trim() === '' || !node.parentElement.checkVisibility(shown)) continue;
    const boxes = containers(node.parentElement);
    if (boxes.some((at) => style(at).clipPath !== 'none')) continue; // it is for screen readers
    checkButton(node, boxes);
    for (const line of linesOf(node)) {
      const rect = check(node, line, boxes);
      if (rect) visible.push({ node, rect, layer: layerOf(boxes) });
    }
  }

  const shared = (a, b, { from, to }) => Math.min(a[to], b[to]) - Math.max(a[from], b[from]);
  for (const [i, a] of visible.entries()) {
    for (const b of visible.slice(i + 1)) {
      const overlap = a.layer === b.layer && AXES.every((axis) => shared(a.rect, b.rect, axis) > SLACK);
      if (overlap && a.rect.top === b.rect.top && a.node === b.node) continue; // its ellipsis
      if (overlap) faults.add(`${quote(a.node)} in ${name(a.node.parentElement)} overlaps ${quote(b.node)}`);
    }
  }
  return [...faults];
}
