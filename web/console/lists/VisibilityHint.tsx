import { useLive, useLiveState } from '../session/context';
import { activeQueues, useWatchOfWaiting } from '../session/useQueues';
import { t } from './locales';

/** Says why a conversation may not be found, to those who do not see all queues. */
export function VisibilityHint() {
  const live = useLive();
  useWatchOfWaiting();
  const limited = useLiveState((s) => s.queues !== null && s.queues.length < activeQueues(s).length);
  const scope = live.session.customRole?.scope;
  if (scope === 'own') return t('youSeeOwn');
  if (scope === 'team') return t('youSeeTeam');
  return limited ? t('whichYouSee') : null;
}
