import { csv, saveCsv } from '../files/csv';
import type { Live } from '../session/live';
import { type AgentView, presenceWord } from '../session/me';
import { inHand, type Today } from './alerts';
import { NO_CHATS } from './cells';
import type { Goal } from './goal';
import type { InboxRow } from './Inboxes';
import { t } from './locales';
import type { WallState } from './tiles';

type Line = (string | number)[];

const seconds = (since: number | undefined, now: number) =>
  since ? Math.max(0, Math.round((now - since) / 1000)) : '';

const todayHeadings = () => [t('serviceLevelToday'), t('answeredToday'), t('abandonedToday')];

const todayCells = (day: Today | undefined): Line =>
  day
    ? [day.all ? Number((day.within / day.all).toFixed(4)) : '', day.all - day.abandoned, day.abandoned]
    : ['', '', ''];

const goalCells = ({ service_level_goal: goal, service_level_ms: ms }: Goal = {}): Line =>
  goal && ms ? [goal / 100, ms / 1000] : ['', ''];

/** `inbox` is the name of the inbox whose conversations are counted. */
function queueLines({ queues, service, now }: WallState, inbox: string | undefined): Line[] {
  return [
    [
      t('queue'),
      t('statusWaiting'),
      t('oldestSeconds'),
      t('accepting'),
      t('freeAgents'),
      ...todayHeadings(),
      t('waitingTickets'),
      t('oldestTicketSeconds'),
      t('breachedNow'),
      t('goalColumn'),
      t('thresholdSeconds'),
      ...(inbox ? [t('wallInbox')] : []),
    ],
    ...queues.map((q) => [
      q.name,
      q.waiting,
      seconds(q.oldest_since, now),
      q.accepting,
      q.free,
      ...todayCells(service ? (service.queues.get(q.id) ?? NO_CHATS) : undefined),
      q.tickets ?? 0,
      seconds(q.oldest_ticket, now),
      q.breached ?? '',
      ...goalCells(q),
      ...(inbox ? [inbox] : []),
    ]),
  ];
}

function inboxLines(rows: readonly InboxRow[], now: number): Line[] {
  return [
    [
      t('wallInbox'),
      t('statusWaiting'),
      t('oldestSeconds'),
      t('waitingTickets'),
      t('breachedNow'),
      t('inHand'),
      ...todayHeadings(),
      t('goalColumn'),
      t('thresholdSeconds'),
    ],
    ...rows.map((row) => [
      row.name,
      row.waiting,
      seconds(row.oldest_since, now),
      row.tickets,
      row.overdue,
      row.assigned,
      ...todayCells(row.today),
      ...goalCells(row.goal),
    ]),
  ];
}

/** Saves the queues, or the inboxes if the wall is grouped by them, and the agents as a CSV file. Waits are in whole seconds. */
export function saveWall(
  live: Live,
  state: WallState,
  { inbox, inboxes, agents }: { inbox?: string; inboxes?: readonly InboxRow[]; agents: readonly AgentView[] },
): void {
  const { now } = state;
  const lines = [
    ...(inboxes ? inboxLines(inboxes, now) : queueLines(state, inbox)),
    [],
    [t('agent'), t('presence'), t('sinceSeconds'), t('inHand'), t('limit')],
    ...agents.map((a) => [a.name, presenceWord(a.presence, a.reason), seconds(a.since, now), inHand(a), a.limit]),
  ];
  saveCsv(live, `dashboard ${new Date(now).toISOString().slice(0, 16).replace(':', '')}.csv`, csv(lines));
}
