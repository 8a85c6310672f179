import { type Config, type Key, keyOf, kindOf, type Queue } from './config';
import type { Edits } from './edits';

/** One write of a save. */
export interface Step {
  key: Key;
  /** Changed fields that keep their saved value, because a later step writes them. */
  later?: readonly string[];
}

/**
 * Returns the writes of a save in an order that the server accepts. self is the agent who saves.
 *
 * - A queue is created or restored before anything leads to it, and archived when nothing does any more. Its other
 *   changes are written before its members leave, so that their conversations follow a new fallback queue.
 * - New administrators come before other agents, so that the last administrator can give up the role.
 * - Teams follow their agents.
 * - The user's own account comes last, because the user may not be allowed to write anything after it. Only the user's
 *   memberships come before the archiving.
 */
export function saveOrder(config: Config, edits: Edits, self: string): Step[] {
  const own = keyOf('agent', self);
  const keys = edits.keys;
  const changed = (key: Key) => Object.keys(edits.objects.get(key) ?? {});
  const queues = targetsFirst(config, edits);
  const archived = queues.filter((key) => !edits.fresh.has(key) && edits.edit(key, 'archived')?.now);
  const turn = (key: Key) => {
    if (kindOf(key) !== 'agent') return kindOf(key) === 'team' ? 3 : 0;
    return edits.edit(key, 'role')?.now === 'administrator' ? 1 : 2;
  };
  const nextQueue = queues.values();
  const steps: Step[] = keys
    .filter((key) => key !== own)
    .map((key) => (kindOf(key) === 'queue' ? nextQueue.next().value! : key))
    .sort((a, b) => turn(a) - turn(b))
    .filter((key) => !archived.includes(key) || changed(key).length > 1)
    .map((key) => (archived.includes(key) ? { key, later: ['archived'] } : { key }));
  const leavesFirst = archived.length > 0 && changed(own).includes('queues');
  const later = changed(own).filter((name) => !leavesFirst || name !== 'queues');
  if (leavesFirst) steps.push({ key: own, later });
  steps.push(...archived.toReversed().map((key) => ({ key })));
  if (later.length > 0) steps.push({ key: own });
  return steps;
}

/** Returns the changed queues, each after those that are its fallback or in its overflow. */
function targetsFirst(config: Config, edits: Edits): Key[] {
  const queues = edits.keys.filter((key) => kindOf(key) === 'queue');
  const unvisited = new Set(queues);
  const visit = (key: Key): Key[] => {
    if (!unvisited.delete(key)) return [];
    const queue = edits.of(config, key) as Partial<Queue> | undefined;
    const targets = [queue?.fallback, ...(queue?.overflow ?? []).map((step) => step.queue)];
    return [...targets.flatMap((id) => visit(keyOf('queue', id))), key];
  };
  return queues.flatMap(visit);
}
