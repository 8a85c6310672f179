import { Refusal } from '@parley/client';
import { number } from '../i18n';
import { refusal } from '../session/errorText';
import { t } from './locales';

/** Returns the text of a refused report. */
export function whyNot(error: unknown): string {
  const { rows, most, field } = error instanceof Refusal ? error.details : {};
  if (typeof rows === 'number') return t('tooManyRows', { n: number(rows), most: number(Number(most)) });
  if (field === 'attribute' || field === 'attributes') return t('unusableAttribute');
  return field === 'until' ? t('endsBefore') : refusal(error).said;
}
