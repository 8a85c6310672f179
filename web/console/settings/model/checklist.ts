import { activeIn, activeInboxes, type Config } from './config';
import { memberCounts } from './members';

export const STEPS = ['queue', 'inbox', 'online', 'chat'] as const;
export type Step = (typeof STEPS)[number];

/** What a centre has done on its way to the first chat. */
export type Progress = Readonly<Record<Step, boolean>>;

/**
 * Returns the steps that are done. A queue counts once it has a member. `online` means that an agent is online, and
 * `answered` that an agent has taken a conversation.
 */
export function progress(config: Config, online: boolean, answered: boolean): Progress {
  const members = memberCounts(config);
  const served = activeIn(config).filter((q) => members[q.id]);
  const inboxes = activeInboxes(config);
  return {
    queue: inboxes.length === 0 ? served.length > 0 : inboxes.some((i) => served.some((q) => q.id === i.queue)),
    inbox: inboxes.length > 0,
    online: online || answered,
    chat: answered,
  };
}

/**
 * The state of the list, as stored in this browser: 'begun' while steps are missing, 'done' once they are taken, and
 * 'over' if it is not shown again.
 */
export type Mark = 'begun' | 'done' | 'over' | null;

/**
 * Returns the new state of the list. The list starts only if a part of the centre's configuration is missing. A
 * centre that is complete when it is first opened was set up elsewhere and does not need the list just for its first
 * conversation.
 */
export function look(mark: Mark, done: Progress): Mark {
  if (mark === 'begun' && STEPS.every((step) => done[step])) return 'done';
  return mark ?? (done.queue && done.inbox ? 'over' : 'begun');
}
