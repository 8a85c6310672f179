import { useEffect } from 'react';
import { useLive, useLiveState } from '../session/context';
import { t } from './locales';

/** Says why a conversation may not be found, to those who do not see all queues. */
export function VisibilityHint() {
  const live = useLive();
  useEffect(() => live.watch('queues'), [live]);
  const limited = useLiveState(
    ({ queues, centre }) => queues !== null && centre !== null && queues.length < centre.queues.length,
  );
  return limited ? t('whichYouSee') : null;
}
