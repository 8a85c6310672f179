import { type Env, fraction } from './env';

export const FIRST_MS = 500;
export const LONGEST_MS = 30_000;

/** A client without a connection tries about once a second, because most networks recover within that time. */
const NEAR_TRIES = 15;
/** How many attempts follow each other within 2 s, which takes about three minutes. */
const QUICK_TRIES = 120;

/**
 * Returns the pause before the next attempt after `tries` failures in a row, in ms. It doubles up to LONGEST_MS, and
 * its upper half is random, so that ten thousand clients of a failed node do not reconnect at the same moment. reached:
 * a server answered and may be busy. If none did, the pause stays short at first, because a long one would delay the
 * reconnect when the network is back. It grows later, because a full node that refuses the upgrade looks the same.
 */
export function backoff(env: Env, tries: number, reached: boolean): number {
  const unreached = tries > NEAR_TRIES ? Math.max(2, tries - QUICK_TRIES) : 1;
  const steps = reached ? tries : Math.min(tries, unreached);
  const full = Math.min(LONGEST_MS, FIRST_MS * 2 ** steps);
  return Math.round((full * (1 + fraction(env))) / 2);
}

/**
 * Returns the pause before a command is sent again that was refused `tries` times before, in ms. It is at least what the
 * server has asked for. Otherwise it grows only to 4 s, because somebody waits for the result.
 */
export const retryDelay = (env: Env, tries: number, asked: number): number =>
  Math.max(asked, backoff(env, Math.min(tries, 3), true));
