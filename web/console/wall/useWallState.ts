import { useMemo } from 'react';
import { useLiveState } from '../session/context';
import { useHiddenQueues } from '../session/useQueues';
import { useSubscription } from '../session/useSubscription';
import { queuesOfInbox, withBreaches } from './backlog';
import { LISTS } from './links';
import { useRatings } from './Ratings';
import { findExceeded } from './thresholds';
import type { WallState } from './tiles';
import type { OpenWork } from './useBacklog';
import { type Scope, showsQueue } from './useScope';
import { useServiceLevel, useTodaysFigures } from './useServiceLevel';

/** Returns what the wall knows of the conversations of a scope and an inbox; null until its queues are known. */
export function useWallState(
  scope: Scope | undefined,
  inbox: string | undefined,
  open: OpenWork,
  now: number,
): Omit<WallState, 'summary'> | null {
  const seen = useLiveState((s) => s.queues);
  const hidden = useHiddenQueues().filter((q) => showsQueue(scope, q.id));
  const ratings = useRatings(scope, inbox);
  const service = useServiceLevel(scope, inbox);
  // Alert thresholds are those of whole queues, whichever inbox is chosen.
  const ofWholeQueues = useTodaysFigures(true);
  const team = scope?.team;
  const ofTeam = team ? { ...LISTS.withAgents, team, inbox, limit: 1 } : null;
  const { value: withTeam } = useSubscription('list', ofTeam, { fields: ['total'] });
  const whole = useMemo(() => seen?.filter((q) => showsQueue(scope, q.id)), [seen, scope]);
  const backlog = useMemo(() => open.backlog?.filter((row) => showsQueue(scope, row.queue)), [open.backlog, scope]);
  if (!whole || (inbox && !backlog)) return null;
  return {
    scope,
    inbox,
    queues: inbox ? queuesOfInbox(whole, backlog!, service?.queues) : withBreaches(whole, backlog),
    access: hidden.length === 0 ? 'all' : whole.length > 0 ? 'some' : 'none',
    backlog,
    backlogFailed: open.failed,
    withTeam: withTeam?.partial ? undefined : withTeam?.total,
    ratings,
    service,
    exceeded: findExceeded(whole, ofWholeQueues, now),
    now,
  };
}
