import { expect, test } from 'vitest';
import { bright } from '../../../kit/contrast';
import { contrast, INK, inkOn, LEAST, luminance, nearestPassing, ratioText, tidyColour, WHITE } from './contrast';

test('by the formula of WCAG 2', () => {
  expect(contrast('#000000', '#ffffff')).toBeCloseTo(21, 5);
  expect(contrast('#777777', '#ffffff')).toBeCloseTo(4.48, 2);
  expect(contrast('#0b6c80', '#ffffff')).toBeCloseTo(6.1, 1);
});

const GREYS = Array.from({ length: 256 }, (_, i) => `#${i.toString(16).padStart(2, '0').repeat(3)}`);
const COLOURS = Array.from(
  { length: 4096 },
  (_, i) => `#${[...i.toString(16).padStart(3, '0')].map((c) => c + c).join('')}`,
);

test('the ink is the one that the widget takes', () => {
  for (const c of [...GREYS, ...COLOURS]) expect(inkOn(c).ink, c).toBe(bright(c) ? INK : WHITE);
});

test('a shade offered passes, and a passing colour is left alone', () => {
  let refused = 0;
  for (const c of [...GREYS, ...COLOURS]) {
    const shade = nearestPassing(c);
    expect(inkOn(shade).ratio, `${c} to ${shade}`).toBeGreaterThanOrEqual(LEAST);
    if (inkOn(c).ratio >= LEAST) expect(shade).toBe(c);
    else refused++;
    // The nearest shade is no further away than the width of the range in which neither text colour is readable.
    expect(Math.abs(luminance(shade) - luminance(c)), c).toBeLessThan(0.06);
  }
  expect(refused).toBeGreaterThan(0);
});

test('a figure is never rounded over the limit', () => {
  expect(ratioText(4.49)).toBe('4.4:1');
  expect(ratioText(4.5)).toBe('4.5:1');
});

test('what people paste', () => {
  expect(['#ABC', 'abc123', ' #0B6C80 ', 'red'].map(tidyColour)).toEqual(['#aabbcc', '#abc123', '#0b6c80', 'red']);
});
