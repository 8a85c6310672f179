import type { Live } from '../session/live';

type Of = Pick<Live, 'kept' | 'session' | 'now'>;

/** How many conversations are remembered. */
const MOST = 200;

const nameOf = (live: Of) => `parley.looked.${live.session.agent.id}`;

/** When the agent last looked at each conversation in this browser, by its id. */
export const lookedAt = (live: Of): Map<string, number> =>
  new Map(JSON.parse(live.kept.get(nameOf(live)) ?? '[]') as [string, number][]);

/** Remembers that the agent looks at a conversation, or has just stopped. */
export function look(live: Of, conv: string): void {
  leftAt(live);
  const all = lookedAt(live);
  all.delete(conv);
  live.kept.set(nameOf(live), JSON.stringify([...all, [conv, live.now()]].slice(-MOST)));
}

const left = new WeakMap<Of, number>();

/** When the agent last looked at any conversation before this page was loaded; 0 = never in this browser. */
export function leftAt(live: Of): number {
  if (!left.has(live)) left.set(live, Math.max(0, ...lookedAt(live).values()));
  return left.get(live)!;
}
