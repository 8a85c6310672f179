import { clock } from '../format/clock';
import { percent } from '../format/units';
import { number } from '../i18n';
import { UNKNOWN } from '../ui/Placeholders';
import type { Report } from './report';

export type Unit = Report['definition']['unit'];

/** Formats what `heightOf` returns. */
export function valueText(value: number | undefined, unit: Unit): string {
  if (value === undefined) return UNKNOWN;
  return unit === 'share' ? percent(value, 1) : unit === 'duration' ? clock(value) : number(value);
}
