import { t } from '../locales';
import type { Config } from './config';

/** One step that a new centre needs before customers can write to it. */
export interface Step {
  name: string;
  /** The purpose of the step, or what has to be done before it. */
  means: string;
  done: boolean;
  /** Address of the page for this step; '' if another step has to be done first. */
  to: string;
}

/** Returns the steps in order. talked means that there has been a conversation; self is the agent who is signed in. */
export function steps(
  config: Pick<Config, 'queues' | 'agents' | 'inboxes' | 'member_counts'>,
  self: string,
  talked: boolean,
): Step[] {
  const [inbox] = config.inboxes;
  const queue = config.queues.length > 0;
  return [
    { name: t('stepQueue'), means: t('stepQueueMeans'), done: queue, to: '/settings/queues' },
    {
      name: t('stepAgent'),
      means: t('stepAgentMeans'),
      done:
        Object.values(config.member_counts ?? {}).some((n) => n > 1) ||
        config.agents.some((a) => a.id !== self && (a.queues ?? []).length > 0),
      to: '/settings/agents',
    },
    {
      name: t('stepInbox'),
      means: queue ? t('stepInboxMeans') : t('stepInboxNeeds'),
      done: inbox !== undefined,
      to: queue ? '/settings/inboxes' : '',
    },
    {
      name: t('stepFirst'),
      done: talked,
      to: inbox ? `/settings/inboxes/${inbox.id}/install` : '',
      means: inbox ? t('stepFirstMeans') : t('stepFirstNeeds'),
    },
  ];
}

/** The state of the list, as stored in this browser: 'begun' if steps were missing, 'over' if it is not shown again. */
export type Mark = 'begun' | 'over' | null;

/**
 * Returns the new state of the list. The list starts only if a part of the centre's configuration is missing. A
 * centre that is complete when it is first opened was set up elsewhere and does not need the list just for its first
 * conversation.
 */
export function look(mark: Mark, list: readonly Step[]): Mark {
  if (mark === 'over' || list.every((s) => s.done)) return 'over';
  return mark ?? (list.slice(0, -1).every((s) => s.done) ? 'over' : 'begun');
}
