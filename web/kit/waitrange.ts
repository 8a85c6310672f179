/**
 * Returns an estimated wait of more than a minute as a range, because a single number would suggest more precision than
 * there is.
 */
export function waitRange(minutes: number): [from: number, to: number] {
  const from = Math.max(1, Math.floor(minutes));
  return [from, Math.max(from + 1, Math.ceil(minutes * 1.25))];
}
