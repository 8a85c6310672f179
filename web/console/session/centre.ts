import type { AnswerOf, Centre, Named, Row } from '@parley/client';
import { compareNames, sortedByName } from '../format/names';
import type { Attribute, Config, Label } from '../settings/model/config';

export type ConsoleConfig = NonNullable<AnswerOf<'short_config'>['config']>;
export type Colleague = ConsoleConfig['agents'][number];
export type Inbox = NonNullable<ConsoleConfig['inboxes']>[number];

/** A team that is not archived. */
export interface Team extends Named {
  /** The agent is one of its supervisors. */
  supervised: boolean;
  /** Ids of the known members who are not deactivated. */
  members: readonly string[];
}

/** What describes conversations and customers (F28, F86). */
export interface Properties {
  labels: readonly Label[];
  attributes: readonly Attribute[];
  /** Keys of the attributes that a queue requires before a conversation is resolved, by queue. */
  required: Readonly<Record<string, readonly string[]>>;
  /** The page knows only some of the centre's agents; see `Directory`. */
  partial: boolean;
  /** Ids of the known agents who serve a queue, by queue. Queues that have no members are left out. */
  members: Readonly<Record<string, readonly string[]>>;
  /** Ids of the known agents who see the conversations of every queue. */
  seeAll: readonly string[];
  /** Ids of the known agents whose role does not allow answering customers. */
  cannotReply?: readonly string[];
  /** First those that the agent supervises. */
  teams: readonly Team[];
  /** Ids of the queues that are archived. Their names are still needed for past conversations. */
  archived?: readonly string[];
  /** Names of the skills that agents have. */
  skills: readonly string[];
  /** The panels of the company's own systems (F88). */
  panels?: Config['panels'];
  /** By name. */
  inboxes?: readonly Inbox[];
  /** Their names are still needed for past conversations. */
  archivedInboxes?: readonly Inbox[];
  /** Ids of the inboxes that have an active bot. */
  botInboxes?: readonly string[];
  /** The public aliases of the known agents, by id. */
  aliases?: Readonly<Record<string, string | undefined>>;
}

/** The parts of the state that follow from the configuration and the agents that are known. */
export function namesOf(
  config: ConsoleConfig,
  known: readonly Colleague[],
): { centre: Centre; former: Named[]; properties: Properties } {
  const { centre, labels = [], attributes = [], required, skills = [], panels, inboxes, unserved = [] } = config;
  const active = known.filter((a) => !a.deactivated);
  const members: Record<string, string[]> = {};
  for (const { id } of centre.queues) if (!unserved.includes(id)) members[id] = [];
  for (const a of active) for (const queue of a.queues ?? []) members[queue]?.push(a.id);
  const seeAll = active.filter((a) => a.sees_all).map((a) => a.id);
  const inTeam: Record<string, string[]> = {};
  for (const a of active) for (const team of a.teams ?? []) (inTeam[team] ??= []).push(a.id);
  const teams = (config.teams ?? [])
    .map(({ id, name }) => ({
      id,
      name,
      supervised: config.supervised_teams?.includes(id) === true,
      members: inTeam[id] ?? [],
    }))
    .sort((a, b) => Number(b.supervised) - Number(a.supervised) || compareNames(a.name, b.name));
  const partial = config.more_agents === true;
  return {
    centre: {
      ...centre,
      queues: sortedByName(centre.queues),
      agents: active.map(({ id, name, role }) => ({ id, name, role })),
    },
    former: known.filter((a) => a.deactivated).map(({ id, name }) => ({ id, name })),
    properties: {
      labels: sortedByName(labels),
      attributes: sortedByName(attributes),
      required,
      partial,
      members,
      seeAll,
      cannotReply: active.filter((a) => a.cannot_reply).map((a) => a.id),
      teams,
      archived: config.archived,
      skills: skills.toSorted(compareNames),
      panels: panels && sortedByName(panels),
      inboxes: inboxes && sortedByName(inboxes.filter((i) => !i.archived)),
      archivedInboxes: inboxes?.filter((i) => i.archived),
      botInboxes: config.bot_inboxes ?? [],
      aliases: Object.fromEntries(known.map((a) => [a.id, a.public_name])),
    },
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
