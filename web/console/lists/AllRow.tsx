import { Suspense } from 'react';
import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { Chips } from '../conversation/properties/lazyProperties';
import { nameOf, rated, writer } from '../conversation/rows';
import { RatingMark, StatusMark } from '../conversation/StatusMark';
import { oneLine } from '../format/text';
import { numberText } from '../format/typedNumber';
import { lasted } from '../format/units';
import { t as main } from '../i18n';
import { useLive, useNow } from '../session/context';
import { nextDue } from '../session/me';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { When } from '../ui/When';
import type { Column } from './columns';
import { writeOn } from './listHooks';
import type { ListRow } from './listTypes';
import { t } from './locales';

/** How long a conversation has lasted, or since when nobody has written in an open one. */
function Lasted({ row, idle = false }: { row: ListRow; idle?: boolean }) {
  const now = useNow(1_000);
  if (idle) return <span className="sub num id">{row.ended_at === undefined && lasted(now - row.active_at)}</span>;
  return <span className="sub num du">{lasted((row.ended_at ?? now) - row.started_at)}</span>;
}

/** The time until the next target of a conversation is due, or how late it is. */
function TimeLeft({ row }: { row: ListRow }) {
  const left = nextDue(row) - useNow(1_000);
  if (left === Infinity) return null;
  return (
    <>
      <bdi className={`chip num ${left > 0 ? '' : 'bad'}`}>
        {left > 0 ? main('dueIn', { time: lasted(left) }) : main('lateBy', { time: lasted(-left) })}
      </bdi>{' '}
    </>
  );
}

/** The value of an attribute in its column. */
function AttributeCell({ row, column: { name, area } }: { row: ListRow; column: Column }) {
  if (typeof name === 'string' || !Object.hasOwn(row.attributes ?? {}, name.key)) return null;
  const value = row.attributes![name.key] as string | number | boolean;
  const text =
    typeof value === 'boolean'
      ? t(value ? 'cellYes' : 'cellNo')
      : typeof value === 'number'
        ? numberText(value)
        : value;
  return (
    <span className="sub cut cell" style={{ gridArea: area }} title={text}>
      <bdi>{text}</bdi>
    </span>
  );
}

/**
 * A row of the list of all conversations. columns: those that are shown if there is room; undefined beside a
 * conversation.
 */
export function AllRow({
  row,
  to,
  current,
  columns,
  due,
  onlyTickets,
  byRating,
}: {
  row: ListRow;
  to: string;
  current: boolean;
  columns: readonly Column[] | undefined;
  /** The list is sorted or filtered by the time left. */
  due: boolean;
  onlyTickets: boolean;
  /** The list is filtered by ratings, so it shows their comments also beside a conversation. */
  byRating: boolean;
}) {
  const { session } = useLive();
  const has = (id: string) => columns?.some((c) => c.id === id);
  const kind = row.channel_name ?? (row.kind === 'ticket' && !onlyTickets ? main('ticket') : '');
  const by = row.last && writer(row.last, session.agent.id);
  return (
    <Link className="arow" to={to} aria-current={current || undefined} onClick={current ? writeOn : undefined}>
      <Avatar id={row.contact} name={row.name} />
      <span className="name">
        <b className="cut">
          <bdi>{nameOf(row)}</bdi>
        </b>{' '}
        <span className="meta num">#{row.number}</span>
        {columns && !has('served') && <InboxTag id={row.inbox} />}
      </span>
      <span className="sub cut last" dir="auto">
        {kind && (
          <>
            <span className="chip">{kind}</span>{' '}
          </>
        )}
        {(due || has('due')) && (
          <span className={has('due') ? 'off' : undefined}>
            <TimeLeft row={row} />
          </span>
        )}
        {row.subject && (
          <span className={has('subject') ? 'sj off' : 'sj'}>
            <bdi>{row.subject}</bdi>{' '}
          </span>
        )}
        <span className="cut">
          {by && <bdi>{by}</bdi>}
          {row.last?.file && (
            <>
              <Icon name="clip" className="sm" />{' '}
            </>
          )}
          {row.last?.deleted ? main('messageDeleted') : row.last ? oneLine(row.last.text) : ' '}
        </span>
      </span>
      <span className={`sub who ${columns && !has('served') ? 'off' : ''}`}>
        {(!columns || has('served')) && <InboxTag id={row.inbox} />}
        {(row.labels ?? row.priority) && (
          <Suspense>
            <Chips ids={row.labels} priority={row.priority} />
          </Suspense>
        )}
        <span className="cut">{[row.owner?.name, row.queue.name].filter(Boolean).join(', ')}</span>
      </span>
      <span className="sub st">
        <span className="row" style={{ gap: 6 }}>
          <StatusMark row={row} />
          {row.score && (
            <span className={has('rating') ? 'row off' : 'row'}>
              <RatingMark score={row.score} />
            </span>
          )}
        </span>
      </span>
      {has('rating') && row.score && <span className={`sub cut ra ${row.score}`}>{rated(row.score)}</span>}
      {(columns ? has('comment') : byRating) && row.comment && (
        <span className="cm" dir="auto" title={row.comment}>
          {row.comment}
        </span>
      )}
      {has('subject') && row.subject && (
        <span className="cell subject" title={row.subject}>
          <bdi>{row.subject}</bdi>
        </span>
      )}
      {has('due') && (
        <span className="cell due">
          <TimeLeft row={row} />
        </span>
      )}
      {columns?.map((column) => (
        <AttributeCell key={column.id} row={row} column={column} />
      ))}
      {has('email') && <span className="sub cut em">{row.email ? <bdi>{row.email}</bdi> : t('noEmail')}</span>}
      {has('started') && <When at={row.started_at} className="sub num su" />}
      {has('duration') && <Lasted row={row} />}
      {has('idle') && <Lasted row={row} idle />}
      <When at={row.active_at} className="sub num at" />
    </Link>
  );
}
