import type { Named } from '@parley/client';
import { t } from '../i18n';

/** The name of somebody who did something. A program is marked, so that nobody takes it for an agent. */
export function authorName({ name = '', program }: { name?: string; program?: Named }): string {
  return program ? t('programNamed', { name: program.name }) : name;
}
