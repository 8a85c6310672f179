import type { Named, Who } from '@parley/client';
import { t } from '../i18n';

/** The name of somebody who did something. A program or a rule is marked, so that nobody takes it for an agent. */
export function authorName({ name = '', program, rule }: { name?: string; program?: Named; rule?: Named }): string {
  if (rule) return t('ruleNamed', { name: rule.name });
  return program ? t('programNamed', { name: program.name }) : name;
}

/** Reports whether a message was sent by a rule or as a reminder. Such a message is no answer to the customer. */
export const isAutomatic = ({ kind, program }: Who): boolean => kind === 'system' && !program;
