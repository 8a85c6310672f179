import { useEffect } from 'react';
import { Link, useParams, useSearchParams } from 'react-router';
import { Export } from '../files/lazyExport';
import { clock, moment, time } from '../format/clock';
import { useLive, useLiveState, useNow } from '../session/context';
import { lateness, type QueueView, unattendable, waitingIn } from '../session/me';
import { allowsSupervisor, hidesQueues } from '../session/role';
import { useInboxes } from '../session/useInboxes';
import { Strips } from '../shell/Strips';
import { Shut } from '../supervise/lazyShut';
import { MoveAll } from '../supervise/lazyState';
import { ClosedMark } from '../ui/ClosedMark';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { rich } from '../ui/rich';
import { RowBoundary } from '../ui/RowBoundary';
import { Choice } from './Choice';
import { t } from './locales';
import { VisibilityHint } from './VisibilityHint';
import { Waiting } from './Waiting';

/** All queues with the number of waiting conversations. Phones open queues from here. */
export function QueuesPage() {
  const live = useLive();
  const queues = useLiveState((s) => s.queues);
  useEffect(() => live.watch('queues'), [live]);
  return (
    <>
      <div className="top">
        <h1 className="grow">{t('queues')}</h1>
        <Link className="btn sm" to="/all">
          {t('allConversations')}
        </Link>
      </div>
      <Strips />
      {hidesQueues() ? (
        <Empty icon="lock" title={t('roleHidesQueues')}>
          <VisibilityHint />
        </Empty>
      ) : queues === null ? (
        <Skeleton rows={4} height={60} />
      ) : queues.length === 0 ? (
        <Empty icon="stNew" title={t('inNoQueue')}>
          {t('adminAdds')}
        </Empty>
      ) : (
        <div className="grow" style={{ overflow: 'auto' }} role="region" aria-label={t('allQueues')} tabIndex={0}>
          <ul>
            {queues.map((q) => (
              <RowBoundary as="li" key={q.id}>
                <QueueLine q={q} />
              </RowBoundary>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}

function QueueLine({ q }: { q: QueueView }) {
  const now = useNow(1_000);
  const wait = q.oldest_since ? now - q.oldest_since : 0;
  const tone = unattendable(q) ? '' : lateness(wait, q.reply_ms);
  return (
    <li>
      <Link className="qline" to={`/queues/${q.id}`}>
        <Icon name={tone === 'bad' ? 'oct' : tone === 'warn' ? 'warn' : 'stNew'} className={tone ? `t-${tone}` : ''} />
        <span className="cut">
          <bdi>{q.name}</bdi>
          {tone && <span className="vh">{t(tone === 'bad' ? 'beyondLimit' : 'nearLimit')}</span>} <ClosedMark q={q} />
        </span>
        <span className={`num ${tone ? `t-${tone}` : ''}`}>
          {q.waiting === 0 ? (
            <span className="meta">{q.tickets ? t('ticketsWait', { n: q.tickets }) : t('nobodyWaitsShort')}</span>
          ) : (
            rich(t('oldestWaiting', { time: clock(wait) }), { n: <b>{q.waiting}</b> })
          )}
          {q.waiting > 0 && q.tickets ? <span className="meta also">{t('ticketsWait', { n: q.tickets })}</span> : null}
        </span>
        <Icon name="cright" className="sm" />
      </Link>
    </li>
  );
}

/** One queue, or all of them, with figures and the waiting conversations. */
export function QueuePage() {
  const { id } = useParams();
  const live = useLive();
  const queues = useLiveState((s) => s.queues);
  const centre = useLiveState((s) => s.centre);
  useEffect(() => live.watch('queues'), [live]);
  const inboxes = useInboxes();
  const inbox = useSearchParams()[0].get('inbox') ?? undefined;
  const every = id === 'all';
  const queue = queues?.find((q) => q.id === id);
  const name = every ? t('allWaiting') : (queue?.name ?? centre?.queues.find((q) => q.id === id)?.name ?? t('queue'));
  return (
    <>
      <div className="top">
        <h1 className="grow cut" dir="auto">
          {name}
        </h1>
        <Then now={every ? waitingIn(queues) : queue?.waiting} />
        {queue && (
          <Link
            className="btn sm"
            to={`/all?${new URLSearchParams({ queue: queue.id, ...(inbox && { inbox }) })}`}
            title={t('allOfQueue')}
          >
            {t('showAllOf')}
          </Link>
        )}
        {queue && queue.waiting + (queue.tickets ?? 0) > 0 && allowsSupervisor('conversation.assign') && (
          <MoveAll from={{ queue: queue.id }} name={queue.name} />
        )}
        {queue && <Shut q={queue} as="button" />}
        {queue && allowsSupervisor('queue.manage') && (
          <Link className="btn sm" to={`/settings/queues/${queue.id}`}>
            <Icon name="settings" className="sm" />
            {t('settings')}
          </Link>
        )}
      </div>
      <Strips />
      {queue && <Shut q={queue} as="strip" />}
      {queue?.closed && !queue.by_hand && (
        <div className="strips">
          <div className="bar info" role="status">
            <Icon name="moon" />
            <span>
              {t('statusClosed')}
              {queue.opens_at && ` · ${t('opensAt', { time: moment(queue.opens_at) })}`}
            </span>
          </div>
        </div>
      )}
      {queue && <Figures queue={queue} />}
      {(every || queue) && (inboxes.length > 0 || inbox) && (
        <div className="chips" role="group" aria-label={t('filter')}>
          <Choice field="inbox" all={t('anyInbox')} of={inboxes} />
        </div>
      )}
      {queue && queue.waiting > 1 && <p className="meta lnote">{t('orderOfQueue')}</p>}
      {every || queue ? (
        <div className="grow" style={{ overflow: 'auto' }} role="region" aria-label={t('statusWaiting')} tabIndex={0}>
          <Waiting queue={queue?.id} inbox={inbox} />
          {(waitingIn(queues, queue?.id) ?? 0) > 0 && (
            <p className="lnote">
              <Export of={{ list: { status: 'new', kind: 'live', queue: queue?.id, inbox } }} />
            </p>
          )}
        </div>
      ) : queues === null ? (
        <Skeleton rows={5} height={60} />
      ) : (
        <Empty icon="stNew" title={t('queueNotFound')}>
          {t('queueNotFoundWhy')}
        </Empty>
      )}
    </>
  );
}

/** Shown when the page was opened from a figure: its value at that time and the current one. */
function Then({ now }: { now: number | undefined }) {
  const [search] = useSearchParams();
  const [n, at] = [search.get('n'), Number(search.get('at'))];
  if (n === null || !/^\d+$/.test(n) || !Number.isFinite(at) || at <= 0 || now === undefined) return null;
  return <span className="meta num">{t('thenAndNow', { n, time: time(at), now })}</span>;
}

function Figures({ queue }: { queue: QueueView }) {
  const now = useNow(1_000);
  const tone = queue.oldest_since && !unattendable(queue) ? lateness(now - queue.oldest_since, queue.reply_ms) : '';
  return (
    <dl className="qfig">
      <div>
        <dt>{t('statusWaiting')}</dt>
        <dd>{queue.waiting}</dd>
      </div>
      <div>
        <dt>{t('longestWait')}</dt>
        <dd className={tone && `t-${tone}`}>
          {tone && <Icon name={tone === 'bad' ? 'oct' : 'warn'} />}{' '}
          {queue.oldest_since ? clock(now - queue.oldest_since) : t('noWait')}
        </dd>
      </div>
      <div>
        <dt>{t('accepting')}</dt>
        <dd>{queue.accepting}</dd>
      </div>
      <div>
        <dt>{t('withRoom')}</dt>
        <dd>{queue.free}</dd>
      </div>
      {queue.tickets ? (
        <div>
          <dt>{t('tickets')}</dt>
          <dd>
            <Link to={`/all?kind=ticket&status=new&queue=${queue.id}`}>{queue.tickets}</Link>
          </dd>
        </div>
      ) : null}
    </dl>
  );
}
