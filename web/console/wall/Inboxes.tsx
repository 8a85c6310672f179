import type { Named } from '@parley/client';
import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { clock } from '../format/clock';
import { usePaged } from '../ui/Pager';
import { Skeleton } from '../ui/Placeholders';
import type { Today } from './alerts';
import { type BacklogSum, groupBy, queuesOfInbox, sumOf, type WallQueue } from './backlog';
import { BreachedCell, Cell, marked, NO_CHATS, StatusName, TodayCells, TodayHeadings } from './cells';
import { commonGoal, type Goal } from './goal';
import { listLink } from './links';
import { t } from './locales';
import { type Status, statusOf, waitTone, worstFirst } from './status';
import type { WallState } from './tiles';

export interface InboxRow extends Named, BacklogSum {
  /** The queues that have its conversations now, with the numbers of these. */
  queues: WallQueue[];
  today: Today | undefined;
  /** Known only if all queues have the same one, because today's chats of the inbox may have been in any of them. */
  goal: Goal | undefined;
}

/** Returns a row for each inbox; undefined until the backlog is known. `today` is by inbox. */
export function inboxRows(
  inboxes: readonly Named[],
  { queues, backlog }: Pick<WallState, 'queues' | 'backlog'>,
  today: ReadonlyMap<string, Today> | undefined,
): InboxRow[] | undefined {
  if (!backlog) return undefined;
  const [groups, goal] = [groupBy(backlog, 'inbox'), commonGoal(queues)];
  return inboxes.map(({ id, name }) => {
    const rows = groups.get(id) ?? [];
    const day = today && (today.get(id) ?? NO_CHATS);
    return { id, name, ...sumOf(rows), queues: queuesOfInbox(queues, rows), today: day, goal };
  });
}

/** A breach may be in a queue of which the reader sees only a team's conversations, so the inbox adds its own. */
const inboxStatus = (row: InboxRow, now: number): Status =>
  statusOf([...row.queues, { waiting: 0, reply_ms: 0, accepting: 0, breached: row.overdue }], now);

const PAGE = 40;

/** The conversations of each inbox, in whichever queue they are. */
export function Inboxes({
  rows,
  state: { backlogFailed, now },
  grouping,
}: {
  rows: readonly InboxRow[] | undefined;
  state: WallState;
  grouping: ReactNode;
}) {
  const sorted = worstFirst(rows ?? [], (row) => inboxStatus(row, now));
  const { shown, pager } = usePaged(sorted, PAGE, t('wallInboxes'));
  return (
    <section className="card wallq" aria-labelledby="wq">
      <div className="hd2">
        <h2 id="wq" className="grow">
          {t('wallInboxes')}
        </h2>
        {pager}
        {grouping}
      </div>
      {rows ? (
        <div className="wall-scroll">
          <table className="tbl blocks">
            <thead>
              <tr>
                <th>{t('wallInbox')}</th>
                <th className="r">{t('statusWaiting')}</th>
                <th className="r">{t('waitingTickets')}</th>
                <th className="r">{t('oldest')}</th>
                <th className="r">{t('breachedNow')}</th>
                <th className="r">{t('inHand')}</th>
                <TodayHeadings />
              </tr>
            </thead>
            <tbody>
              {shown.map((row) => (
                <Row key={row.id} row={row} now={now} />
              ))}
            </tbody>
          </table>
        </div>
      ) : backlogFailed ? (
        <p className="wall-note t-warn">{t('inboxFailed')}</p>
      ) : (
        <Skeleton rows={2} height={40} />
      )}
      <p className="wall-note meta">{t('agentsOfQueues')}</p>
    </section>
  );
}

function Row({ row, now }: { row: InboxRow; now: number }) {
  const { name } = row;
  const filters = { inbox: row.id };
  const tones = row.queues.map((q) => waitTone(q, now));
  const tone = tones.includes('bad') ? 'bad' : tones.includes('warn') ? 'warn' : '';
  const waiting = listLink('waiting', filters);
  return (
    <tr>
      <td>
        <Link to={`/wall?inbox=${row.id}`} className="q-name">
          <StatusName status={inboxStatus(row, now)} name={name} />
        </Link>
      </td>
      <Cell column={t('statusWaiting')} to={waiting} about={t('waitingIn', { queue: name })}>
        {marked(row.waiting, tone)}
      </Cell>
      <Cell column={t('waitingTickets')} to={listLink('tickets', filters)} about={t('ticketsIn', { queue: name })}>
        {row.tickets}
      </Cell>
      <Cell column={t('oldest')} to={row.oldest_since ? waiting : undefined} about={`${t('waitLongest')}, ${name}`}>
        {row.oldest_since ? marked(clock(now - row.oldest_since), tone) : t('noneNow')}
      </Cell>
      <BreachedCell n={row.overdue} {...{ name, filters }} />
      <Cell column={t('inHand')} to={listLink('withAgents', filters)} about={`${t('inHand')}, ${name}`}>
        {row.assigned}
      </Cell>
      <TodayCells today={row.today} goal={row.goal} {...{ name, filters }} />
    </tr>
  );
}
