import { useEffect } from 'react';
import { useLive, useLiveState } from '../session/context';
import { activeQueues } from '../session/useQueues';
import { t } from './locales';

/** Says why a conversation may not be found, to those who do not see all queues. */
export function VisibilityHint() {
  const live = useLive();
  useEffect(() => live.watch('queues'), [live]);
  const limited = useLiveState((s) => s.queues !== null && s.queues.length < activeQueues(s).length);
  return limited ? t('whichYouSee') : null;
}
