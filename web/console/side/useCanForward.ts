import { takes, takesPart } from '../lists/groups';
import { useLive, useLiveState } from '../session/context';
import { allows } from '../session/role';

/** Whether the conversation is the open one, and this agent can write to third parties in it. */
export function useCanForward(conv: string): boolean {
  const { id, role } = useLive().session.agent;
  return useLiveState(({ current, rows, queues }) => {
    const row = rows.get(conv);
    if (!row || row.deleted_at || current !== conv || !allows('conversation.forward')) return false;
    return role !== 'agent' || row.owner?.id === id || takesPart(row, id) || takes(queues, row);
  });
}
