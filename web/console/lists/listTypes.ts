import type { Named, Route, Row, Status } from '@parley/client';

/** One conversation in a list, as returned by the command `list`. */
export interface ListRow {
  conv: string;
  number: number;
  status: Status;
  route: Route;
  contact: string;
  queue: Named;
  name: string;
  email?: string;
  /** The current owner, or the last one if it has ended. */
  owner?: Named;
  offered_to?: Named;
  /** The agent who had a waiting conversation last. */
  returns_to?: Named;
  kind?: Row['kind'];
  /** Of a ticket. */
  subject?: string;
  started_at: number;
  active_at: number;
  queued_at?: number;
  ended_at?: number;
  unanswered_since?: number;
  reply_warn?: number;
  reply_due?: number;
  resolve_due?: number;
  labels?: string[];
  priority?: Row['priority'];
  last?: Row['last'];
  score?: Row['score'];
  rated_at?: number;
  /** Of the rating, shortened. */
  comment?: string;
  mail_next?: number;
  mail_failed_at?: number;
  cursor: string;
}

export interface ListQuery {
  queue?: string;
  owner?: string;
  status?: Status;
  contact?: string;
  kind?: Row['kind'];
  /** Only those that this figure of the wall counts. `queue` is then the one that counted them. */
  figure?: 'answered' | 'late' | 'abandoned';
  score?: Row['score'];
  /** Only those that were rated at that time or later. */
  rated_since?: number;
  sort?: 'activity' | 'started' | 'unanswered';
  mine?: boolean;
  unassigned?: boolean;
  ended?: boolean;
  deleted?: boolean;
  labels?: string[];
  style?: string;
  /** Values by key. */
  attributes?: Readonly<Record<string, unknown>>;
  /** Started then or later, and before `until`. */
  since?: number;
  until?: number;
  text?: string;
  column?: string;
  descending?: boolean;
}

/** A row of a list in its present state, which `view` has returned. */
export type Became = ListRow & Pick<Row, 'attributes' | 'participants' | 'deleted_at'>;
