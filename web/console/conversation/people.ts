import type { Event, Named, Row } from '@parley/client';
import { resolved } from '../lists/groups';

/** A member of the team who takes part in a conversation. */
export interface Person extends Named {
  part: 'has' | 'had' | 'wrote' | 'noted';
}

/** The owner, then the other authors in the loaded messages. */
export function people(events: readonly Event[], row: Row): Person[] {
  const out = new Map<string, Person>();
  const ended = resolved(row) || row.status === 'closed';
  if (row.owner) out.set(row.owner.id, { ...row.owner, part: ended ? 'had' : 'has' });
  for (const { ev, body } of events) {
    if (ev !== 'message' || body.from.kind !== 'agent') continue;
    const { from, note } = body;
    const before = out.get(from.id);
    if (!before || (before.part === 'noted' && !note))
      out.set(from.id, { id: from.id, name: from.name, part: note ? 'noted' : 'wrote' });
  }
  return [...out.values()];
}
