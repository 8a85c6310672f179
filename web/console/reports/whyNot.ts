import { Refusal } from '@parley/client';
import { number } from '../i18n';
import { refusal } from '../session/errorText';
import { t } from './locales';

/** Returns the text of a refused report. `grouped`: the rows are groups, so longer intervals would not help. */
export function whyNot(error: unknown, grouped = false): string {
  const { rows, most, field } = error instanceof Refusal ? error.details : {};
  if (typeof rows === 'number')
    return grouped ? t('tooManyGroups') : t('tooManyRows', { n: number(rows), most: number(Number(most)) });
  return field === 'until' ? t('endsBefore') : refusal(error).said;
}
