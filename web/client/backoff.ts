import { type Env, fraction } from './env';

export const FIRST_MS = 500;
export const LONGEST_MS = 30_000;

/** A client without a connection tries about once a second, because most networks recover within that time. */
const NEAR_TRIES = 15;

/**
 * Returns the pause before the next attempt after `tries` failures in a row, in ms. It doubles up to LONGEST_MS, and
 * its upper half is random, so that ten thousand clients of a failed node do not reconnect at the same moment. reached:
 * a server answered and may be busy. If none did, the pause does not grow: more attempts cost no server anything, and a
 * long pause would delay the reconnect when the network is back.
 */
export function backoff(env: Env, tries: number, reached: boolean): number {
  const steps = reached ? tries : Math.min(tries, Math.max(1, tries - NEAR_TRIES));
  const full = Math.min(LONGEST_MS, FIRST_MS * 2 ** Math.min(steps, 10));
  return Math.round(full / 2 + (fraction(env) * full) / 2);
}
