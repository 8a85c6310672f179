/** Contrast according to WCAG 2. Colours are written as #rrggbb. */

/** The colours of text on the brand colour of a site: the widget uses one of the two. */
export const WHITE = '#ffffff';
export const INK = '#121a1c';
/** The background colours of the widget, from kit/tokens.css. */
export const SURFACE = { light: '#ffffff', dark: '#14191b' } as const;

/** Minimum contrast of text on a coloured background; colours below it cannot be saved. */
export const LEAST = 4.5;
/** Minimum contrast between a control and its surroundings. */
export const LEAST_EDGE = 3;

export function isColour(text: string): boolean {
  return /^#[0-9a-f]{6}$/i.test(text);
}

/** Normalizes `#ABC`, `abc123` and `#abc123` to #rrggbb; other texts are only trimmed. */
export function tidyColour(text: string): string {
  const t = text.trim().toLowerCase().replace(/^#?/, '#');
  if (/^#[0-9a-f]{3}$/.test(t)) return t.replace(/[0-9a-f]/g, '$&$&');
  return isColour(t) ? t : text.trim();
}

function channels(colour: string): [number, number, number] {
  return [1, 3, 5].map((i) => Number.parseInt(colour.slice(i, i + 2), 16)) as [number, number, number];
}

/** Returns the relative luminance, from 0 to 1. */
export function luminance(colour: string): number {
  const [r, g, b] = channels(colour).map((v) => {
    const c = v / 255;
    return c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
  }) as [number, number, number];
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

/** Returns the contrast ratio, from 1 to 21. */
export function contrast(a: string, b: string): number {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y) as [number, number];
  return (high + 0.05) / (low + 0.05);
}

/**
 * Returns the text colour that the widget uses on a colour, and the contrast between the two. It uses white up to a
 * luminance of 0.2 (kit/contrast.ts).
 */
export function inkOn(colour: string): { ink: string; ratio: number } {
  const ink = luminance(colour) > 0.2 ? INK : WHITE;
  return { ink, ratio: contrast(colour, ink) };
}

function mix(colour: string, to: string, part: number): string {
  const [a, b] = [channels(colour), channels(to)];
  return `#${a
    .map((v, i) =>
      Math.round(v + (b[i]! - v) * part)
        .toString(16)
        .padStart(2, '0'),
    )
    .join('')}`;
}

/** Returns the nearest lighter or darker shade on which text is readable, or the colour itself if it passes. */
export function nearestPassing(colour: string): string {
  if (inkOn(colour).ratio >= LEAST) return colour;
  for (let part = 0.01; part <= 1; part += 0.01) {
    for (const to of ['#000000', '#ffffff']) {
      const shade = mix(colour, to, part);
      if (inkOn(shade).ratio >= LEAST) return shade;
    }
  }
  return INK;
}

/** Formats a ratio, such as `4.5:1`. It is rounded down, so that it never appears to reach a limit that it misses. */
export function ratioText(ratio: number): string {
  return `${(Math.floor(ratio * 10) / 10).toFixed(1)}:1`;
}
