import { Suspense, useEffect, useMemo, useState } from 'react';
import { Link, NavLink, Outlet, useLocation, useNavigate } from 'react-router';
import { type Key, t } from '../i18n';
import { KeyListener, perform, useCommand, usePrefs, useTip } from '../keyboard/KeyListener';
import { unloaded } from '../lists/doneToday';
import { grouped, mine } from '../lists/groups';
import { useFull } from '../lists/listHooks';
import { followViews } from '../lists/savedViews';
import { useDoneToday } from '../lists/useDoneToday';
import { useWaitingCount } from '../lists/waitingForAgent';
import { FloatingOffers } from '../offers/Offers';
import { ROOT } from '../root';
import { useLive, useLiveState, useNow, useToday } from '../session/context';
import { lateness, replyLimit, unattendable } from '../session/me';
import { opens, SETTINGS_PAGES } from '../session/role';
import { useActiveQueues, useWatchOfWaiting } from '../session/useQueues';
import { setColorScheme, useColorScheme } from '../ui/colorScheme';
import { Icon } from '../ui/Icon';
import { lazyComponent, lazySheet, preload } from '../ui/lazyComponent';
import { usePhone } from '../ui/mediaQuery';
import { usePaged } from '../ui/Pager';
import { UNKNOWN } from '../ui/Placeholders';
import { Presence, signOut } from './Presence';
import { SuspendedCount } from './SuspendedCount';
import { Toast } from './Toast';
import { held, useUpgrade } from './Upgrade';
import { usePanes } from './usePanes';

const palette = () => import('../keyboard/Palette');
const Palette = lazySheet('lists', palette, (m) => m.Palette);
const TicketSheet = lazySheet('lists', palette, (m) => m.TicketSheet);
const TabBar = lazyComponent(
  'main',
  () => import('./PhoneNavigation'),
  (m) => m.TabBar,
);
const SettingsNav = lazyComponent(
  'settings',
  () => import('../settings/SettingsNav'),
  (m) => m.SettingsNav,
);
const SignOut = lazyComponent(
  'lists',
  () => import('./SignOut'),
  (m) => m.SignOut,
);
const BadRatings = lazyComponent(
  'lists',
  () => import('./BadRatings'),
  (m) => m.BadRatings,
);
const ThresholdAlerts = lazyComponent(
  'wall',
  () => import('../wall/ThresholdAlerts'),
  (m) => m.ThresholdAlerts,
);
const DeclineSheet = lazySheet(
  'lists',
  () => import('../offers/DeclineSheet'),
  (m) => m.DeclineSheet,
);
const PauseBar = lazyComponent(
  'supervise',
  () => import('../supervise/PauseBar'),
  (m) => m.PauseBar,
);
const EnrolBar = lazyComponent(
  'signin',
  () => import('../signin/EnrolBar'),
  (m) => m.EnrolBar,
);
const KeySheet = lazyComponent(
  'lists',
  () => import('../keyboard/KeySheet'),
  (m) => m.KeySheet,
);

/** The layout of every page: the side bar and the content. */
export function Shell({ leave }: { leave: (why: string) => void }) {
  const { pathname, search } = useLocation();
  const phone = usePhone();
  const prefs = usePrefs();
  const live = useLive();
  const talk = pathname.startsWith('/c/');
  const work = pathname.startsWith('/work') || talk;
  const full = pathname === '/wall' && new URLSearchParams(search).has('full');
  const inSettings = SETTINGS_PAGES.some((page) => pathname.startsWith(page));
  // The page from which the settings were opened.
  const [outside, setOutside] = useState('/work');
  if (!inSettings && pathname !== '/' && outside !== pathname + search) setOutside(pathname + search);
  const side = inSettings ? 'in-settings' : prefs.folded ? 'folded' : '';
  usePanes();
  useUpgrade();
  useGo();
  useDoneToday(pathname === '/work/done' || new URLSearchParams(search).get('in') === 'done');
  useCommand('fold', phone || full || inSettings ? null : () => live.prefs.set({ folded: !prefs.folded }));
  useEffect(() => {
    document.documentElement.dataset.density = prefs.density;
  }, [prefs.density]);
  const getsAlerts = useLiveState(() => opens('/wall'));
  const hasThresholds = useLiveState((s) => getsAlerts && s.queues?.some((q) => q.thresholds));
  // A colleague may set the first threshold while this tab is hidden.
  useEffect(() => (getsAlerts ? live.background.hold('queues') : undefined), [live, getsAlerts]);
  const declining = useLiveState((s) => s.declining);
  useEffect(() => followViews(live), [live]);
  const paused = useLiveState((s) => s.me?.paused);
  const factorUntil = useLiveState((s) => s.me?.second_factor_until);
  // On a phone the list is hidden while a conversation is open.
  const floats = !work || (phone && talk);
  return (
    <div className={`app ${talk ? 'in-conv' : ''} ${side} ${full ? 'full' : ''}`}>
      {!full && <Side back={inSettings && !phone ? outside : ''} />}
      <main className="sheet">
        {paused && (
          <Suspense>
            <PauseBar />
          </Suspense>
        )}
        {factorUntil !== undefined && !full && (
          <Suspense>
            <EnrolBar until={factorUntil} />
          </Suspense>
        )}
        <Outlet />
      </main>
      {phone && !full && (
        <Suspense>
          <TabBar />
        </Suspense>
      )}
      <div className="corner">
        {floats && <FloatingOffers />}
        <Toast />
      </div>
      {live.session.agent.role !== 'agent' && (
        <Suspense>
          <BadRatings />
        </Suspense>
      )}
      {hasThresholds && (
        <Suspense>
          <ThresholdAlerts />
        </Suspense>
      )}
      <Title />
      <KeyListener />
      {declining && (
        <DeclineSheet key={declining.offer} {...declining} close={() => live.store.set({ declining: null })} />
      )}
      <KeysCommand />
      <PaletteCommand />
      <SignOutCommand leave={leave} />
    </div>
  );
}

/** The command palette. Its script is loaded in advance, or the first letters typed would go elsewhere. */
function PaletteCommand() {
  const [open, setOpen] = useState(false);
  const [ticket, setTicket] = useState(false);
  useCommand('palette', () => setOpen(true));
  useCommand('find', () => setOpen(true));
  useEffect(() => void preload('lists', palette), []);
  return (
    <>
      {ticket && <TicketSheet close={() => setTicket(false)} />}
      {open && <Palette close={() => setOpen(false)} newTicket={() => setTicket(true)} />}
    </>
  );
}

/** Opens the list of keyboard shortcuts with `?`. */
function KeysCommand() {
  const [open, setOpen] = useState(false);
  useCommand('?', () => setOpen(true));
  return (
    open && (
      <Suspense>
        <KeySheet close={() => setOpen(false)} />
      </Suspense>
    )
  );
}

/** Signs out, and asks first if the agent has conversations or unsaved changes. */
function SignOutCommand({ leave }: { leave: (why: string) => void }) {
  const live = useLive();
  const [open, setOpen] = useState(false);
  const busy = () => held() || [...live.store.state.rows.values()].some((r) => mine(r, live.session.agent.id));
  useCommand('signOut', () => (busy() ? setOpen(true) : signOut(live, leave)));
  return (
    open && (
      <Suspense>
        <SignOut leave={leave} close={() => setOpen(false)} />
      </Suspense>
    )
  );
}

/** Titles of pages by the first part of their address; all others are the agent's own work. */
const TITLES: Partial<Record<string, Key>> = {
  wall: 'wall',
  queues: 'queue',
  all: 'allConversations',
  search: 'searchTexts',
  home: 'waitsForYou',
  contacts: 'customer',
  bans: 'bans',
  erasures: 'erasures',
  'set-aside': 'setAsideMail',
  me: 'mySettings',
  settings: 'settings',
};

/** Shows the number of open offers, unread mentions and conversations with new messages in the title of the tab. */
function Title() {
  const { pathname } = useLocation();
  const offers = useLiveState((s) => s.offers);
  const unread = useLiveState((s) => s.unread);
  const rows = useLiveState((s) => s.rows);
  const self = useLive().session.agent.id;
  const lines = useMemo(
    () => [...unread.keys()].filter((c) => rows.get(c)?.owner?.id === self && rows.get(c)?.status === 'open').length,
    [unread, rows, self],
  );
  const mentions = useLiveState((s) => s.me)?.mentions?.filter((m) => m.unread).length ?? 0;
  const n = offers.filter((o) => o.state === 'open').length + lines + mentions;
  const page = t(TITLES[pathname.split('/')[1]!] ?? 'myWork');
  useEffect(() => {
    document.title = `${n > 0 ? `(${n}) ` : ''}${page} · parley`;
    // An installed console shows the number on its icon.
    const badge = navigator as { setAppBadge?: (n: number) => Promise<void> };
    void badge.setAppBadge?.(n).catch(() => {});
  }, [n, page]);
  return null;
}

/** Registers the commands that navigate; they are available on every page. */
function useGo() {
  const navigate = useNavigate();
  const scheme = useColorScheme();
  const to = (path: string) => () => void navigate(path);
  useCommand('goWork', to('/work'));
  useCommand('goHome', to('/home'));
  useCommand('goDone', to('/work/done'));
  useCommand('goAll', to('/all'));
  useCommand('goSearch', to('/search'));
  useCommand('goQueues', to('/queues'));
  useCommand('goWall', opens('/wall') ? to('/wall') : null);
  useCommand('goReports', opens('/reports') ? to('/reports') : null);
  const settings = SETTINGS_PAGES.find(opens);
  useCommand('goSettings', settings ? to(settings) : null);
  useCommand('goMe', to('/me'));
  useCommand('goHelp', () => void window.open(`${ROOT}help`, '_blank', 'noopener'));
  useCommand('scheme', () => setColorScheme(scheme === 'dark' ? 'light' : 'dark'));
}

/** The side bar. In the settings, back is the way out of them, and their list replaces the main navigation. */
function Side({ back }: { back: string }) {
  const live = useLive();
  const centre = useLiveState((s) => s.centre);
  const role = live.session.agent.role;
  const tip = useTip();
  const settings = SETTINGS_PAGES.find(opens);
  return (
    <header className="side" data-pane>
      <div className="brand">
        <Icon name="logo" />
        <span className="grow cut" dir="auto">
          {centre?.name || 'parley'}
        </span>
        <button
          type="button"
          className="ib sm"
          aria-label={t('findAnything')}
          title={tip('palette', t('findAnything'))}
          onClick={() => perform('palette')}
        >
          <Icon name="search" />
        </button>
      </div>
      <Presence />
      {back && (
        <Suspense fallback={<span className="grow" />}>
          <SettingsNav back={back} />
        </Suspense>
      )}
      <nav aria-label={t('mainNav')} hidden={back !== ''}>
        <WorkLinks />
        <QueueLinks />
        <ViewLinks />
        {role !== 'agent' && (
          <>
            <h2 className="over">{t('centre')}</h2>
            {opens('/wall') && (
              <NavLink className="nav" to="/wall" title={tip('goWall', t('wall'))}>
                <Icon name="wall" />
                <span>{t('wall')}</span>
              </NavLink>
            )}
            {opens('/reports') && (
              <NavLink className="nav" to="/reports" title={tip('goReports', t('reports'))}>
                <Icon name="chart" />
                <span>{t('reports')}</span>
              </NavLink>
            )}
            {settings && (
              <NavLink className="nav" to={settings} title={tip('goSettings', t('settings'))}>
                <Icon name="settings" />
                <span>{t('settings')}</span>
                <SuspendedCount />
              </NavLink>
            )}
          </>
        )}
      </nav>
      <Foot />
    </header>
  );
}

/** The saved views, the agent's own and the shared ones. */
function ViewLinks() {
  const views = useLiveState((s) => s.saved)?.views ?? [];
  const at = new URLSearchParams(useLocation().search).get('view');
  if (views.length === 0) return null;
  return (
    <>
      <h2 className="over">{t('savedViews')}</h2>
      {views.map((v) => (
        <Link
          key={v.view}
          className="nav"
          to={`/views/${v.view}`}
          aria-current={v.view === at ? 'page' : undefined}
          title={v.name}
        >
          <Icon name="list" />
          <span dir="auto">{v.name}</span>
        </Link>
      ))}
    </>
  );
}

/** More queues than this are shown in short pages, the own ones first, so that the links below them stay in sight. */
const QUEUES_MOST = 25;
const QUEUES_OF_PAGE = 10;

function QueueLinks() {
  const live = useLive();
  const active = useActiveQueues();
  const queues = useLiveState((s) => s.queues);
  const now = useNow(5_000);
  const { pathname, search } = useLocation();
  const beside = new URLSearchParams(search);
  const at = beside.get('in') === 'new' ? beside.get('queue') : pathname.replace(/^\/queues\//, '');
  useWatchOfWaiting();
  const members = useLiveState((s) => s.properties?.members);
  const list = [
    ...(queues ?? active.map((q) => ({ ...q, waiting: undefined, tickets: 0, oldest_since: undefined, accepting: 0 }))),
  ];
  const own = (q: { id: string }) => Number(members?.[q.id]?.includes(live.session.agent.id) ?? false);
  if (list.length > QUEUES_MOST) list.sort((a, b) => own(b) - own(a));
  const first = Math.max(
    0,
    list.findIndex((q) => q.id === at),
  );
  const size = list.length > QUEUES_MOST ? QUEUES_OF_PAGE : QUEUES_MOST;
  const { shown, pager } = usePaged(list, size, t('queues'), { reset: String(first), first });
  if (list.length === 0) return null;
  return (
    <>
      <h2 className="over">{t('queues')}</h2>
      {shown.map((q) => {
        const late =
          q.oldest_since !== undefined &&
          !unattendable(q) &&
          lateness(now - q.oldest_since, replyLimit(queues, q.id)) === 'bad';
        const n = (q.waiting ?? 0) + (q.tickets ?? 0);
        return (
          <Link
            key={q.id}
            className="nav"
            to={`/queues/${q.id}`}
            aria-current={q.id === at ? 'page' : undefined}
            title={q.waiting === undefined ? q.name : t(late ? 'queueTipLate' : 'queueTip', { queue: q.name, n })}
          >
            <Icon name="stNew" />
            <span dir="auto">{q.name}</span>
            {q.waiting === undefined ? (
              <span className="count">{UNKNOWN}</span>
            ) : (
              <span key={n} className={`count ${late ? 't-bad' : ''}`}>
                {late && <Icon name="oct" className="sm" />}
                {n}
                <span className="vh"> {t(late ? 'waitingAfterLate' : 'waitingAfter')}</span>
              </span>
            )}
          </Link>
        );
      })}
      {pager}
    </>
  );
}

function WorkLinks() {
  const live = useLive();
  const rows = useLiveState((s) => s.rows);
  const me = useLiveState((s) => s.me);
  const { pathname, search } = useLocation();
  const tip = useTip();
  const all = grouped(rows, live.session.agent.id, me, useToday());
  const full = useFull(me, rows);
  const n = (name: string) => all.find((g) => g.name === name)?.rows.length ?? 0;
  const mentioned = me?.mentions?.some((m) => m.unread);
  const waits = useWaitingCount();
  const doneCount = n('done') + useLiveState((s) => unloaded(s).length);
  const beside = new URLSearchParams(search).get('in');
  const done = pathname === '/work/done' || beside === 'done';
  const on =
    !done &&
    beside !== 'new' &&
    beside !== 'all' &&
    beside !== 'search' &&
    beside !== 'report' &&
    (pathname.startsWith('/work') || pathname.startsWith('/c/'));
  // The counts are right-aligned. The key creates a new element for each value, because a longer number would otherwise
  // count as a layout shift.
  return (
    <>
      <Link className="nav" to="/work" aria-current={on ? 'page' : undefined} title={tip('goWork', t('myWork'))}>
        <Icon name="inbox" />
        <span>{t('myWork')}</span>
        {!full ? (
          <span className="count">{UNKNOWN}</span>
        ) : (
          <span key={`${n('reply')} ${n('customer')}`} className="count">
            <span aria-hidden="true">
              {n('reply')}
              <span className="of"> / {n('reply') + n('customer')}</span>
            </span>
            <span className="vh">{t('needReplyOf', { n: n('reply'), all: n('reply') + n('customer') })}</span>
          </span>
        )}
      </Link>
      <Link
        className="nav"
        to="/work/done"
        aria-current={done ? 'page' : undefined}
        title={tip('goDone', t('doneToday'))}
      >
        <Icon name="check" />
        <span>{t('doneToday')}</span>
        <span key={doneCount} className="count">
          {full ? doneCount : UNKNOWN}
        </span>
      </Link>
      <NavLink className="nav" to="/home">
        <Icon name="clock" />
        <span>{t('waitsForYou')}</span>
        <span key={waits} className={`count ${mentioned ? 't-warn' : ''}`}>
          {waits}
        </span>
      </NavLink>
      <Link
        className="nav"
        to="/all"
        aria-current={
          (pathname === '/all' || beside === 'all') && !new URLSearchParams(search).has('view') ? 'page' : undefined
        }
        title={tip('goAll', t('allConversations'))}
      >
        <Icon name="list" />
        <span>{t('allConversations')}</span>
      </Link>
      <Link
        className="nav"
        to="/search"
        aria-current={pathname === '/search' || beside === 'search' ? 'page' : undefined}
        title={tip('goSearch', t('searchTexts'))}
      >
        <Icon name="search" />
        <span>{t('searchTexts')}</span>
      </Link>
      <NavLink className="nav" to="/contacts">
        <Icon name="user" />
        <span>{t('customers')}</span>
      </NavLink>
    </>
  );
}

function Foot() {
  const net = useLiveState((s) => s.net);
  const tip = useTip();
  const scheme = useColorScheme();
  const online = net.kind === 'online';
  return (
    <div className="net">
      <span className={`pz ${online ? 'on' : 'off'}`} />
      <span className="grow">{online ? t('live') : net.kind === 'stopped' ? t('stopped') : t('reconnecting')}</span>
      <a
        className="ib sm"
        href={`${ROOT}help`}
        target="_blank"
        rel="noopener"
        aria-label={t('help')}
        title={tip('goHelp', t('help'))}
      >
        <Icon name="help" />
      </a>
      <button
        type="button"
        className="ib sm"
        aria-label={t('keyboardShortcuts')}
        title={tip('?', t('keyboardShortcuts'))}
        onClick={() => perform('?')}
      >
        <Icon name="key" />
      </button>
      <button
        type="button"
        className="ib sm"
        aria-label={scheme === 'dark' ? t('toLight') : t('toDark')}
        title={scheme === 'dark' ? t('toLight') : t('toDark')}
        onClick={() => perform('scheme')}
      >
        <Icon name="moon" />
      </button>
    </div>
  );
}
