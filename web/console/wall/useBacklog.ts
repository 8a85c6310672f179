import type { ListRow } from '../lists/listTypes';
import { useSubscription } from '../session/useSubscription';
import type { Backlog } from './backlog';

export interface OpenWork {
  /** The first page of the conversations with the least time left. */
  due: readonly ListRow[];
  /** Undefined while it is loading, and if it has failed. */
  backlog?: readonly Backlog[];
  /** The server has refused the query, or a part of the cluster did not answer. */
  failed: boolean;
}

const NONE: never[] = [];

/** Subscribes to the conversations that have not ended, of one inbox or of all. */
export function useBacklog(inbox: string | undefined): OpenWork {
  const { value, error } = useSubscription(
    'list',
    { sort: 'due', ended: false, inbox, backlog: true, count_limit: 1 },
    { fields: ['rows', 'backlog'] },
  );
  const failed = error !== undefined || value?.partial === true;
  return { due: value?.rows ?? NONE, backlog: value && !failed ? (value.backlog ?? NONE) : undefined, failed };
}
