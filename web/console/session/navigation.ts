import type { Row } from '@parley/client';
import { t } from '../i18n';
import type { Toast } from './store';

/** Opens an address of the console. */
export type Navigate = (to: string, state?: object) => void;

export function conversationPath({ conv, number }: Pick<Row, 'conv' | 'number'>): string {
  return `/c/${number}?id=${conv}`;
}

/** Returns the button of a toast that opens a conversation. */
export function openAction(go: Navigate, row: Pick<Row, 'conv' | 'number'>, name = t('open')): Toast['action'] {
  return { name, run: () => go(conversationPath(row)) };
}
