import { useMemo } from 'react';
import type { ListRow } from '../lists/listTypes';
import { useSubscription } from '../session/useSubscription';
import { type Backlog, sumOf } from './backlog';
import { useRows } from './useRows';

export interface OpenWork {
  /** The first page of the overdue conversations, and a few that may be next. A conversation may be there twice. */
  due: readonly ListRow[];
  /** Undefined while it is loading, and if it has failed. */
  backlog?: readonly Backlog[];
  /** The server has refused the query, or a part of the cluster did not answer. */
  failed: boolean;
}

const NONE: never[] = [];
/** Rows that come with the counts. Overdue ones beyond these need a list of their own. */
const NEXT_DUE = 5;

/** Subscribes to the conversations that have not ended, of one inbox or of all. */
export function useBacklog(inbox: string | undefined): OpenWork {
  const { value, error } = useSubscription(
    'list',
    { sort: 'due', ended: false, inbox, backlog: true, limit: NEXT_DUE, count_limit: 1 },
    { fields: ['rows', 'backlog'] },
  );
  const failed = error !== undefined || value?.partial === true;
  const hasMore = sumOf(value?.backlog ?? NONE).overdue >= NEXT_DUE;
  const overdue = useRows(hasMore ? { sort: 'due', sla: 'overdue', ended: false, inbox } : null).value;
  const due = useMemo(() => [...(overdue?.rows ?? NONE), ...(value?.rows ?? NONE)], [overdue, value]);
  return { due, backlog: value && !failed ? (value.backlog ?? NONE) : undefined, failed };
}
