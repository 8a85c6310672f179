import type { Event } from '@parley/client';
import { withNames } from './mentions';

/**
 * The newest note that a supervisor wrote to this agent only, until the agent has written again; undefined if there is
 * none.
 */
export function whisper(
  events: readonly Event[],
  self: string,
): { seq: number; name: string; text: string } | undefined {
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, seq, body } = events[i]!;
    if (ev !== 'message' || body.tool) continue;
    const { from, to, text, mentions, deleted } = body;
    if (from.kind === 'agent' && from.id === self) return undefined;
    if (to?.id === self && !deleted) return { seq, name: from.name, text: withNames(text, mentions) };
  }
  return undefined;
}
