/** The figures that are better when they are higher (1) or lower (-1). The others have no good direction. */
const DIRECTIONS: Partial<Record<string, 1 | -1>> = {
  mean_wait_ms: -1,
  p90_wait_ms: -1,
  mean_handle_ms: -1,
  service_level: 1,
  abandonment: -1,
  waiting: -1,
};

/**
 * Returns 1 if a figure has become better, -1 if worse, and otherwise 0. Any change gives other chats to other agents,
 * so less than 3 % of a time or half a point of a share is chance.
 */
export function gainOf(figure: string, from: number, to: number): number {
  const chance = figure.endsWith('_ms') ? 0.03 * from : 0.005;
  return Math.abs(to - from) > chance ? Math.sign(to - from) * (DIRECTIONS[figure] ?? 0) : 0;
}
