import { Refusal } from '@parley/client';
import { refusal } from '../session/errorText';
import { t } from './locales';

/** Why a panel has not answered. The reason of `panel_failed` is English, because it is for the developer of the panel. */
export function failureText(error: unknown): string {
  if (!(error instanceof Refusal) || error.code !== 'panel_failed') return refusal(error).said;
  return t('panelFailed', { reason: String(error.details?.['reason']) });
}
