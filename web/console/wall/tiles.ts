import { clock } from '../format/clock';
import { percent } from '../format/units';
import { unattendable, type WallSummary } from '../session/me';
import { UNKNOWN } from '../ui/Placeholders';
import { type Answered, oldTicket, type Ratings, satisfaction, serviceLevel, totals } from './alerts';
import { type Backlog, sumOf, type WallQueue } from './backlog';
import { commonGoal, type Goal, goalText, isBelowGoal } from './goal';
import { listLink, reportLink, waitingLink } from './links';
import { count, t } from './locales';
import { isUnstaffed, LATENESS, type QueueState, type Tone, waitTone } from './status';
import type { Exceeded, ThresholdFigure } from './thresholds';
import type { Scope } from './useScope';
import type { ServiceLevel } from './useServiceLevel';

/** One metric at the top of the wall or of a wall display. */
export interface Tile {
  name: string;
  value: string;
  of?: string;
  tone?: Tone;
  /** The first line has the tone and says why. Empty ones are left out. */
  lines: string[];
  /** Why the metric looks better than things are. */
  caveat?: string;
  /** The names of the queues in which the metric is beyond its alert threshold. */
  alert?: string;
  /** Undefined if no list has just what is counted. */
  to?: string;
}

/** Returns a share as a percentage, or the text for a metric that has no value. */
const percentOrNone = (share: number | undefined): string => (share === undefined ? t('noneNow') : percent(share));

type NamedQueue = QueueState & Goal & { name: string };

export function waitingTile(queues: readonly QueueState[], now: number): Tile {
  const waiting = queues.reduce((n, q) => n + q.waiting, 0);
  const tile = (tone: Tone, line: string) => ({
    name: t('statusWaiting'),
    value: String(waiting),
    tone,
    lines: [line],
  });
  const [unstaffed, late] = [queues.filter(isUnstaffed), queues.filter((q) => waitTone(q, now) === 'bad')];
  if (waiting === 0) return tile('', t('nobodyWaiting'));
  if (late.length > 0) return tile('bad', count('queuesBeyond', late.length));
  if (unstaffed.length > 0) return tile('bad', count('queuesUnstaffed', unstaffed.length));
  if (queues.every((q) => q.waiting === 0 || unattendable(q))) return tile('', t('waitForOpening'));
  // A waiting chat may be among the breached ones.
  return tile('', queues.every((q) => q.waiting === 0 || q.breached === 0) ? t('allWithin') : '');
}

export function longestWaitTile(queues: readonly NamedQueue[], now: number): Tile {
  const [oldest] = queues
    .filter((q) => q.oldest_since && !unattendable(q))
    .sort((a, b) => a.oldest_since! - b.oldest_since!);
  const tone = oldest ? waitTone(oldest, now) : '';
  return {
    name: t('waitLongest'),
    value: oldest ? clock(now - oldest.oldest_since!) : t('noneNow'),
    tone,
    lines: [tone ? t(LATENESS[tone]) : '', oldest?.name ?? ''],
  };
}

export function breachedTile(n: number | undefined, failed: boolean): Tile {
  return {
    name: t('breachedNow'),
    value: n === undefined ? UNKNOWN : String(n),
    tone: n ? 'bad' : failed ? 'warn' : '',
    lines: [failed ? t('backlogFailed') : n === undefined ? '' : t(n > 0 ? 'breachedMeans' : 'noneBreached')],
  };
}

export function serviceLevelTile(
  queues: readonly NamedQueue[],
  { today, lately }: { today: Answered; lately: Answered },
  now: number,
  queuesBelow = 0,
): Tile {
  const goal = commonGoal(queues);
  const below = goal ? isBelowGoal(today, goal) : queuesBelow > 0;
  const differ = queues.some((q) => q.service_level_goal) ? t('goalsDiffer') : '';
  const overdue = queues.some((q) => waitTone(q, now) === 'bad' || (q.waiting > 0 && q.breached));
  const uncounted = queues.some((q) => q.waiting > 0) ? 'lateNotCounted' : 'noChatsYet';
  return {
    name: t('serviceLevel'),
    value: percentOrNone(serviceLevel(today)),
    tone: below ? 'warn' : '',
    lines: [
      goal
        ? t(below ? 'belowGoalOf' : 'goalOf', { goal: goalText(goal) })
        : below
          ? count('queuesBelowGoal', queuesBelow)
          : differ,
      today.all ? t('lastHalfHour', { share: percentOrNone(serviceLevel(lately)) }) : t(uncounted),
    ],
    caveat: overdue && today.all ? t('lateNotCounted') : undefined,
  };
}

export function satisfactionTile(ratings: Omit<Ratings, 'bad'>): Tile {
  const { all, lately } = ratings;
  const lastHour = lately.all
    ? t('ratedLastHour', { share: percentOrNone(lately.within / lately.all), n: lately.all })
    : all
      ? t('noRatingsLastHour')
      : '';
  return {
    name: t('satisfaction'),
    value: percentOrNone(satisfaction(ratings)),
    lines: [all ? count('ratingsToday', all) : t('noRatings'), lastHour],
  };
}

/** What the wall knows of its scope. */
export interface WallState {
  scope: Scope | undefined;
  /** The id of the inbox whose conversations are counted. */
  inbox: string | undefined;
  queues: readonly WallQueue[];
  /** Of the queues of the scope, those to which the reader has access. */
  access: 'all' | 'some' | 'none';
  /** Of the scope, also of queues in which the reader sees only a team's conversations. */
  backlog: readonly Backlog[] | undefined;
  backlogFailed: boolean;
  /** The number of open chats of the team's members, in all queues. */
  withTeam: number | undefined;
  summary: WallSummary;
  ratings: Ratings | null;
  service: ServiceLevel | null;
  exceeded: readonly Exceeded[];
  now: number;
}

const OTHER_STATES = [
  ['break', 'nBreak'],
  ['call', 'nCall'],
  ['not_accepting', 'nNot'],
  ['offline', 'nOffline'],
] as const;

const unknown = (name: string, line = ''): Tile => ({ name, value: UNKNOWN, lines: [line] });

/** Returns the tiles of the wall. `agentsLink` is the address of the agents who are online. */
export function tilesOf(state: WallState, agentsLink: string): Tile[] {
  const { scope, inbox, queues, access, backlog, summary, ratings, service, exceeded, now } = state;
  const { waiting, attendable, oldest, tickets, oldestTicket, ...agents } = totals(queues, summary);
  // Lists and reports are of one queue or of all. The sums of several queues open nothing: the rows of the queues do.
  const [queue, ...more] = scope?.queues ?? [];
  const linked = (to: string) => (!scope || (queue && more.length === 0) ? to : undefined);
  const alert = (figure: ThresholdFigure) =>
    exceeded
      .filter((e) => e.figure === figure)
      .map((e) => e.about)
      .join(', ');
  const limited = (tile: Tile, line: string): Tile =>
    access === 'all' ? tile : { ...tile, lines: [...tile.lines, line] };
  const ofQueues = (tile: Tile, to: string | undefined, figure?: ThresholdFigure): Tile =>
    access === 'none'
      ? unknown(tile.name, t('noAccess'))
      : limited({ ...tile, to, alert: figure && alert(figure) }, t('yourQueuesOnly'));
  const sum = backlog && sumOf(backlog);
  const others = OTHER_STATES.flatMap(([p, word]) => (summary.counts[p] ? t(word, { n: summary.counts[p] }) : []));
  const ofAllInboxes = inbox ? t('ofAllInboxes') : '';
  const old = oldestTicket && !unattendable(oldestTicket) && oldTicket(oldestTicket.oldest_ticket, now);
  const queuesBelow = queues.filter((q) => isBelowGoal(service?.queues.get(q.id), q)).length;
  const rated = ratings ? satisfactionTile(ratings) : unknown(t('satisfaction'));
  const inQueues = waitingTile(queues, now);
  if (alert('waiting') && !inQueues.tone) inQueues.lines = [];
  return [
    ofQueues(inQueues, linked(waitingLink(queue, inbox, waiting, now)), 'waiting'),
    ofQueues(
      longestWaitTile(queues, now),
      oldest ? waitingLink(oldest.id, inbox, oldest.waiting, now) : linked(waitingLink(queue, inbox, waiting, now)),
      'wait_ms',
    ),
    limited(
      { ...breachedTile(sum?.overdue, state.backlogFailed), to: linked(listLink('breached', { queue, inbox })) },
      t('readableOnly'),
    ),
    ofQueues(
      service ? serviceLevelTile(queues, service, now, queuesBelow) : unknown(t('serviceLevel')),
      linked(reportLink('service_level', { queue, inbox })),
      'service_level',
    ),
    ofQueues(
      service
        ? {
            name: t('abandoned'),
            value: String(service.today.abandoned),
            of: t('ofN', { n: service.today.all }),
            lines: [t('chatsOfToday')],
          }
        : unknown(t('abandoned')),
      linked(reportLink('abandoned', { queue, inbox })),
      'abandoned',
    ),
    {
      name: t('accepting'),
      value: String(agents.accepting),
      of: t('ofHere', { here: agents.here }),
      tone: attendable > 0 && agents.accepting === 0 ? 'bad' : '',
      lines: [others.join(', ') || t(agents.here > 0 ? 'everybody' : 'nobodyAccepts'), ofAllInboxes],
      alert: alert('accepting'),
      to: agentsLink,
    },
    {
      name: t('freeSlots'),
      value: String(agents.free),
      of: t('ofN', { n: agents.limit }),
      tone: attendable > 0 && agents.free === 0 ? 'warn' : '',
      lines: [t(agents.free > 0 ? 'ofAccepting' : agents.limit === 0 ? 'nobodyAccepts' : 'allInUse'), ofAllInboxes],
      to: agentsLink,
    },
    limited(
      {
        name: t('inHand'),
        value: String((scope?.team ? state.withTeam : sum?.assigned) ?? UNKNOWN),
        lines: [t('openNow')],
        to: scope?.team
          ? listLink('withAgents', { team: scope.team, inbox })
          : linked(listLink('withAgents', { queue, inbox })),
      },
      t('readableOnly'),
    ),
    ofQueues(
      {
        name: t('waitingTickets'),
        value: String(tickets),
        tone: old ? 'warn' : '',
        lines: [
          oldestTicket ? t('oldestTicket', { time: clock(now - oldestTicket.oldest_ticket!) }) : t('ticketsWaiting'),
        ],
      },
      linked(listLink('tickets', { queue, inbox })),
    ),
    scope?.team
      ? { ...rated, to: reportLink('satisfaction', { by: 'agent', team: scope.team, inbox }) }
      : ofQueues(rated, linked(reportLink('satisfaction', { queue, inbox }))),
  ];
}
