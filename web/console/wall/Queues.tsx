import { Link } from 'react-router';
import { waitRange } from '../../kit/waitrange';
import { clock } from '../format/clock';
import { lateness } from '../lists/ListRow';
import { type QueueView, unattendable } from '../session/me';
import { levelsText } from '../skills/skills';
import { Shut } from '../supervise/lazyShut';
import { ClosedMark } from '../ui/ClosedMark';
import { Icon, type IconName } from '../ui/Icon';
import { rich } from '../ui/rich';
import { oldTicket } from './alerts';
import { count, type Key, t } from './locales';
import { useAcceptingLink } from './TeamButton';

export type Tone = '' | 'warn' | 'bad';
/** Icon and text for a threshold, so that its meaning does not depend on colour. */
export const MARK: Record<Tone, IconName> = { '': 'check', warn: 'warn', bad: 'oct' };
export const WORD: Record<Tone, Key> = { '': 'allWithin', warn: 'atRisk', bad: 'pastLimit' };

export function Queues({ queues, now }: { queues: readonly QueueView[]; now: number }) {
  return (
    <section className="card wallq" aria-labelledby="wq">
      <div className="hd2">
        <h2 id="wq">{t('queues')}</h2>
      </div>
      <QueueTable queues={queues} now={now} />
    </section>
  );
}

/**
 * The queues as a table. On a phone each row becomes a block with labelled figures, so that nothing scrolls
 * horizontally.
 */
function QueueTable({ queues, now }: { queues: readonly QueueView[]; now: number }) {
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
          <th className="r" title={t('answeredMeans')}>
            {t('answered')}
          </th>
          <th className="r" title={t('lateMeans')}>
            {t('late')}
          </th>
          <th className="r" title={t('abandonedMeans')}>
            {t('abandoned')}
          </th>
        </tr>
      </thead>
      <tbody>
        {queues.map((q) => (
          <QueueRow key={q.id} q={q} now={now} tickets={tickets} />
        ))}
        {queues.length === 0 && (
          <tr className="shut">
            <td colSpan={9}>{t('noFigures')}</td>
          </tr>
        )}
      </tbody>
    </table>
  );
}

function QueueRow({ q, now, tickets }: { q: QueueView; now: number; tickets: boolean }) {
  const acceptingLink = useAcceptingLink();
  const wait = q.oldest_since ? now - q.oldest_since : 0;
  const rests = unattendable(q);
  const tone = q.oldest_since && !rests ? lateness(wait, q.reply_ms) : '';
  const old = !rests && oldTicket(q.oldest_ticket, now);
  const mark: Tone = tone || (old ? 'warn' : '');
  const hot = tone === 'bad' ? 'hot' : tone === 'warn' ? 'mid' : '';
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
            {mark && <span className={`chip ${mark}`}>{t(tone ? WORD[tone] : 'oldTickets')}</span>}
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
            {rich(count('waitForSkills', waiting), { skills: <bdi>{levelsText(skills)}</bdi> })}
          </div>
        ))}
      </td>
      <td className="r" data-of={t('statusWaiting')}>
        <Link to={to}>
          {hot ? <b className={hot}>{q.waiting}</b> : q.waiting}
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
            {hot ? <b className={hot}>{clock(wait)}</b> : clock(wait)}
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
          {q.accepting}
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
      <td className="r" data-of={t('answered')}>
        <Counted q={q} figure="answered" n={q.assigned} />
      </td>
      <td className="r" data-of={t('late')}>
        <Counted q={q} figure="late" n={q.late} />
      </td>
      <td className="r" data-of={t('abandoned')}>
        <Counted q={q} figure="abandoned" n={q.ended} />
      </td>
    </tr>
  );
}

const COUNTED_IN = { answered: 'answeredIn', late: 'lateIn', abandoned: 'abandonedIn' } as const;

/** A figure that opens the conversations that the queue has counted, wherever they are now. */
function Counted({ q, figure, n = 0 }: { q: QueueView; figure: keyof typeof COUNTED_IN; n: number | undefined }) {
  return (
    <Link to={`/all?status=${figure}&queue=${q.id}`}>
      {n}
      <span className="vh"> {t(COUNTED_IN[figure], { queue: q.name })}</span>
    </Link>
  );
}

/** Returns the estimated wait of the next customer, with the numbers that the chat says. */
function estimate(q: QueueView): string {
  if (q.waiting === 0 && q.free > 0) return t('atOnce');
  if (!q.wait_ms || q.accepting === 0) return t('noneNow');
  const [from, to] = waitRange(q);
  return to ? t('fromToMinutes', { from, to }) : t('aboutMinute');
}
