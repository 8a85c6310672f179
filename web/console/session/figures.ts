/** These functions merge the pushes of the watched queues and agents into the state. */
import { sortedByName } from '../format/names';
import type { AgentsPush, AgentView, QueueView } from './me';
import type { State } from './store';

/** Returns the queues after a push. If all is true, the pushed queues replace the earlier ones. */
export function mergeQueues(state: State, changed: QueueView[], all: boolean): QueueView[] {
  const before = all ? [] : (state.queues ?? []);
  const byId = new Map([...before, ...changed].map((q) => [q.id, q]));
  return sortedByName([...byId.values()]);
}

/** Returns the agents and the wall after a push. If the push has `all`, it replaces the earlier ones. */
export function mergeAgents(state: State, push: AgentsPush): Pick<State, 'agents' | 'wall' | 'wallTeam'> {
  const { all, gone = [], wall, team } = push;
  const before = all ? null : state;
  const agents = new Map<string, AgentView>(before?.agents);
  for (const agent of push.agents) agents.set(agent.id, agent);
  for (const id of gone) agents.delete(id);
  const earlier = before?.wall?.page;
  const page = wall?.appended
    ? earlier?.filter((id) => agents.has(id)).concat(wall.page ?? [])
    : (wall?.page ?? earlier);
  return {
    agents,
    wall: wall ? { alerts: before?.wall?.alerts, ...wall, page } : (before?.wall ?? null),
    wallTeam: team ?? before?.wallTeam,
  };
}
