import type { Centre, Named, Row } from '@parley/client';
import type { Attribute, Config, Label } from '../settings/model/config';
import { skillNames } from '../skills/skills';

/** What describes conversations and customers (F28, F86). */
export interface Properties {
  labels: readonly Label[];
  attributes: readonly Attribute[];
  /** Keys of the attributes that a queue requires before a conversation is resolved, by queue. */
  required: Readonly<Record<string, readonly string[]>>;
  /** Ids of the agents who serve a queue, by queue. */
  members: Readonly<Record<string, readonly string[]>>;
  /** Ids of the agents who see the conversations of every queue. */
  seeAll: readonly string[];
  /** Names of the skills that agents have. */
  skills: readonly string[];
  /** The panels of the company's own systems (F88). */
  panels?: Config['panels'];
  /** Ids of the inboxes that have an active bot. */
  botInboxes?: readonly string[];
}

/**
 * The names in a configuration: those that hello contains (service/wire/agent.go), deactivated agents, labels and
 * attributes.
 */
export function namesOf({ settings, queues, agents, labels, attributes, panels, assistant, inboxes, bots }: Config): {
  centre: Centre;
  former: Named[];
  properties: Properties;
} {
  const centre = {
    name: settings.name,
    zone: settings.zone || 'UTC',
    queues: queues.map(({ id, name }) => ({ id, name })),
    agents: agents.filter((a) => !a.deactivated).map(({ id, name, role }) => ({ id, name, role })),
    break_reasons: (settings.break_reasons ?? []).map((name) => ({ id: name, name })),
    ...(assistant && { assistant }),
  };
  const required = Object.fromEntries(queues.map((q) => [q.id, q.required_attributes ?? []]));
  const members = Object.fromEntries(
    queues.map((q) => [q.id, agents.filter((a) => a.queues?.some((m) => m.queue === q.id)).map((a) => a.id)]),
  );
  const seeAll = agents
    .filter((a) => settings.open_conversations || (a.role !== 'agent' && a.access !== 'own_queues'))
    .map((a) => a.id);
  const botInboxes = bots && inboxes.filter((i) => bots.some((b) => b.id === i.bot && !b.disabled)).map((i) => i.id!);
  return {
    centre,
    former: agents.filter((a) => a.deactivated).map(({ id, name }) => ({ id, name })),
    properties: { labels, attributes, required, members, seeAll, skills: skillNames(agents), panels, botInboxes },
  };
}

type Names = ReadonlyMap<string, string>;

/** The object with its current name, or the same object if nothing has changed. */
function renamed<T extends Named>(one: T, names: Names): T {
  const name = names.get(one.id) ?? one.name;
  return name === one.name ? one : { ...one, name };
}

export function renameCentre(centre: Centre, names: Names): Centre {
  return {
    ...centre,
    queues: centre.queues.map((q) => renamed(q, names)),
    agents: centre.agents.map((a) => renamed(a, names)),
  };
}

export function renameRow(row: Row, names: Names): Row {
  let next = row;
  for (const field of ['queue', 'owner', 'offered_to'] as const) {
    const [old, now] = [row[field], row[field] && renamed(row[field], names)];
    if (now !== old) next = { ...next, [field]: now };
  }
  return next;
}
