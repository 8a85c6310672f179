import { clock, moment } from '../format/clock';
import { compareNames } from '../format/names';
import type { ListRow } from '../lists/listTypes';
import {
  absence,
  type AgentView,
  effectivePresence,
  presenceWord,
  type QueueView,
  replyLimit,
  unattendable,
  waitingIn,
  type WallSummary,
} from '../session/me';
import { count, t } from './locales';

/** What needs a supervisor now. It is computed from the current figures, so an entry disappears with its cause. */
export interface Alert {
  key: string;
  /** Empty: only information, which nobody has to act on now. */
  tone: 'bad' | 'warn' | '';
  icon: string;
  /** The customer, queue or agent. */
  about: string;
  /** The problem, with a place for `{name}`. */
  words: string;
  /** Server's time at which it happened, or with `lasts` since when it lasts, if known. */
  since?: number;
  lasts?: boolean;
  /** Says that an SLA target is overdue, and of which policy. */
  breached?: string;
}

/** A conversation in which somebody has to act. */
export interface Unattended extends Alert {
  row: ListRow;
  since: number;
}

/** A queue or an agent, with the address of the page that helps and the label of its button. */
export interface Hint extends Alert {
  to: string;
  act: string;
  /** An agent whose status a supervisor may want to change. */
  agent?: AgentView;
  /** A queue or an agent whose conversations can be moved. */
  move?: { queue: string } | { owner: string };
}

/** The page formats the name. */
const name = '{name}';

/** From this age a ticket without an answer is shown as old. */
const OLD_TICKET_MS = 24 * 3_600_000;

export const oldTicket = (since: number | undefined, now: number): boolean =>
  since !== undefined && now - since >= OLD_TICKET_MS;

const isOverdue = (due: number | undefined, now: number): due is number => due !== undefined && now >= due;

/**
 * Conversations with an overdue SLA target, whatever their status. Then customers who wait for longer than their queue
 * allows or for somebody who is not there, and old tickets. In both groups the longest wait comes first.
 */
export function unattended(
  rows: readonly ListRow[],
  queues: readonly QueueView[],
  agents: readonly AgentView[],
  now: number,
): Unattended[] {
  const out = rows.flatMap((row): Unattended | [] => {
    const [reply, resolution] = [row.reply_due, row.resolve_due];
    const about = { key: row.conv, row, about: row.name || row.email || `#${row.number}` };
    const since = row.unanswered_since ?? (row.status === 'new' ? row.queued_at : undefined);
    const need = since === undefined ? undefined : waitOf(row, since, queues, agents, now);
    if (!isOverdue(reply, now) && !isOverdue(resolution, now))
      return need ? { ...about, ...need, since: since!, lasts: true } : [];
    const breached = row.policy ? t('breachedPolicy', { policy: row.policy }) : t('breachedChip');
    const breach = { ...about, breached, tone: 'bad', icon: 'oct' } as const;
    if (!isOverdue(reply, now)) return { ...breach, words: t('needResolve', { name }), since: resolution! };
    const words =
      need?.words ??
      (row.status === 'open' && row.owner
        ? t('needAnswer', { name, agent: row.owner.name })
        : t('needReply', { name, queue: row.queue.name }));
    return { ...breach, words, since: since ?? reply, lasts: since !== undefined };
  });
  return out.sort((a, b) => Number(!a.breached) - Number(!b.breached) || a.since - b.since);
}

/** Says why a customer's wait needs a supervisor. A queue that is closed needs none while nobody can answer. */
function waitOf(
  row: ListRow,
  since: number,
  queues: readonly QueueView[],
  agents: readonly AgentView[],
  now: number,
): Pick<Alert, 'tone' | 'icon' | 'words'> | undefined {
  if (row.status !== 'new' && row.status !== 'open') return undefined;
  const queue = queues.find((q) => q.id === row.queue.id);
  const agent = agents.find((a) => a.id === row.owner?.id);
  if ((row.status === 'new' || !agent || absence(agent)) && unattendable(queue)) return undefined;
  if (row.kind === 'ticket') {
    const words = t('needTicket', { name, queue: row.queue.name });
    return oldTicket(since, now) ? { tone: 'warn', icon: 'note', words } : undefined;
  }
  if (row.status === 'open') {
    if (!agent || !absence(agent)) return undefined;
    const state = presenceWord(effectivePresence(agent), agent.reason);
    return { tone: 'bad', icon: 'user', words: t('needAnswerAbsent', { name, agent: agent.name, state }) };
  }
  if (queue?.accepting === 0)
    return { tone: 'bad', icon: 'user', words: t('needNobody', { name, queue: row.queue.name }) };
  const limit = replyLimit(queues, row.queue.id);
  const words = t('needLate', { name, queue: row.queue.name, time: clock(limit) });
  return now >= since + limit ? { tone: 'bad', icon: 'oct', words } : undefined;
}

/** The ratings of a day: all of them, the good ones, and the conversations with a bad one. */
export interface Ratings {
  all: number;
  good: number;
  bad: readonly ListRow[];
  /** Those of the last hour; within are the good ones. */
  lately: Answered;
}

/** The share of good ratings, 0 to 1; undefined if there is no rating. */
export const satisfaction = (r: Pick<Ratings, 'all' | 'good'> | null): number | undefined =>
  r?.all ? r.good / r.all : undefined;

/** Chats that got an agent within the limit, and all that got one or were abandoned. */
export interface Answered {
  within: number;
  all: number;
}

/** The chats of today. */
export interface Today extends Answered {
  abandoned: number;
}

/** Adds up the queues of a report on the service level. */
export function answeredOf(rows: readonly { count: number; of?: number }[]): Answered {
  return { within: rows.reduce((n, r) => n + r.count, 0), all: rows.reduce((n, r) => n + (r.of ?? 0), 0) };
}

type QueueRow = { key?: string; count: number; of?: number };

/**
 * Joins the reports on the service level and on abandoned chats. A chat may have ended between the two answers, so the
 * total is that of the service level.
 */
export function todayByQueue(level: readonly QueueRow[], abandoned: readonly QueueRow[]): Map<string, Today> {
  const left = new Map(abandoned.map((r) => [r.key, r.count]));
  return new Map(
    level.map(({ key, count: within, of: all = 0 }) => [
      key!,
      { within, all, abandoned: Math.min(left.get(key) ?? 0, all - within) },
    ]),
  );
}

/** The service level, 0 to 1; undefined if there was no chat. */
export const serviceLevel = (a: Answered | undefined): number | undefined => (a?.all ? a.within / a.all : undefined);

/** Conversations with a bad rating, the newest rating first. */
export function ratedBad(rows: readonly ListRow[]): Unattended[] {
  return rows
    .map((row): Unattended => ({
      key: row.conv,
      row,
      tone: 'bad',
      icon: 'sad',
      about: row.name || `#${row.number}`,
      words: t('needRatedBad', { name, agent: row.owner?.name ?? '' }),
      since: row.rated_at ?? row.active_at,
    }))
    .sort((a, b) => b.since - a.since);
}

/** Of entries whose beginning is not known. */
const LAST = Number.MAX_SAFE_INTEGER;

/**
 * Queues without a free slot, and agents who missed offers or lost the connection; at the end closed queues in which
 * somebody waits.
 */
export function hints(
  queues: readonly QueueView[],
  agents: readonly AgentView[],
  link = (presence: AgentView['presence']) => `/wall?state=${presence}`,
): Hint[] {
  const out: Hint[] = [];
  const quiet: Hint[] = [];
  for (const q of queues) {
    const n = q.waiting + (q.tickets ?? 0);
    if (n > 0 && unattendable(q)) {
      const words = q.opens_at ? t('needClosed', { name, n, time: moment(q.opens_at) }) : t('needShut', { name, n });
      quiet.push({
        key: `closed-${q.id}`,
        tone: '',
        icon: 'moon',
        about: q.name,
        words,
        to: q.waiting > 0 ? `/queues/${q.id}` : `/all?kind=ticket&status=new&queue=${q.id}`,
        act: t('showQueue'),
        move: { queue: q.id },
      });
    }
    if (q.waiting > 0 && q.accepting > 0 && q.free === 0) {
      out.push({
        key: `full-${q.id}`,
        tone: 'warn',
        icon: 'warn',
        about: q.name,
        words: t('needFull', { name, n: q.waiting }),
        to: `/queues/${q.id}`,
        act: t('showQueue'),
        move: { queue: q.id },
      });
    }
  }
  for (const a of agents) {
    const move = inHand(a) > 0 ? { owner: a.id } : undefined;
    if (a.presence === 'break' && a.reason === 'missed_offers') {
      out.push({
        key: `missed-${a.id}`,
        tone: 'warn',
        icon: 'pause',
        about: a.name,
        words: t('needMissed', { name }),
        since: a.since,
        to: link('break'),
        act: t('showBreaks'),
        agent: a,
        move,
      });
    } else if (a.unreported) {
      out.push({
        key: `call-${a.id}`,
        tone: 'warn',
        icon: 'warn',
        about: a.name,
        words: t('needCallEnd', { name }),
        since: a.since,
        to: link(effectivePresence(a)),
        act: t('showAgents'),
        agent: a,
      });
    } else if (!a.connected && move) {
      out.push({
        key: `cut-${a.id}`,
        tone: 'warn',
        icon: 'cutoff',
        about: a.name,
        words: count(a.presence === 'offline' ? 'needOffline' : 'needCut', inHand(a), { name }),
        to: link(effectivePresence(a)),
        act: t('showAgents'),
        agent: a.presence === 'offline' ? undefined : a,
        move,
      });
    }
  }
  return [...out.sort((a, b) => (a.since ?? LAST) - (b.since ?? LAST) || compareNames(a.about, b.about)), ...quiet];
}

const ORDER: AgentView['presence'][] = ['accepting', 'call', 'break', 'not_accepting', 'offline'];

/** Agents who need somebody first, then by presence, the fuller ones first. */
export function byNeed(agents: readonly AgentView[]): AgentView[] {
  const need = (a: AgentView) =>
    (a.presence === 'break' && a.reason === 'missed_offers') || (!a.connected && a.presence !== 'offline') ? 0 : 1;
  const load = (a: AgentView) => (a.limit > 0 ? a.workload / a.limit : 0);
  return [...agents].sort(
    (a, b) =>
      need(a) - need(b) ||
      ORDER.indexOf(a.presence) - ORDER.indexOf(b.presence) ||
      load(b) - load(a) ||
      compareNames(a.name, b.name),
  );
}

/** Conversations that an agent has. An offer also takes up a slot, but its customer still waits. */
export const inHand = (a: AgentView): number => Math.max(0, a.workload - (a.offered ?? 0));

export interface Totals {
  waiting: number;
  /** Those of `waiting` that somebody can answer now. `oldest` is one of their queues. */
  attendable: number;
  oldest: QueueView | undefined;
  tickets: number;
  /** The queue with the oldest ticket that waits. */
  oldestTicket: QueueView | undefined;
  accepting: number;
  here: number;
  free: number;
  limit: number;
}

/**
 * Whether somebody has waited for an agent for longer than the queue allows. Where nobody answers at present, nobody is
 * late.
 */
export const isLate =
  (now: number) =>
  (q: QueueView): boolean =>
    !unattendable(q) && q.oldest_since !== undefined && now - q.oldest_since >= q.reply_ms;

/** The number of agents in the scope of a wall. */
export const headcount = ({ counts }: WallSummary): number => Object.values(counts).reduce((sum, n) => sum + n, 0);

/** The figures of the wall, computed from the two views. */
export function totals(queues: readonly QueueView[], agents: WallSummary): Totals {
  const attended = queues.filter((q) => !unattendable(q));
  const first = (all: readonly QueueView[], since: (q: QueueView) => number | undefined) =>
    all.filter((q) => since(q) !== undefined).sort((a, b) => since(a)! - since(b)!)[0];
  return {
    waiting: waitingIn(queues) ?? 0,
    attendable: waitingIn(attended) ?? 0,
    oldest: first(attended, (q) => q.oldest_since),
    tickets: queues.reduce((n, q) => n + (q.tickets ?? 0), 0),
    oldestTicket: first(queues, (q) => q.oldest_ticket),
    accepting: agents.counts.accepting ?? 0,
    here: headcount(agents) - (agents.counts.offline ?? 0),
    free: agents.free,
    limit: agents.slots,
  };
}
