import type { Canned } from '@parley/client';
import { useLiveState } from '../session/context';
import { t } from './locales';

/** Returns who can use a response: "yours", "everyone" or the name of the queue, in the current language. */
export function useScope(): (a: Pick<Canned, 'scope' | 'queue'>) => string {
  const queues = useLiveState((s) => s.centre)?.queues ?? [];
  return (a) =>
    a.scope === 'own'
      ? t('forYou')
      : a.scope === 'everyone'
        ? t('forEveryone')
        : (queues.find((q) => q.id === a.queue)?.name ?? t('queue'));
}
