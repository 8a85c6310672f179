import type { Row } from '@parley/client';

export type SideThread = NonNullable<Row['sides']>[number];

/** What the form for an e-mail to a third party is opened for. */
export interface Forwarding {
  conv: string;
  /** The side conversation to continue; undefined starts a new one. */
  side?: number;
  /** The seq of a message to select. */
  quote?: number;
  /** The seq of a failed e-mail to write again. */
  again?: number;
}

/** Returns the side conversation with the newest message. */
export function latestThread(threads: readonly SideThread[] | undefined): SideThread | undefined {
  return threads?.toSorted((a, b) => b.at - a.at)[0];
}

/** Returns a side conversation that was answered or has failed after the last message to or from the customer. */
export function threadWithNews({ sides, last }: Pick<Row, 'sides' | 'last'>): SideThread | undefined {
  return latestThread(sides?.filter(({ state, at }) => state !== 'waiting' && at >= (last?.at ?? 0)));
}
