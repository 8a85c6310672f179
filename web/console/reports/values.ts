import { clock } from '../format/clock';
import { number } from '../i18n';
import { UNKNOWN } from '../ui/Placeholders';
import type { Report } from './report';

export type Unit = Report['definition']['unit'];

export const share = (n: number | undefined) =>
  n === undefined ? UNKNOWN : number(n, { style: 'percent', maximumFractionDigits: 1 });

/** Formats what `heightOf` returns. */
export function valueText(value: number | undefined, unit: Unit): string {
  if (unit === 'share') return share(value);
  return value === undefined ? UNKNOWN : unit === 'duration' ? clock(value) : number(value);
}
