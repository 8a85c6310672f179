// How the audit log names the fields of articles and categories, and their values.
import { list, t } from '../../supervise/locales';
import { t as s } from '../locales';

const STATES = { draft: 'articleDraft', internal: 'articleInternal', published: 'articlePublished' } as const;

/** The fields of which the log says only that they have changed. */
const WITHOUT_VALUES = ['text', 'questions'];

export const contentLabel = (name: string): string => list('auditContentFields')[name] ?? name;

export function hasEarlierValue(name: string): boolean {
  return name !== 'position' && !WITHOUT_VALUES.includes(name);
}

export function contentValue(name: string, value: unknown): string {
  if (WITHOUT_VALUES.includes(name)) return t('auditChanged');
  if (name === 'state') return t(STATES[value as keyof typeof STATES]);
  if (value !== undefined) return String(value);
  return name === 'inbox' ? t('allInboxes') : s('none');
}
