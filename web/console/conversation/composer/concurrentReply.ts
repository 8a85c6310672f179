import type { Event } from '@parley/client';
import { isAutomatic } from '../../format/author';

export interface ConcurrentReply {
  seq: number;
  name: string;
  at: number;
}

/** The newest public message of another agent or a program after since (server's time, 0 = nothing is being written). */
export function concurrentReply(events: readonly Event[], self: string, since: number): ConcurrentReply | undefined {
  if (since === 0) return undefined;
  for (let i = events.length - 1; i >= 0; i--) {
    const { ev, seq, at, body } = events[i]!;
    if (at < since) return undefined;
    if (ev !== 'message') continue;
    const { from, note } = body;
    if (from.kind !== 'customer' && from.id !== self && !isAutomatic(from) && !note)
      return { seq, name: from.name, at };
  }
  return undefined;
}
