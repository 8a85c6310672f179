import type { Row } from '@parley/client';
import { nameOf } from '../conversation/rows';
import { t } from '../i18n';
import { asked, questionWords } from '../lists/groups';
import { sourceOf } from '../session/inboxes';
import type { State } from '../session/store';

/** Returns what screen readers say of a new offer or invitation to the agent `self`. */
export function announcement(state: Pick<State, 'properties'>, row: Row | undefined, self: string): string {
  if (!row) return t('newOffer');
  const invitation = asked(row, self);
  return invitation
    ? `${t(questionWords(invitation), { name: invitation.by.name })}: ${nameOf(row)}`
    : t('newOfferFrom', { queue: sourceOf(state, row), name: nameOf(row) });
}
