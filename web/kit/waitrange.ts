/**
 * Returns an estimated wait as a range of whole minutes. A single number would suggest more precision than there is,
 * so it is widened while the server has no range. Less than a minute is [0, 0], and only a range of the server can
 * begin at 0.
 */
export function waitRange({ wait_ms = 0, wait_from_ms = 0, wait_to_ms }: Estimate): [from: number, to: number] {
  if (wait_to_ms ? wait_to_ms < 60_000 : wait_ms < 45_000) return [0, 0];
  if (wait_to_ms && wait_from_ms < 60_000) return [0, Math.ceil(wait_to_ms / 60_000)];
  const from = Math.max(1, Math.floor((wait_to_ms ? wait_from_ms : wait_ms) / 60_000));
  return [from, Math.max(from + 1, wait_to_ms ? Math.round(wait_to_ms / 60_000) : Math.ceil(wait_ms / 48_000))];
}

/** The fields of the server's estimate. */
export interface Estimate {
  wait_ms?: number;
  wait_from_ms?: number;
  wait_to_ms?: number;
}
