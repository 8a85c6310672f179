import { type ReactNode, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { waitRange } from '../../kit/waitrange';
import { clock } from '../format/clock';
import { type QueueView, unattendable } from '../session/me';
import { allows } from '../session/role';
import { skillsText } from '../skills/skills';
import { Shut } from '../supervise/lazyShut';
import { ClosedMark } from '../ui/ClosedMark';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { PopItem, PopMenu } from '../ui/PopMenu';
import { rich } from '../ui/rich';
import { RowBoundary } from '../ui/RowBoundary';
import { oldTicket } from './alerts';
import type { WallQueue } from './backlog';
import { BreachedCell, Cell, marked, NO_CHATS, StatusName, TodayCells, TodayHeadings } from './cells';
import { listLink, waitingLink } from './links';
import { count, t } from './locales';
import { isUnstaffed, type Status, statusOf, type Tone, waitTone, worstFirst } from './status';
import type { ThresholdFigure } from './thresholds';
import type { WallState } from './tiles';
import { useAcceptingLink } from './useScope';

/** Rows of a page. */
const PAGE = 40;

function queueStatus(q: WallQueue, { exceeded, now }: WallState): Status {
  const alerted = exceeded.some((e) => e.queue === q.id);
  return statusOf([q], now, alerted);
}

export function Queues({ state, grouping }: { state: WallState; grouping: ReactNode }) {
  const queues = worstFirst(state.queues, (q) => queueStatus(q, state));
  const { shown, pager } = usePaged(queues, PAGE, t('queues'));
  return (
    <section className="card wallq" aria-labelledby="wq">
      <div className="hd2">
        <h2 id="wq" className="grow">
          {t('queues')}
        </h2>
        {pager}
        <ThresholdMenu queues={shown.filter((q) => q.manages && allows('queue.manage'))} />
        {grouping}
      </div>
      {queues.length > 0 ? (
        <div className="wall-scroll">
          <QueueTable queues={shown} state={state} />
        </div>
      ) : (
        <p className="wall-note meta">
          {t(state.access === 'none' ? 'noQueueAccess' : state.inbox ? 'noQueuesOfInbox' : 'noQueues')}
        </p>
      )}
      {state.inbox && queues.length > 0 && <p className="wall-note meta">{t('sharedByInboxes')}</p>}
    </section>
  );
}

/** Leads to the thresholds of a queue, which are among its settings. */
function ThresholdMenu({ queues }: { queues: readonly QueueView[] }) {
  const navigate = useNavigate();
  const [open, setOpen] = useState(false);
  if (queues.length === 0) return null;
  const button = (
    <button
      type="button"
      className="btn sm ghost"
      aria-haspopup="menu"
      aria-expanded={open}
      onClick={() => setOpen(!open)}
    >
      <Icon name="bell" className="sm" />
      {t('setThresholds')}
    </button>
  );
  return (
    <PopMenu open={open} setOpen={setOpen} label={t('setThresholds')} end target={button}>
      {queues.map((q) => (
        <PopItem key={q.id} onClick={() => void navigate(`/settings/queues/${q.id}#alerts`)}>
          <bdi>{q.name}</bdi>
        </PopItem>
      ))}
    </PopMenu>
  );
}

/**
 * The queues as a table. On a phone each row becomes a block with labelled figures, so that nothing scrolls
 * horizontally.
 */
function QueueTable({ queues, state }: { queues: readonly WallQueue[]; state: WallState }) {
  const tickets = queues.some((q) => q.tickets);
  return (
    <table className="tbl blocks">
      <thead>
        <tr>
          <th>{t('queue')}</th>
          <th className="r">{t('statusWaiting')}</th>
          {tickets && <th className="r">{t('waitingTickets')}</th>}
          <th className="r">{t('oldest')}</th>
          <th className="r">{t('breachedNow')}</th>
          <th className="r">{t('accepting')}</th>
          <th className="r">{t('freeAgents')}</th>
          <TodayHeadings />
        </tr>
      </thead>
      <tbody>
        {queues.map((q) => (
          <RowBoundary key={q.id} as="tr">
            <QueueRow q={q} state={state} tickets={tickets} />
          </RowBoundary>
        ))}
      </tbody>
    </table>
  );
}

function QueueRow({ q, state, tickets }: { q: WallQueue; state: WallState; tickets: boolean }) {
  const { inbox, service, now } = state;
  const acceptingLink = useAcceptingLink();
  const { name } = q;
  const filters = { queue: q.id, inbox };
  const exceeded = state.exceeded.filter((e) => e.queue === q.id).map((e) => e.figure);
  const shown = (figure: ThresholdFigure, value: ReactNode, tone: Tone) =>
    marked(value, exceeded.includes(figure) ? 'bad' : tone);
  const tone = waitTone(q, now);
  const waiting = waitingLink(q.id, inbox, q.waiting, now);
  const old = !unattendable(q) && oldTicket(q.oldest_ticket, now);
  return (
    <tr>
      <td>
        <div className="q-cell">
          <Link to={`/queues/${q.id}`} className="q-name">
            <StatusName status={queueStatus(q, state)} name={name} />
            <ClosedMark q={q} />
          </Link>
          <Shut q={q} as="icon" />
        </div>
        {q.by_hand && (
          <div className="meta by-hand">
            <Shut q={q} as="state" />
          </div>
        )}
        {q.lacks?.map(({ skills, waiting: n }, i) => (
          <div key={i} className="meta t-warn lacks">
            {rich(count('waitForSkills', n), { skills: <bdi>{skillsText(skills)}</bdi> })}
          </div>
        ))}
      </td>
      <Cell column={t('statusWaiting')} to={waiting} about={t('waitingIn', { queue: name })}>
        {shown('waiting', q.waiting, tone)}
      </Cell>
      {tickets && (
        <Cell
          column={t('waitingTickets')}
          to={listLink('tickets', filters)}
          about={t('ticketsIn', { queue: name })}
          below={
            q.oldest_ticket && (
              <span className={old ? 't-warn' : ''} title={t('oldestTicket', { time: clock(now - q.oldest_ticket) })}>
                {clock(now - q.oldest_ticket)}
              </span>
            )
          }
        >
          {q.tickets ?? 0}
        </Cell>
      )}
      <Cell
        column={t('oldest')}
        to={q.oldest_since ? waiting : undefined}
        about={`${t('waitLongest')}, ${name}`}
        below={!inbox && estimate(q)}
      >
        {q.oldest_since ? shown('wait_ms', clock(now - q.oldest_since), tone) : t('noneNow')}
      </Cell>
      <BreachedCell n={q.breached} {...{ name, filters }} />
      <Cell column={t('accepting')} to={acceptingLink} about={t('acceptingIn', { queue: name })}>
        {shown('accepting', q.accepting, isUnstaffed(q) ? 'bad' : '')}
      </Cell>
      <Cell column={t('freeAgents')} to={acceptingLink} about={`${t('freeAgents')}, ${name}`}>
        {marked(q.free, q.free === 0 && q.waiting > 0 && !unattendable(q) ? 'warn' : '')}
      </Cell>
      <TodayCells
        today={service ? (service.queues.get(q.id) ?? NO_CHATS) : undefined}
        goal={q}
        {...{ exceeded, name, filters }}
      />
    </tr>
  );
}

/** Returns the estimated wait of the next customer, with the numbers that the chat says; '' if there is none. */
function estimate(q: QueueView): string {
  if (q.waiting === 0 && q.free > 0) return t('estimate', { wait: t('atOnce') });
  if (!q.wait_ms || q.accepting === 0) return '';
  const [from, to] = waitRange(q);
  return t('estimate', { wait: to ? t('fromToMinutes', { from, to }) : t('aboutMinute') });
}
