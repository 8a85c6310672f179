import { Refusal } from '@parley/client';
import { refusal } from '../session/errorText';
import { t } from './locales';

/** Why a panel has not answered. `error` is for agents. `reason` is English, because it is for the developer of the panel. */
export function failure(cause: unknown): { error: string; reason?: string } {
  if (!(cause instanceof Refusal) || cause.code !== 'panel_failed') return { error: refusal(cause).said };
  return { error: t('panelUnavailable'), reason: t('panelFailed', { reason: String(cause.details?.['reason']) }) };
}
