import type { Row } from '@parley/client';
import { type MouseEvent, useEffect, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { Assignees } from '../conversation/Assignees';
import { assignRefusal } from '../conversation/assignRefusal';
import { typeAhead } from '../conversation/composer/typeAhead';
import { InboxTag } from '../conversation/InboxTag';
import { byCustomer, nameOf, online, onlineGlyph, writer } from '../conversation/rows';
import { clock } from '../format/clock';
import { oneLine } from '../format/text';
import type { Question } from '../offers/subjects';
import { useLive, useLiveState, useNow } from '../session/context';
import { waitingIn } from '../session/me';
import { allowsSupervisor } from '../session/role';
import { useCurrentRow } from '../session/useCurrentRow';
import { Avatar } from '../ui/Avatar';
import { FileName } from '../ui/FileName';
import { Icon } from '../ui/Icon';
import { usePhone } from '../ui/mediaQuery';
import { Empty, Skeleton } from '../ui/Placeholders';
import { PopMenu } from '../ui/PopMenu';
import { convPath } from './buckets';
import { takes } from './groups';
import { reason } from './held';
import type { ListRow } from './listTypes';
import { t } from './locales';
import { PagedList } from './PagedList';

/**
 * The conversations waiting in one queue, in the order of the places that their customers are told, or in all, the
 * longest unanswered first. plain is the version for the narrow list beside an open conversation.
 */
export function Waiting({
  queue,
  inbox,
  plain = false,
  current,
}: {
  queue: string | undefined;
  /** Only the conversations of this inbox are listed. Their places in the queue are then not known. */
  inbox?: string;
  plain?: boolean;
  current?: string;
}) {
  const navigate = useNavigate();
  // The address includes the list, so that it stays beside the conversation.
  const look = (row: ListRow, state?: object) => void navigate(convPath(row.number, 'new', queue, row.conv), { state });
  const counted = useLiveState((s) => waitingIn(s.queues, queue));
  // For those who see the conversations, the list is only ahead of the count.
  const sees = useLiveState(
    (s) => queue !== undefined && takes(s.queues, { queue: { id: queue, name: '' }, status: 'new' }),
  );
  const first = useLiveState((s) => s.queues?.find((q) => q.id === queue)?.first);
  return (
    <div className={plain ? 'plainq' : ''}>
      <PagedList
        query={{ status: 'new', kind: 'live', sort: 'unanswered', inbox, ...(queue === undefined ? {} : { queue }) }}
        counted={false}
        first={first?.map((w) => w.conv)}
        beside={{ current, open: (row) => look(row, { stay: true }) }}
        empty={
          inbox ? (
            <Empty icon="search" title={t('noConvFound')} />
          ) : counted === undefined || (counted > 0 && sees) ? (
            <Skeleton rows={3} height={60} />
          ) : counted === 0 ? (
            <NoChats queue={queue} />
          ) : (
            <Empty icon="stNew" title={t('waitingCount', { n: counted })}>
              {t('membersSee')}
            </Empty>
          )
        }
      >
        {(row, i, gone) => (
          <Waiter
            listed={row}
            place={inbox ? undefined : i + 1}
            queue={queue === undefined ? row.queue.name : undefined}
            plain={plain}
            gone={gone}
            current={row.conv === current}
            look={() => look(row)}
          />
        )}
      </PagedList>
    </div>
  );
}

/** Shown while no chat waits. The list leaves tickets out, so this leads to those that wait. */
function NoChats({ queue }: { queue: string | undefined }) {
  const n = useLiveState((s) =>
    (s.queues ?? []).reduce((sum, q) => sum + (queue === undefined || q.id === queue ? (q.tickets ?? 0) : 0), 0),
  );
  if (n === 0)
    return (
      <Empty icon="check" title={t('nobodyWaits')}>
        {t('newAppearHere')}
      </Empty>
    );
  return (
    <Empty icon="note" title={t('noChatWaits')}>
      <Link className="btn sm" to={`/all?kind=ticket&status=new${queue ? `&queue=${queue}` : ''}`}>
        {t('ticketsWait', { n })}
      </Link>
    </Empty>
  );
}

interface WaiterProps {
  listed: ListRow;
  place: number | undefined;
  queue?: string;
  plain: boolean;
  gone: boolean;
  current: boolean;
  look: () => void;
}

function Waiter({ listed, place, queue, plain, gone, current, look }: WaiterProps) {
  const { conv, number } = listed;
  const live = useLive();
  const navigate = useNavigate();
  const below = usePhone() || plain;
  const now = useNow(1_000);
  const row = useLiveState((s) => s.rows.get(conv));
  const may = useLiveState((s) => takes(s.queues, listed));
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState('');
  useCurrentRow(conv); // the list does not say whether the customer is online
  const press = (e: MouseEvent) =>
    (e.target as Element).closest('button, [popover]') === null && getSelection()?.isCollapsed !== false && look();
  const pick = async () => {
    setBusy(true);
    setProblem('');
    const ahead = typeAhead(live, conv);
    try {
      await live.command('pick', { conv });
      ahead?.opens();
      void navigate(`/c/${number}?id=${conv}`, { state: { compose: true } });
    } catch (error) {
      ahead?.fails();
      setProblem(assignRefusal(error, '', listed.queue.name));
      setBusy(false);
    }
  };
  // A returning customer's conversation is kept for their agent for a while and has not entered the queue yet.
  const waited = clock(now - (listed.queued_at ?? listed.unanswered_since ?? listed.started_at));
  const where = [
    listed.kind === 'ticket' ? t('ticket') : (listed.channel_name ?? (online(row) === false && t('away'))),
    queue,
    listed.offered_to && t('offeredToShort', { name: listed.offered_to.name }),
  ]
    .filter(Boolean)
    .join(', ');
  const asks = useQuestion(conv, row?.last ?? listed.last);
  return (
    <div className="qrow" aria-current={current || undefined} onClick={press}>
      {!plain && <span className="pos">{place}</span>}
      <Avatar id={listed.contact} name={listed.name} glyph={onlineGlyph(row)} />
      <div style={{ minWidth: 0 }}>
        <div className="cut" dir="auto" style={{ fontWeight: 500 }}>
          {nameOf(listed)}
        </div>
        {problem ? (
          <div className="sub cut t-bad" role="alert">
            {problem}
          </div>
        ) : (
          <div className="sub said">
            {asks.text !== '' && (
              <span className="cut" dir="auto">
                {oneLine(asks.text)}
              </span>
            )}
            {asks.file && (
              <span className="att">
                <Icon name="clip" className="sm" />
                <FileName name={asks.file} />
              </span>
            )}
          </div>
        )}
        {below && (
          <div className="sub cut">
            <span className="num">{waited}</span>
            {where && `, ${where}`}
          </div>
        )}
        <InboxTag id={listed.inbox} />
      </div>
      {!below && (
        <span className="sub" style={{ textAlign: 'end' }}>
          <span className="num">{waited}</span>
          {where && (
            <>
              <br />
              {where}
            </>
          )}
        </span>
      )}
      {gone ? (
        <span className="sub">{reason(listed, live.session.agent.id)}</span>
      ) : (
        <span className="row">
          {row && !plain && allowsSupervisor('conversation.assign') && <Give row={row} />}
          <button type="button" className="btn sm ghost" onClick={look}>
            {t('view')}
          </button>
          {may && (
            <button type="button" className="btn sm" disabled={busy} onClick={() => void pick()}>
              <Icon name="check" className="sm" />
              {busy ? t('picking') : t('pick')}
            </button>
          )}
        </span>
      )}
    </div>
  );
}

/**
 * Returns the last message of a waiting conversation, after its author's name unless the customer wrote it. If the
 * customer sent only a file, the text written before it is included.
 */
function useQuestion(conv: string, last: ListRow['last']): Question {
  const { subjects, session } = useLive();
  const [asked, set] = useState<Question | null>(null);
  const onlyFile = last?.file !== undefined && last.file === last.text;
  const at = onlyFile && byCustomer(last) ? last.at : 0;
  useEffect(() => {
    if (at > 0) void subjects.asked(conv, at).then(set);
  }, [conv, at, subjects]);
  if (!last) return { text: '' };
  if (at > 0) return { text: asked?.text ?? '', file: last.file };
  return { text: writer(last, session.agent.id) + (onlyFile ? '' : last.text), file: last.file };
}

/** Lets supervisors assign a waiting conversation without opening it. */
function Give({ row }: { row: Row }) {
  const [open, setOpen] = useState(false);
  const name = t('assignNumber', { number: row.number });
  return (
    <PopMenu
      open={open}
      setOpen={setOpen}
      label={name}
      end
      width={348}
      header={<div className="pmenu-label">{t('assignTo')}</div>}
      target={
        <button
          type="button"
          className="ib sm"
          aria-label={name}
          title={t('assign')}
          aria-haspopup="menu"
          aria-expanded={open}
          onClick={() => setOpen(!open)}
        >
          <Icon name="swap" />
        </button>
      }
    >
      <Assignees row={row} close={() => setOpen(false)} />
    </PopMenu>
  );
}
