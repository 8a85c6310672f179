import type { Connection } from '@parley/client';
import { isIncoming } from './conversationList';

/** Outages shorter than this are not reported. */
export const OUTAGE_MS = 2000;
/** How long the strip stays on screen after the connection is restored. */
const BACK_MS = 3000;

export interface Outages {
  /** Whether there has been an outage since the frame was loaded. */
  occurred: boolean;
  /** The number of messages that have arrived since an outage ended. It is null while the strip is hidden. */
  caughtUp: number | null;
}

/** Returns a record that follows the outages of a connection. onExpiry is called when the strip has to be hidden. */
export function watchOutages(connection: Connection, onExpiry: () => void): Outages {
  const { env } = connection;
  const outages: Outages = { occurred: false, caughtUp: null };
  let wasOnline = false;
  /** The local time at which the connection was lost, or 0 while it is up. */
  let lostAt = 0;
  connection.on('state', (state) => {
    if (state.kind !== 'waiting' || !wasOnline) return;
    lostAt = state.since;
    outages.occurred = true;
  });
  connection.on('hello', () => {
    if (lostAt > 0 && env.now() - lostAt >= OUTAGE_MS) {
      outages.caughtUp = 0;
      env.after(BACK_MS, () => {
        outages.caughtUp = null;
        onExpiry();
      });
    }
    wasOnline = true;
    lostAt = 0;
  });
  connection.on('event', (event) => {
    if (isIncoming(event) && outages.caughtUp !== null) outages.caughtUp++;
  });
  return outages;
}
