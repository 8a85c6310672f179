import { readNumber, writeNumber } from '../../kit/number';
import { locale, t } from '../i18n';

/** Reads a typed number. It returns its digits with a decimal point, or the sentence that says why it is refused. */
export function typedNumber(text: string, whole = false): { digits: string; problem: string } {
  if (text.trim() === '') return { digits: '', problem: '' };
  const reading = readNumber(text, locale(), whole);
  if (!reading.fault) return { digits: reading.digits, problem: '' };
  if (reading.fault === 'aNumber') return { digits: '', problem: t(whole ? 'aWholeNumber' : 'aNumber') };
  return { digits: '', problem: reading.choices ? t('numberUnclear', reading.choices) : t('numberLong') };
}

/** Writes a stored number for a field, with the reader's decimal sign. */
export const numberText = (n: number): string => writeNumber(n, locale());
