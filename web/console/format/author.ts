import type { Named, Who } from '@parley/client';
import { t } from '../i18n';

/** The name of somebody who did something. A program, a bot or a rule is marked, so that nobody takes it for an agent. */
export function authorName({
  kind,
  name = '',
  program,
  rule,
}: {
  kind?: string;
  name?: string;
  program?: Named;
  rule?: Named;
}): string {
  if (kind === 'bot') return t('botNamed', { name });
  if (rule) return t('ruleNamed', { name: rule.name });
  return program ? t('programNamed', { name: program.name }) : name;
}

/** Reports whether a message was sent by a rule or as a reminder. Such a message is no answer to the customer. */
export const isAutomatic = ({ kind, program }: Who): boolean => kind === 'system' && !program;
