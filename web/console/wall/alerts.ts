import { clock, moment } from '../format/clock';
import type { ListRow } from '../lists/listTypes';
import {
  absence,
  type AgentView,
  effectivePresence,
  presenceWord,
  type QueueView,
  replyDue,
  replyLimit,
  unattendable,
  waitingIn,
  type WallSummary,
} from '../session/me';
import { t } from './locales';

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

/**
 * Customers who wait for longer than their queue allows, or for somebody who is not there, tickets that are old, and
 * conversations that should have been resolved; the longest wait first.
 * Those of a queue that is closed are left out while nobody can answer them.
 */
export function unattended(
  rows: readonly ListRow[],
  queues: readonly QueueView[],
  agents: readonly AgentView[],
  now: number,
): Unattended[] {
  const out: Unattended[] = [];
  for (const row of rows) {
    if (row.resolve_due !== undefined && now >= row.resolve_due)
      out.push({
        key: `${row.conv} resolve`,
        row,
        about: row.name || `#${row.number}`,
        tone: 'warn',
        icon: 'stResolved',
        words: t('needResolve', { name }),
        since: row.resolve_due,
      });
    const since = row.unanswered_since ?? (row.status === 'new' ? row.queued_at : undefined);
    if (since === undefined || (row.status !== 'new' && row.status !== 'open')) continue;
    const queue = queues.find((q) => q.id === row.queue.id);
    const limit = replyLimit(queues, row.queue.id);
    const about = { key: row.conv, row, since, lasts: true, about: row.name || row.email || `#${row.number}` };
    const { due } = row.status === 'new' ? { due: since + limit } : replyDue(row);
    const late = now >= due;
    const agent = agents.find((a) => a.id === row.owner?.id);
    if ((row.status === 'new' || !agent || absence(agent)) && unattendable(queue)) continue;
    if (row.kind === 'ticket') {
      if (oldTicket(since, now))
        out.push({ ...about, tone: 'warn', icon: 'note', words: t('needTicket', { name, queue: row.queue.name }) });
    } else if (row.status === 'new') {
      if (queue?.accepting === 0)
        out.push({ ...about, tone: 'bad', icon: 'user', words: t('needNobody', { name, queue: row.queue.name }) });
      else if (late)
        out.push({
          ...about,
          tone: 'bad',
          icon: 'oct',
          words: t('needLate', { name, queue: row.queue.name, time: clock(limit) }),
        });
    } else if (agent && absence(agent)) {
      const state = presenceWord(effectivePresence(agent), agent.reason);
      out.push({
        ...about,
        tone: 'bad',
        icon: 'user',
        words: t('needAnswerAbsent', { name, agent: agent.name, state }),
      });
    } else if (late) {
      out.push({
        ...about,
        tone: 'warn',
        icon: 'clock',
        words: t('needAnswer', { name, agent: row.owner?.name ?? '' }),
      });
    }
  }
  return out.sort((a, b) => a.since - b.since);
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
        words: t(a.presence === 'offline' ? 'needOffline' : 'needCut', { name, n: inHand(a) }),
        to: link(effectivePresence(a)),
        act: t('showAgents'),
        agent: a.presence === 'offline' ? undefined : a,
        move,
      });
    }
  }
  return [...out.sort((a, b) => (a.since ?? LAST) - (b.since ?? LAST) || a.about.localeCompare(b.about)), ...quiet];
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
      a.name.localeCompare(b.name),
  );
}

/** Conversations that an agent has. An offer also takes up a slot, but its customer still waits. */
export const inHand = (a: AgentView): number => Math.max(0, a.workload - (a.offered ?? 0));

export interface Totals {
  waiting: number;
  /** Those of `waiting` that somebody can answer now. The next two are about the same queues. */
  attendable: number;
  late: number;
  oldest: QueueView | undefined;
  tickets: number;
  /** The queue with the oldest ticket that waits. */
  oldestTicket: QueueView | undefined;
  accepting: number;
  here: number;
  free: number;
  limit: number;
  inHand: number;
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
export function totals(queues: readonly QueueView[], agents: WallSummary, now: number): Totals {
  const attended = queues.filter((q) => !unattendable(q));
  const first = (all: readonly QueueView[], since: (q: QueueView) => number | undefined) =>
    all.filter((q) => since(q) !== undefined).sort((a, b) => since(a)! - since(b)!)[0];
  return {
    waiting: waitingIn(queues) ?? 0,
    attendable: waitingIn(attended) ?? 0,
    late: queues.filter(isLate(now)).length,
    oldest: first(attended, (q) => q.oldest_since),
    tickets: queues.reduce((n, q) => n + (q.tickets ?? 0), 0),
    oldestTicket: first(queues, (q) => q.oldest_ticket),
    accepting: agents.counts.accepting ?? 0,
    here: headcount(agents) - (agents.counts.offline ?? 0),
    free: agents.free,
    limit: agents.slots,
    inHand: agents.in_hand,
  };
}
