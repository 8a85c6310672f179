import { expect, test } from 'vitest';
import { cornerOf, sideFor } from './placement';

const view = { width: 400, height: 600 };

test.each([
  ['below its button', 'bottom', 'left', 50, 100, 200, { left: 50, top: 134 }],
  ['above its button', 'top', 'left', 50, 300, 200, { left: 50, top: 96 }],
  ['at the right edge of its button', 'bottom', 'right', 300, 100, 200, { left: 140, top: 134 }],
  ['above if there is no room below', 'bottom', 'left', 50, 500, 200, { left: 50, top: 296 }],
  ['below if there is no room above', 'top', 'left', 50, 100, 200, { left: 50, top: 134 }],
  ['at the other edge if there is no room', 'bottom', 'left', 350, 100, 200, { left: 190, top: 134 }],
  ['inside the window if its button is not', 'bottom', 'right', -10, 100, 200, { left: 5, top: 134 }],
  ['over its button if neither side has room', 'bottom', 'left', 50, 300, 500, { left: 50, top: 100 }],
] as const)('a popover is %s', (_, wanted, edge, left, top, height, want) => {
  const button = { left, top, right: left + 40, bottom: top + 30 };
  const size = { width: 200, height };
  expect(cornerOf(sideFor(wanted, button, size, view, 4), edge, button, size, view, 4)).toEqual(want);
});
