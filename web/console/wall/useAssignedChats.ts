import type { ListQuery } from '../lists/listTypes';
import { useLiveState } from '../session/context';
import { absence } from '../session/me';
import { useRows } from './useRows';
import { statesOf } from './useWallAgents';

const ASSIGNED: ListQuery = { sort: 'unanswered', kind: 'live', status: 'open' };
const SELDOM = { pauseMs: 10_000 };

/**
 * Returns the assigned chats with the longest wait while an absent agent has one of them, and otherwise none. They
 * change with each message, so until then they are read seldom. The caller must watch `owners`.
 */
export function useAssignedChats(inbox: string | undefined) {
  const agents = useLiveState((s) => s.agents);
  const seldom = useRows({ ...ASSIGNED, inbox }, SELDOM);
  const rows = seldom.value?.rows ?? [];
  const owners = rows.flatMap((r) => (r.owner && r.unanswered_since !== undefined ? r.owner.id : []));
  const isNeeded = statesOf(owners, agents).some(absence);
  const current = useRows(isNeeded ? { ...ASSIGNED, inbox } : null);
  const { value, error } = isNeeded ? current : seldom;
  return { ...current, owners, isLoading: !value && !error };
}
