import { memo, type ReactNode, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { waitRange } from '../../kit/waitrange';
import { clock } from '../format/clock';
import { percent } from '../format/units';
import { lateness } from '../lists/ListRow';
import { type QueueView, unattendable } from '../session/me';
import { allows } from '../session/role';
import { skillsText } from '../skills/skills';
import { Shut } from '../supervise/lazyShut';
import { ClosedMark } from '../ui/ClosedMark';
import { Icon, type IconName } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { UNKNOWN } from '../ui/Placeholders';
import { PopItem, PopMenu } from '../ui/PopMenu';
import { rich } from '../ui/rich';
import { RowBoundary } from '../ui/RowBoundary';
import { oldTicket, serviceLevel, type Today } from './alerts';
import { count, type Key, t } from './locales';
import { type Breach, countedToday, type ThresholdFigure } from './thresholds';
import { useAcceptingLink } from './useScope';

export type Tone = '' | 'warn' | 'bad';
/** Icon and text for a threshold, so that its meaning does not depend on colour. */
export const MARK: Record<Tone, IconName> = { '': 'check', warn: 'warn', bad: 'oct' };
export const WORD: Record<Tone, Key> = { '': 'allWithin', warn: 'atRisk', bad: 'pastLimit' };

interface Props {
  queues: readonly QueueView[];
  /** By queue; undefined while it is not known. */
  today: ReadonlyMap<string, Today> | undefined;
  breaches: readonly Breach[];
  now: number;
}

/** Rows of a page. */
const PAGE = 40;
const LAST = Number.MAX_SAFE_INTEGER;

/** A wallboard shows the first page, so that has the queues whose customers have waited longest. */
const byWait = (a: QueueView, b: QueueView) => (a.oldest_since ?? LAST) - (b.oldest_since ?? LAST);

export function Queues(props: Props) {
  const { queues } = props;
  const { shown, pager } = usePaged(queues.length > PAGE ? queues.toSorted(byWait) : queues, PAGE, t('queues'));
  return (
    <section className="card wallq" aria-labelledby="wq">
      <div className="hd2">
        <h2 id="wq" className="grow">
          {t('queues')}
        </h2>
        {pager}
        <ThresholdMenu queues={shown.filter((q) => q.manages && allows('queue.manage'))} />
      </div>
      <QueueTable {...props} queues={shown} />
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
function QueueTable({ queues, today, breaches, now }: Props) {
  const tickets = queues.some((q) => q.tickets);
  return (
    <table className="tbl blocks">
      <thead>
        <tr>
          <th>{t('queue')}</th>
          <th className="r">{t('statusWaiting')}</th>
          {tickets && <th className="r">{t('waitingTickets')}</th>}
          <th className="r">{t('oldest')}</th>
          <th className="r">{t('estimate')}</th>
          <th className="r">{t('accepting')}</th>
          <th className="r">{t('freeAgents')}</th>
          <th className="r">{t('serviceLevelToday')}</th>
          <th className="r" title={t('answeredMeans')}>
            {t('answeredToday')}
          </th>
          <th className="r" title={t('abandonedMeans')}>
            {t('abandonedToday')}
          </th>
        </tr>
      </thead>
      <tbody>
        {queues.map((q) => (
          <RowBoundary key={q.id} as="tr">
            <QueueRow
              q={q}
              today={today && (today.get(q.id) ?? NO_CHATS)}
              breaches={breaches.filter((b) => b.queue === q.id).map((b) => b.figure)}
              now={now}
              tickets={tickets}
            />
          </RowBoundary>
        ))}
        {queues.length === 0 && (
          <tr className="shut">
            <td colSpan={9}>{t('noQueues')}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

const NO_CHATS: Today = { within: 0, abandoned: 0, all: 0 };

interface RowProps {
  q: QueueView;
  today: Today | undefined;
  breaches: readonly ThresholdFigure[];
  now: number;
  tickets: boolean;
}

const QueueRow = memo(function Row({ q, today, breaches, now, tickets }: RowProps) {
  const acceptingLink = useAcceptingLink();
  const wait = q.oldest_since ? now - q.oldest_since : 0;
  const rests = unattendable(q);
  const tone = q.oldest_since && !rests ? lateness(wait, q.reply_ms) : '';
  const old = !rests && oldTicket(q.oldest_ticket, now);
  const mark: Tone = breaches.length > 0 ? 'bad' : tone || (old ? 'warn' : '');
  const hot = tone === 'bad' ? 'hot' : tone === 'warn' ? 'mid' : '';
  const shown = (figure: ThresholdFigure, value: ReactNode, otherwise = '') => {
    const look = breaches.includes(figure) ? 'hot' : otherwise;
    return look ? <b className={look}>{value}</b> : value;
  };
  const to = `/queues/${q.id}?n=${q.waiting}&at=${Math.floor(now / 1000) * 1000}`;
  return (
    <tr>
      <td>
        <div className="q-cell">
          <Link to={`/queues/${q.id}`} className="q-name">
            <Icon
              name={rests && q.waiting + (q.tickets ?? 0) > 0 ? 'moon' : MARK[mark]}
              className={mark ? `t-${mark}` : rests ? '' : 't-ok'}
            />
            <span className="cut" dir="auto">
              {q.name}
            </span>
            {mark && (
              <span className={`chip ${mark}`}>
                {t(breaches.length > 0 && tone !== 'bad' ? 'beyondThreshold' : tone ? WORD[tone] : 'oldTickets')}
              </span>
            )}
            <ClosedMark q={q} />
          </Link>
          <Shut q={q} as="icon" />
        </div>
        {q.by_hand && (
          <div className="meta by-hand">
            <Shut q={q} as="state" />
          </div>
        )}
        {q.lacks?.map(({ skills, waiting }, i) => (
          <div key={i} className="meta t-warn lacks">
            {rich(count('waitForSkills', waiting), { skills: <bdi>{skillsText(skills)}</bdi> })}
          </div>
        ))}
      </td>
      <td className="r" data-of={t('statusWaiting')}>
        <Link to={to}>
          {shown('waiting', q.waiting, hot)}
          <span className="vh"> {t('waitingIn', { queue: q.name })}</span>
        </Link>
      </td>
      {tickets && (
        <td className="r" data-of={t('waitingTickets')}>
          <Link to={`/all?kind=ticket&status=new&queue=${q.id}`}>
            {q.tickets ?? 0}
            <span className="vh"> {t('ticketsIn', { queue: q.name })}</span>
          </Link>
          {q.oldest_ticket && (
            <div
              className={`meta num ${old ? 't-warn' : ''}`}
              title={t('oldestTicket', { time: clock(now - q.oldest_ticket) })}
            >
              {clock(now - q.oldest_ticket)}
            </div>
          )}
        </td>
      )}
      <td className="r" data-of={t('oldest')}>
        {q.oldest_since ? (
          <Link to={to}>
            {shown('wait_ms', clock(wait), hot)}
            <span className="vh">
              {' '}
              {t('waitLongest')}, <bdi>{q.name}</bdi>
            </span>
          </Link>
        ) : (
          t('noneNow')
        )}
      </td>
      <td className="r" data-of={t('estimate')}>
        {estimate(q)}
      </td>
      <td className="r" data-of={t('accepting')}>
        <Link to={acceptingLink}>
          {shown('accepting', q.accepting)}
          <span className="vh"> {t('acceptingIn', { queue: q.name })}</span>
        </Link>
      </td>
      <td className="r" data-of={t('freeAgents')}>
        <Link to={acceptingLink}>
          {q.free === 0 && q.waiting > 0 && !rests ? <b className="mid">0</b> : q.free}
          <span className="vh">
            {' '}
            {t('freeAgents')}, <bdi>{q.name}</bdi>
          </span>
        </Link>
      </td>
      <td className="r" data-of={t('serviceLevelToday')}>
        {today?.all ? (
          <Link to={countedToday('service_level', q.id, true)}>
            {shown('service_level', percent(serviceLevel(today)!))}
            <span className="vh">
              {' '}
              {t('serviceLevel')}, <bdi>{q.name}</bdi>
            </span>
          </Link>
        ) : today ? (
          t('noneNow')
        ) : (
          UNKNOWN
        )}
      </td>
      <td className="r" data-of={t('answeredToday')}>
        <Link to={countedToday('waiting', q.id)}>
          {today ? today.all - today.abandoned : UNKNOWN}
          <span className="vh"> {t('answeredIn', { queue: q.name })}</span>
        </Link>
      </td>
      <td className="r" data-of={t('abandonedToday')}>
        <Link to={countedToday('abandoned', q.id)}>
          {shown('abandoned', today?.abandoned ?? UNKNOWN)}
          <span className="vh"> {t('abandonedIn', { queue: q.name })}</span>
        </Link>
      </td>
    </tr>
  );
}, sameRow);

function sameRow(a: RowProps, b: RowProps): boolean {
  const same = (['q', 'today', 'now', 'tickets'] as const).every((prop) => a[prop] === b[prop]);
  return same && a.breaches.join() === b.breaches.join();
}

/** Returns the estimated wait of the next customer, with the numbers that the chat says. */
function estimate(q: QueueView): string {
  if (q.waiting === 0 && q.free > 0) return t('atOnce');
  if (!q.wait_ms || q.accepting === 0) return t('noneNow');
  const [from, to] = waitRange(q);
  return to ? t('fromToMinutes', { from, to }) : t('aboutMinute');
}
