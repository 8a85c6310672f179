import { Refusal } from '@parley/client';
import { fill, type Values } from '../../kit/i18n';
import { list, locale, t } from '../i18n';

/**
 * The reason of a refusal, without advice. The {places} of a translation are filled with the refusal's details. A code
 * without a translation gets the server's English text.
 */
function said({ code, message, details }: Refusal): string {
  const own = list('faults')[code];
  if (own !== undefined) return fill(own, locale(), details as Values);
  return message.trim() !== '' ? sentence(message) : t('notDone');
}

/** Whether another attempt can help. */
function again(error: unknown): boolean {
  return !(error instanceof Refusal) || error.do !== 'stop' || /^internal|^http_5/.test(error.code);
}

/** A sentence for any kind of error, never only a code. */
export function errorText(error: unknown): string {
  if (!(error instanceof Refusal)) return t('thenTryAgain', { why: t('notDone') });
  return list('faults')[error.code] !== undefined && error.do !== 'fix' && again(error)
    ? t('thenTryAgain', { why: said(error) })
    : said(error);
}

/** The same next to a button for another attempt, without the advice; again: whether an attempt can help. */
export function refusal(error: unknown): { said: string; again: boolean } {
  return {
    said: error instanceof Refusal ? said(error).replace(/ Trying again.*/, '') : t('notDone'),
    again: again(error),
  };
}

function sentence(message: string): string {
  const text = message.trim();
  return text[0]!.toLocaleUpperCase() + text.slice(1);
}
