import { type CSSProperties, Suspense, useRef, useState } from 'react';
import { Link, useNavigate, useSearchParams } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { Chips } from '../conversation/properties/lazyProperties';
import { nameOf, rated, writer } from '../conversation/rows';
import { RatingMark, StatusMark } from '../conversation/StatusMark';
import { NewTicket } from '../conversation/TicketSheet';
import { Export } from '../files/lazyExport';
import { clock } from '../format/clock';
import { oneLine } from '../format/text';
import { t as main } from '../i18n';
import { Offers } from '../offers/Offers';
import { useLive, useNow } from '../session/context';
import { allows, masksContacts } from '../session/role';
import { useInboxName } from '../session/useInboxes';
import { Strips } from '../shell/Strips';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { When } from '../ui/When';
import { allPath, searchPath } from './buckets';
import { ListActions } from './bulk/ListActions';
import { type Picked, toggled } from './bulk/selection';
import { ColumnHeads, useColumns } from './ColumnHeads';
import { type Column, gridOf, isByRating } from './columns';
import { Filters, useQuery, Whose } from './Filters';
import { writeOn } from './listHooks';
import type { ListRow } from './listTypes';
import { t } from './locales';
import { PagedList } from './PagedList';
import { useListing } from './useListing';
import { SaveView, useView } from './ViewPage';
import { VisibilityHint } from './VisibilityHint';

export { ViewPage } from './ViewPage';

/**
 * All conversations in the agent's queues, whoever they are or were assigned to. The filters are stored in the address.
 */
export function AllPage() {
  const query = useQuery(useSearchParams()[0]);
  return (
    <>
      <div className="top">
        <Name />
        <Export of={{ list: query }} />
        {allows('conversation.create') && !masksContacts() && <NewTicket />}
      </div>
      <All />
    </>
  );
}

/** The same list beside a conversation that was opened from it. quiet hides the offers, which are shown elsewhere. */
export function AllBeside({ current, quiet }: { current: string | undefined; quiet: boolean }) {
  const pane = useRef<HTMLElement>(null);
  return (
    <section className="listpane narrow" aria-label={t('allConversations')} ref={pane} data-pane>
      <div className="top">
        <Name />
      </div>
      {!quiet && <Offers pane={pane} />}
      <All current={current} />
    </section>
  );
}

function Name() {
  const view = useView();
  return (
    <h1 className="grow cut" dir="auto">
      {view?.name ?? t('allConversations')}
    </h1>
  );
}

function All({ current }: { current?: string }) {
  const navigate = useNavigate();
  const [search] = useSearchParams();
  const open = (row: ListRow) => void navigate(allPath(search, row), { state: { stay: true } });
  const query = useQuery(search);
  const [, { counts, total, rows, gone }] = useListing(query);
  const key = JSON.stringify(query);
  const [selection, setSelection] = useState<{ key: string; picked: Picked }>({ key, picked: new Map() });
  // A selection belongs to the list in which it was made.
  if (selection.key !== key) setSelection({ key, picked: new Map() });
  const picked = selection.key === key ? selection.picked : new Map<string, ListRow>();
  const pick = (next: Picked) => setSelection({ key, picked: next });
  const clicked = useRef<string>(undefined);
  const toggle = (row: ListRow, range: boolean) => {
    pick(
      toggled(
        picked,
        rows?.filter((r) => !gone.has(r.conv)) ?? [],
        row,
        range && picked.size > 0 ? clicked.current : undefined,
      ),
    );
    clicked.current = row.conv;
  };
  const wide = current === undefined;
  const text = (search.get('text') ?? '').trim();
  const columns = useColumns();
  const style = { '--columns': gridOf(columns) } as CSSProperties;
  return (
    <>
      <Whose counts={counts} />
      <Filters beside={!wide}>{wide && <SaveView />}</Filters>
      {text !== '' && (
        <p className="meta lnote">
          {t('listMatches')}{' '}
          <Link to={searchPath(text)} style={{ textDecoration: 'underline' }}>
            {main('searchTexts')}
          </Link>
        </p>
      )}
      {wide && total > 0 && <ListActions query={query} picked={picked} pick={pick} />}
      <Strips />
      {wide && (
        <div className="arowx overheads" style={style}>
          <ColumnHeads columns={columns} />
        </div>
      )}
      <div
        className="grow lrows"
        style={style}
        role="region"
        aria-label={t(wide ? 'allConversations' : 'results')}
        tabIndex={0}
      >
        <PagedList
          query={query}
          beside={{ current, open }}
          empty={
            <Empty icon="search" title={t('noConvFound')}>
              {text === '' && <VisibilityHint />}
            </Empty>
          }
        >
          {(row, i) => (
            <>
              {query.column === 'inbox' && row.inbox !== rows?.[i - 1]?.inbox && <InboxHeading id={row.inbox} />}
              <div className={wide ? 'arowx' : undefined}>
                {wide && (
                  <input
                    type="checkbox"
                    className="ck"
                    aria-label={main('selectConv', { name: nameOf(row), number: row.number })}
                    checked={picked.has(row.conv)}
                    disabled={gone.has(row.conv)}
                    onChange={(e) => toggle(row, (e.nativeEvent as MouseEvent).shiftKey)}
                  />
                )}
                <Line
                  row={row}
                  to={allPath(search, row)}
                  current={row.conv === current}
                  columns={wide ? columns : undefined}
                  due={query.sort === 'due' || query.sla === 'overdue'}
                  byRating={isByRating(search)}
                />
              </div>
            </>
          )}
        </PagedList>
      </div>
    </>
  );
}

function InboxHeading({ id }: { id: string }) {
  const name = useInboxName(id);
  return name === undefined ? null : (
    <h2 className="lgroup cut">
      <bdi>{name}</bdi>
    </h2>
  );
}

/** How long a conversation has lasted, or since when nobody has written in an open one. */
function Lasted({ row, idle = false }: { row: ListRow; idle?: boolean }) {
  const now = useNow(1_000);
  if (idle) return <span className="sub num id">{row.ended_at === undefined && clock(now - row.active_at)}</span>;
  return <span className="sub num du">{clock((row.ended_at ?? now) - row.started_at)}</span>;
}

/** The time until the next target of a conversation is due, or how late it is. */
function TimeLeft({ row }: { row: ListRow }) {
  const left = Math.min(row.reply_due ?? Infinity, row.resolve_due ?? Infinity) - useNow(1_000);
  if (left === Infinity) return null;
  return (
    <>
      <bdi className={`chip num ${left > 0 ? '' : 'bad'}`}>
        {left > 0 ? main('dueIn', { time: clock(left) }) : main('lateBy', { time: clock(-left) })}
      </bdi>{' '}
    </>
  );
}

/** columns: those that are shown if there is room; undefined beside a conversation. */
function Line({
  row,
  to,
  current,
  columns,
  due,
  byRating,
}: {
  row: ListRow;
  to: string;
  current: boolean;
  columns: readonly Column[] | undefined;
  /** The list is sorted or filtered by the time left. */
  due: boolean;
  /** The list is filtered by ratings, so it shows their comments also beside a conversation. */
  byRating: boolean;
}) {
  const { session } = useLive();
  const has = (id: string) => columns?.some((c) => c.id === id);
  const by = row.last && writer(row.last, session.agent.id);
  return (
    <Link className="arow" to={to} aria-current={current || undefined} onClick={current ? writeOn : undefined}>
      <Avatar id={row.contact} name={row.name} />
      <span className="cut">
        <b>
          <bdi>{nameOf(row)}</bdi>
        </b>{' '}
        <span className="meta num">#{row.number}</span>
        {(row.kind === 'ticket' || row.channel_name) && (
          <>
            {' '}
            <span className="chip">{row.channel_name ?? main('ticket')}</span>
          </>
        )}
        {columns && !has('served') && <InboxTag id={row.inbox} />}
      </span>
      <span className="sub cut last" dir="auto">
        {due && <TimeLeft row={row} />}
        {by && <bdi>{by}</bdi>}
        {row.last?.file && (
          <>
            <Icon name="clip" className="sm" />{' '}
          </>
        )}
        {row.last?.deleted ? main('messageDeleted') : row.last ? oneLine(row.last.text) : (row.subject ?? ' ')}
      </span>
      <span className={`sub cut who ${columns && !has('served') ? 'off' : ''}`}>
        {(!columns || has('served')) && <InboxTag id={row.inbox} />}
        {(row.labels ?? row.priority) && (
          <Suspense>
            <Chips ids={row.labels} priority={row.priority} />
          </Suspense>
        )}
        {[row.owner?.name, row.queue.name].filter(Boolean).join(', ')}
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
      {has('email') && <span className="sub cut em">{row.email ? <bdi>{row.email}</bdi> : t('noEmail')}</span>}
      {has('started') && <When at={row.started_at} className="sub num su" />}
      {has('duration') && <Lasted row={row} />}
      {has('idle') && <Lasted row={row} idle />}
      <When at={row.active_at} className="sub num at" />
    </Link>
  );
}
