import type { Named } from '@parley/client';
import { t } from '../i18n';

/** The name of somebody who did something. A program or a rule is marked, so that nobody takes it for an agent. */
export function authorName({ name = '', program, rule }: { name?: string; program?: Named; rule?: Named }): string {
  if (rule) return t('ruleNamed', { name: rule.name });
  return program ? t('programNamed', { name: program.name }) : name;
}
