import type { Row } from '@parley/client';
import {
  type CSSProperties,
  Fragment,
  type ReactNode,
  Suspense,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { Link, useNavigate } from 'react-router';
import { type CustomItemComponentProps, Virtualizer, type VirtualizerHandle } from 'virtua';
import { count, t } from '../i18n';
import { perform, useCommand, useTip } from '../keyboard/KeyListener';
import { Offers } from '../offers/Offers';
import { useLive, useLiveState, useToday } from '../session/context';
import { allows } from '../session/role';
import { useInboxes } from '../session/useInboxes';
import { AcceptOffers, Presence } from '../shell/Presence';
import { Strips } from '../shell/Strips';
import { Icon } from '../ui/Icon';
import { lazyComponent, preload } from '../ui/lazyComponent';
import { usePhone } from '../ui/mediaQuery';
import { Empty, Skeleton } from '../ui/Placeholders';
import { RowBoundary } from '../ui/RowBoundary';
import { unloaded } from './doneToday';
import { type Filter, FilterButton, FilterChips, useFilter } from './FilterButton';
import { type Group, grouped, inNoQueue, ticketsToPick } from './groups';
import { toggle, useHeld, usePicked, useStep } from './listHooks';
import { ListRow } from './ListRow';
import { MoreDone } from './MoreDone';
import { ReadOnlyHint } from './ReadOnlyHint';

const bulkBar = () => import('./bulk/BulkBar');
const BulkBar = lazyComponent('lists', bulkBar, (m) => m.BulkBar);
const Buckets = lazyComponent(
  'main',
  () => import('../shell/PhoneNavigation'),
  (m) => m.Buckets,
);
const Waiting = lazyComponent(
  'lists',
  () => import('./Waiting'),
  (m) => m.Waiting,
);

/** Above this number of rows, only those near the visible area are rendered. */
const DRAW_ALL = 150;

/**
 * The agent's conversations, grouped by who has to act next. Rows do not move while somebody is about to select one.
 */
export function List({ current, quiet }: { current: string | undefined; quiet: boolean }) {
  const live = useLive();
  const pane = useRef<HTMLElement>(null);
  const phone = usePhone();
  const filter = useFilter();
  const inboxes = useInboxes().length > 0;
  const rows = useLiveState((s) => s.rows);
  const me = useLiveState((s) => s.me);
  const self = live.session.agent.id;
  const bucket = filter.bucket ?? (phone ? 'reply' : undefined);
  const mineNow = grouped(rows, self, me, useToday());
  const { shown, changes, marks, apply, hold } = useHeld(mineNow, rows, me, self, current, bucket, filter.queue);
  const moreDone = useLiveState((s) =>
    bucket && bucket !== 'done' ? 0 : unloaded(s).filter((r) => !filter.queue || r.queue.id === filter.queue).length,
  );
  const { handle: reveal, going } = useStep(shown, current, filter);
  const [picked, setPicked] = usePicked(shown, rows, going, pane);
  const tip = useTip();
  useCommand('apply', changes > 0 ? apply : null);
  // Loaded before a row is selected, because the keys pressed next apply to the whole selection.
  useEffect(() => void preload('lists', bulkBar), []);
  const open = rowsOf(shown);
  const loading = me === null || (me.work ?? []).some(({ conv }) => !rows.has(conv));
  return (
    <section className="listpane" aria-label={t('myWork')} ref={pane} data-pane>
      {picked.size > 0 ? (
        <Suspense fallback={<div className="top bulk" />}>
          <BulkBar rows={[...picked].flatMap((c) => rows.get(c) ?? [])} clear={() => setPicked(new Set())} />
        </Suspense>
      ) : (
        <div className="top">
          <h1 className="grow">{bucket === 'new' && !phone ? t('statusWaiting') : t('myWork')}</h1>
          {changes > 0 && (
            <button type="button" className="btn sm pillx" title={tip('apply', t('applyHeld'))} onClick={apply}>
              {count('changes', changes)}
            </button>
          )}
          {phone && (
            <button type="button" className="ib" aria-label={t('findAnything')} onClick={() => perform('palette')}>
              <Icon name="search" className="lg" />
            </button>
          )}
          <FilterButton filter={filter} queues={phone} />
          <Presence pill />
        </div>
      )}
      {phone && (
        <Suspense
          fallback={
            <div className="buckets">
              <a />
            </div>
          }
        >
          <Buckets groups={mineNow} at={bucket ?? 'reply'} queue={filter.queue} />
        </Suspense>
      )}
      <FilterChips filter={filter} queues={phone} />
      <Strips writing />
      {phone && <Tickets />}
      {!quiet && <Offers pane={pane} />}
      <div
        className={`rows ${inboxes ? 'with-inbox' : ''}`}
        role="region"
        aria-label={t('conversations')}
        tabIndex={0}
        {...hold}
      >
        {bucket === 'new' ? (
          <Suspense>
            <Waiting queue={filter.queue} plain current={current} />
          </Suspense>
        ) : (
          <>
            {open === 0 && loading && (
              <Late>
                <Skeleton rows={4} height={60} />
              </Late>
            )}
            {open === 0 && !loading && (shown.length + moreDone === 0 || bucket === undefined) && (
              <Nothing accepting={me?.presence === 'accepting'} bucket={bucket} filter={filter} others={mineNow} />
            )}
            <Rows
              shown={shown}
              rows={rows}
              current={current}
              filter={filter}
              picked={picked}
              setPicked={setPicked}
              marks={marks}
              handle={reveal}
              titles={!phone}
              moreDone={moreDone}
            />
            {moreDone > 0 && <MoreDone n={moreDone} />}
            {phone && shown.length > 0 && <Rest groups={mineNow} at={bucket ?? 'reply'} />}
          </>
        )}
        <Unloaded />
      </div>
    </section>
  );
}

/** On phones, which have no room for the home page beside the list: the way to the tickets that wait. */
function Tickets() {
  const n = useLiveState((s) => ticketsToPick(s.queues));
  return (
    n > 0 && (
      <div className="strips">
        <Link className="bar info" to="/home">
          <Icon name="note" className="sm" />
          <span className="grow">{t('ticketsWait', { n })}</span>
          <Icon name="cright" className="sm" />
        </Link>
      </div>
    )
  );
}

const rowsOf = (all: Group[]) => all.reduce((n, g) => n + (g.name === 'done' ? 0 : g.rows.length), 0);

interface RowsProps {
  shown: Group[];
  rows: ReadonlyMap<string, Row>;
  current: string | undefined;
  filter: Filter;
  picked: ReadonlySet<string>;
  setPicked: (next: Set<string>) => void;
  marks: ReadonlyMap<string, string>;
  handle: React.RefObject<VirtualizerHandle | null>;
  titles: boolean;
  /** The number of conversations that were done today and are not loaded. */
  moreDone: number;
}

/** The rows below the headings of their groups: all of them, or only those near the visible area. */
function Rows({ shown, rows, current, filter, picked, setPicked, marks, handle, titles, moreDone }: RowsProps) {
  const scroll = useRef<HTMLElement | null>(null);
  const [, ready] = useState(false);
  const last = useRef('');
  const pick = useRef((_: string, __: boolean) => {});
  pick.current = (conv, range) => {
    setPicked(
      toggle(
        picked,
        shown.flatMap((g) => g.rows.map((r) => r.conv)),
        conv,
        range ? last.current : '',
      ),
    );
    last.current = conv;
  };
  const stable = useCallback((conv: string, range: boolean) => pick.current(conv, range), []);
  const many = shown.reduce((n, g) => n + g.rows.length, 0) > DRAW_ALL;
  const items = useMemo<(readonly [Group, Row | undefined])[]>(
    () =>
      shown.flatMap((g) => [...(titles ? [[g, undefined] as const] : []), ...g.rows.map((row) => [g, row] as const)]),
    [shown, titles],
  );
  const draw = ([g, row]: readonly [Group, Row | undefined]) =>
    row === undefined ? (
      <h2 className="gh">
        <b>{t(g.title)}</b>
        <span>{g.rows.length + (g.name === 'done' ? moreDone : 0)}</span>
      </h2>
    ) : (
      <RowBoundary>
        <ListRow
          row={rows.get(row.conv) ?? row}
          current={row.conv === current}
          group={g.name}
          filter={filter}
          picked={picked.size > 0 ? picked.has(row.conv) : undefined}
          pick={stable}
          mark={marks.get(row.conv)}
        />
      </RowBoundary>
    );
  const ref = useCallback((at: HTMLDivElement | null) => {
    scroll.current = at?.closest<HTMLElement>('.rows') ?? null;
    ready(true);
  }, []);
  if (many)
    return (
      <div ref={ref}>
        {scroll.current && (
          <Virtualizer ref={handle} data={items} scrollRef={scroll} itemSize={60} bufferSize={400} item={Raised}>
            {(item) => <Fragment key={keyOf(item)}>{draw(item)}</Fragment>}
          </Virtualizer>
        )}
      </div>
    );
  let heads = 0;
  const placed = items.map((item, i) => {
    const above = { '--heads': heads, '--rows': i - heads } as CSSProperties;
    if (item[1] === undefined) heads += 1;
    return (
      <div key={keyOf(item)} style={above}>
        {draw(item)}
      </div>
    );
  });
  return (
    <div className="placed" style={{ '--heads': heads, '--rows': items.length - heads } as CSSProperties}>
      {placed}
    </div>
  );
}

const keyOf = ([g, row]: readonly [Group, Row | undefined]) => row?.conv ?? `g-${g.name}`;

/**
 * Positions an item of the long list by a transform, as .placed in list.css does, so that moving it does not shift
 * others.
 */
const Raised = ({ style: { top, ...style }, children, ref }: CustomItemComponentProps) => (
  <div ref={ref} style={{ ...style, top: 0, transform: `translateY(${top}px)` }}>
    {children}
  </div>
);

function Nothing({
  accepting,
  bucket,
  filter,
  others,
}: {
  accepting: boolean;
  bucket: string | undefined;
  filter: Filter;
  others: Group[];
}) {
  const navigate = useNavigate();
  const alone = useLiveState((s) => inNoQueue(s.queues));
  const offered = useLiveState((s) => s.offers.some((c) => c.state !== 'ended'));
  const noCapacity = useLiveState((s) => s.me?.limit === 0);
  if (!allows('conversation.reply')) return <ReadOnlyHint />;
  if (filter.queue !== undefined || (filter.bucket !== undefined && rowsOf(others) > 0 && bucket !== 'reply')) {
    return (
      <Empty icon="filter" title={t('nothingHere')}>
        {filter.queue !== undefined ? t('otherQueues') : t('fillsAsYouWork')}
        <br />
        <button type="button" className="btn sm accept" onClick={() => void navigate('/work')}>
          {t('showAllMine')}
        </button>
      </Empty>
    );
  }
  if (bucket === 'done')
    return (
      <Empty icon="stResolved" title={t('nothingDone')}>
        {t('resolvedStandHere')}
      </Empty>
    );
  if (alone && rowsOf(others) === 0)
    return (
      <Empty icon="stNew" title={t('inNoQueue')}>
        {t('adminAdds')}
      </Empty>
    );
  if (offered) return null; // the offer above says what to do
  if (noCapacity && rowsOf(others) === 0)
    return (
      <Empty icon="pause" title={t('noOffersYet')}>
        {t('noCapacity')}
      </Empty>
    );
  if (accepting || rowsOf(others) > 0)
    return (
      <Empty icon="smile" title={t('allAnswered')}>
        {rowsOf(others) > 0 ? t('othersWithCustomer') : t('nextComes')}
      </Empty>
    );
  return (
    <Empty icon="pause" title={t('noOffersYet')}>
      {t('offeredWhileAccepting')}
      <br />
      <AcceptOffers className="btn pri accept">{t('acceptOffers')}</AcceptOffers>
    </Empty>
  );
}

/**
 * On phones: describes what the other groups contain. The key creates a new element when the list grows, which avoids
 * a layout shift.
 */
function Rest({ groups: all, at }: { groups: Group[]; at: string }) {
  if (at !== 'reply') return null;
  const rows = (name: Group['name']) => all.find((g) => g.name === name)?.rows.length ?? 0;
  const n = rows('customer');
  return (
    <p key={`${rows('reply')} ${n}`} className="meta rest">
      {t('nobodyElseWaits')}
      {n > 0 && ` ${count('othersWait', n)}`}
    </p>
  );
}

/** Reports conversations of this agent whose rows could not be loaded, and offers to try again. */
function Unloaded() {
  const live = useLive();
  const me = useLiveState((s) => s.me);
  const rows = useLiveState((s) => s.rows);
  const online = useLiveState((s) => s.net.kind === 'online');
  const missing = (me?.work ?? []).filter((w) => !rows.has(w.conv)).map((w) => w.conv);
  const key = missing.join();
  const [late, setLate] = useState(false);
  useEffect(() => {
    setLate(false);
    if (key === '' || !online) return;
    const timer = setTimeout(() => setLate(true), 4_000);
    return () => clearTimeout(timer);
  }, [key, online]);
  if (!late || missing.length === 0) return null;
  const again = () => {
    setLate(false);
    for (const conv of missing) void live.view(conv).catch(() => setLate(true));
  };
  return (
    <div className="empty" role="alert">
      <Icon name="warn" className="xl" />
      <b>{count('convsNotLoaded', missing.length)}</b>
      <button type="button" className="btn sm" onClick={again}>
        {t('tryAgain')}
      </button>
    </div>
  );
}

/** Renders its children after 150 ms, so that content that loads quickly causes no flicker. */
function Late({ children }: { children: ReactNode }) {
  const [on, set] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => set(true), 150);
    return () => clearTimeout(timer);
  }, []);
  return on ? <>{children}</> : null;
}
