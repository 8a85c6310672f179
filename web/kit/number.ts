import { type Locale, regionalVariant } from './locale';

/** A number with a decimal point and without separators of thousands, or the reason why a text is refused. */
export type Reading =
  | { digits: string; fault?: undefined }
  | { fault: 'aNumber' | 'numberLong' | 'numberUnclear'; digits?: undefined; choices?: Choices };

/** The two meanings of an unclear number, each written so that it is clear. */
type Choices = { whole: string; fraction: string };

/**
 * Reports whether a typed number would lose digits before its decimal point, as a parcel number does. The server
 * could not tell, because it would get the rounded one.
 */
export const losesDigits = (text: string): boolean => Math.abs(Number(text)) > Number.MAX_SAFE_INTEGER;

/** A point or a comma before three last digits may be a decimal sign, or may separate thousands. */
const UNCLEAR = /^([-+]?[1-9]\d*)([.,])(\d{3})$/;
/** Groups of three digits, or of two and three as in India, with the same separator. */
const GROUPED = /^([-+]?)([1-9]\d{0,2}([.,' ])(?:(?:\d{3}\3)*|(?:\d\d\3)*)\d{3})(?:(?!\3)[.,٫](\d*))?$/;
const UNGROUPED = /^([-+]?)(?=\D?\d)(\d*)(?:[.,٫](\d*))?$/;

/**
 * Reads a number as people write it: 1250.5, 1,250.5, 1.250,5 or 1 250,5, also in Arabic or full-width digits. Only the
 * form of "1,250" has two meanings. It is read as the page's language and the browser's both read it, and is refused
 * if they differ. In a field for whole numbers, it can only mean thousands.
 */
export function readNumber(typed: string, language: Locale, whole = false): Reading {
  const text = typed
    .replace(/[！-～\s]/g, (wide) => wide.normalize('NFKC'))
    .replace(/[\u061c\u200e\u200f]/g, '')
    .replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replace(/[’٬]/g, "'")
    .replaceAll('،', ',')
    .replace('−', '-')
    .trim();
  let grouped = GROUPED.exec(text);
  const [, before, sign, after] = UNCLEAR.exec(text) ?? [];
  if (sign && !whole) {
    if (sign === separator('decimal', language)) grouped = null;
    else if (!grouped || sign !== separator('group', language)) {
      const fraction = writeNumber(Number(`${before}.${after}`), language);
      return { fault: 'numberUnclear', choices: { whole: before! + after!, fraction } };
    }
  }
  const [, minus, integer, decimals = ''] = grouped?.filter((_, i) => i !== 3) ?? UNGROUPED.exec(text) ?? [];
  if (integer === undefined) return { fault: 'aNumber' };
  const fraction = decimals.replace(/0+$/, '');
  const digits = `${minus === '-' ? '-' : ''}${integer.replace(/^0+|\D/g, '') || 0}${fraction && '.'}${fraction}`;
  if (whole && fraction) return { fault: 'aNumber' };
  const rounded = fraction !== '' && withoutExponent(Number(digits)) !== digits;
  return losesDigits(digits) || rounded ? { fault: 'numberLong' } : { digits };
}

/** Writes a number for a field, so that readNumber returns the same number. */
export function writeNumber(n: number, language: Locale): string {
  const text = withoutExponent(n);
  const sign = separator('decimal', language);
  if (sign) return text.replace('.', sign);
  return UNCLEAR.test(text) ? `${text}0` : text;
}

const withoutExponent = (n: number) => n.toLocaleString('en', { useGrouping: false, maximumFractionDigits: 20 });

/** Returns the separator that the page's language and the browser's have in common, if there is one. */
function separator(type: 'decimal' | 'group', language: Locale): string | undefined {
  const of = (tag: string) =>
    new Intl.NumberFormat(tag, { numberingSystem: 'latn' } as Intl.NumberFormatOptions)
      .formatToParts(12345.5)
      .find((part) => part.type === type)?.value;
  try {
    const sign = of(regionalVariant(language) ?? language);
    return sign === of(globalThis.navigator?.languages?.[0] ?? language) ? sign : undefined;
  } catch {
    return undefined; // the browser's language is not a valid tag
  }
}
