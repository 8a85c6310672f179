import { type ReactNode, useCallback, useEffect, useState } from 'react';
import { Navigate, Route, Routes, useLocation, useNavigate } from 'react-router';
import { changeLocale, loadNamespace, t } from './i18n';
import { Work } from './lists/Work';
import { acceptOfferById } from './offers/answerOffer';
import { ROOT } from './root';
import { LiveProvider } from './session/context';
import { Live } from './session/live';
import { PrefStore } from './session/prefs';
import { opens, type SupervisorPage } from './session/role';
import { home, keep, restore, type Session } from './session/session';
import { local } from './session/storage';
import { Login } from './shell/Login';
import { Shell } from './shell/Shell';
import { lazyPage } from './ui/lazyComponent';
import { NavigationGuards } from './ui/NavigationGuards';

const kept = local();

const ViewPage = lazyPage(
  'lists',
  () => import('./lists/AllPage'),
  (m) => m.ViewPage,
);
const AllPage = lazyPage(
  'lists',
  () => import('./lists/AllPage'),
  (m) => m.AllPage,
);
const HomePage = lazyPage(
  'lists',
  () => import('./lists/HomePage'),
  (m) => m.HomePage,
);
const ContactPage = lazyPage(
  'lists',
  () => import('./contacts/ContactPage'),
  (m) => m.ContactPage,
);
const ContactsPage = lazyPage(
  'lists',
  () => import('./contacts/ContactsPage'),
  (m) => m.ContactsPage,
);
const BansPage = lazyPage(
  'lists',
  () => import('./contacts/ContactsPage'),
  (m) => m.BansPage,
);
const ErasuresPage = lazyPage(
  'privacy',
  () => import('./privacy/ErasuresPage'),
  (m) => m.ErasuresPage,
);
const SetAsidePage = lazyPage(
  'mail',
  () => import('./mail/SetAsidePage'),
  (m) => m.SetAsidePage,
);
const SearchPage = lazyPage(
  'lists',
  () => import('./lists/search/SearchPage'),
  (m) => m.SearchPage,
);
const QueuesPage = lazyPage(
  'lists',
  () => import('./lists/QueuePage'),
  (m) => m.QueuesPage,
);
const QueuePage = lazyPage(
  'lists',
  () => import('./lists/QueuePage'),
  (m) => m.QueuePage,
);
const MePage = lazyPage(
  'me',
  () => loadNamespace('signin', import('./me/MePage')),
  (m) => m.MePage,
);
const SsoReturn = lazyPage(
  'signin',
  () => import('./signin/SsoReturn'),
  (m) => m.SsoReturn,
);
const ResetPassword = lazyPage(
  'signin',
  () => import('./signin/ResetPassword'),
  (m) => m.ResetPassword,
);
const AccountSetup = lazyPage(
  'signin',
  () => import('./signin/AccountSetup'),
  (m) => m.AccountSetup,
);
const Wall = lazyPage(
  'wall',
  () => import('./wall/Wall'),
  (m) => m.Wall,
);
const Display = lazyPage(
  'wall',
  () => import('./wall/Display'),
  (m) => m.Display,
);
const Reports = lazyPage(
  'reports',
  () => import('./reports/Reports'),
  (m) => m.Reports,
);
const Staffing = lazyPage(
  'planning',
  () => import('./planning/Staffing'),
  (m) => m.Staffing,
);
const Intraday = lazyPage(
  'planning',
  () => loadNamespace('settings', import('./planning/Intraday')),
  (m) => m.Intraday,
);
const Settings = lazyPage(
  'settings',
  () => import('./settings'),
  (m) => m.Settings,
);

function socketUrl(): string {
  return `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${ROOT}ws`;
}

/** Routes of the console. Without a session every address leads to the sign-in page and back. */
export function App() {
  const [session, setSession] = useState(() => restore(kept));
  const [notice, setNotice] = useState('');
  const navigate = useNavigate();
  const enter = useCallback(
    (next: Session, to: string | null) => {
      keep(kept, next);
      // Another agent may want another language on this device.
      void changeLocale(new PrefStore(kept, next.agent.id).value.language).then(() => {
        setNotice('');
        setSession(next);
        void navigate(to ?? home(next.agent.role), { replace: true });
      });
    },
    [navigate],
  );
  const leave = useCallback((why: string) => {
    keep(kept, null);
    setNotice(why);
    setSession(null);
  }, []);

  return (
    <Routes>
      <Route path="/login" element={<Login notice={notice} enter={enter} session={session} />} />
      <Route path="/login/sso" element={<SsoReturn enter={enter} session={session} />} />
      <Route path="/login/reset" element={<ResetPassword />} />
      <Route path="/display" element={<Display />} />
      <Route
        path="/*"
        element={
          session?.invitation ? (
            <AccountSetup key={session.token} session={session} enter={enter} leave={leave} />
          ) : session ? (
            <Signed key={identityOf(session)} session={session} leave={leave} update={setSession} />
          ) : (
            <ToLogin />
          )
        }
      />
    </Routes>
  );
}

function ToLogin() {
  const { pathname, search, hash } = useLocation();
  const link = hash.startsWith('#link=');
  const to = pathname === '/' || link ? '' : `?to=${encodeURIComponent(pathname + search)}`;
  return <Navigate to={`/login${to}${link ? hash : ''}`} replace />;
}

/** A change of it mounts all pages again, so that nothing stays which the agent may no longer see or do. */
const identityOf = ({ token, agent, customRole }: Session) => JSON.stringify([token, agent.role, customRole]);

const guarded = (page: SupervisorPage, element: ReactNode) => (opens(page) ? element : <Navigate to="/work" replace />);

function Signed({
  session,
  leave,
  update,
}: {
  session: Session;
  leave: (why: string) => void;
  update: (next: Session) => void;
}) {
  const [live] = useState(() => new Live(session, kept, socketUrl()));
  const { hash, pathname, search } = useLocation();
  const navigate = useNavigate();
  live.go = (to, state) => void navigate(to, { state });

  useEffect(() => {
    live.start();
    let why = t('signedOut');
    const heard = live.connection.on('push', ({ ev, body }) => {
      if (ev === 'bye' && body.by)
        why = body.say
          ? t('signedOutSaying', { name: body.by.name, text: body.say })
          : t('signedOutBy', { name: body.by.name });
    });
    const off = live.connection.on('state', (state) => {
      if (state.kind !== 'stopped') return;
      if (state.error.code === 'sign_in_again' || state.error.code === 'not_signed_in') leave(why);
    });
    const again = () => live.connection.probe();
    const visible = () => {
      live.followVisibility();
      if (document.visibilityState === 'visible') again();
    };
    // The tab that was used last makes the sounds, because browsers allow only that.
    const wake = () => {
      live.leader.touched();
      if (live.bell.blocked) void live.bell.wake();
    };
    // In another tab of this browser somebody signed out, or another agent signed in.
    const other = (e: StorageEvent) => {
      live.prefs.changed(e.key);
      if (e.key === 'parley.session' && restore(kept)?.token !== session.token) location.reload();
    };
    window.addEventListener('online', again);
    window.addEventListener('offline', again);
    document.addEventListener('visibilitychange', visible);
    window.addEventListener('pointerdown', wake, true);
    window.addEventListener('keydown', wake, true);
    window.addEventListener('storage', other);
    const closes = () => live.leader.leave();
    window.addEventListener('pagehide', closes);
    return () => {
      off();
      heard();
      live.stop();
      window.removeEventListener('online', again);
      window.removeEventListener('offline', again);
      document.removeEventListener('visibilitychange', visible);
      window.removeEventListener('pointerdown', wake, true);
      window.removeEventListener('keydown', wake, true);
      window.removeEventListener('storage', other);
      window.removeEventListener('pagehide', closes);
    };
  }, [live, leave, session.token]);

  useEffect(() => {
    const report = (role: Session['agent']['role'], customRole: Session['customRole']) => {
      const next = { ...session, agent: { ...session.agent, role }, customRole };
      if (identityOf(next) === identityOf(session)) return;
      keep(kept, next);
      update(next);
    };
    const offHello = live.connection.on('hello', (ok) => report(ok.self.role, ok.custom_role));
    const offPush = live.connection.on(
      'push',
      ({ ev, body }) => void (ev === 'role' && report(body.role, body.custom_role)),
    );
    return () => void (offHello(), offPush());
  }, [live, session, update]);

  // Opened by "Accept" on a notification while no page was open.
  const pressed = new URLSearchParams(search).get('accept');
  useEffect(() => {
    if (pressed === null) return;
    void navigate(pathname, { replace: true });
    acceptOfferById(live, pressed);
  }, [live, navigate, pathname, pressed]);

  // A one-time link was opened in a browser that is already signed in.
  if (hash.startsWith('#link=')) return <Navigate to={`/login${hash}`} replace />;
  return (
    <LiveProvider value={live}>
      <Routes>
        <Route
          element={
            <NavigationGuards>
              <Shell leave={leave} />
            </NavigationGuards>
          }
        >
          <Route path="/work" element={<Work />} />
          <Route path="/work/:bucket" element={<Work />} />
          <Route path="/c/:number" element={<Work />} />
          <Route path="/all" element={<AllPage />} />
          <Route path="/search" element={<SearchPage />} />
          <Route path="/views/:id" element={<ViewPage />} />
          <Route path="/home" element={<HomePage />} />
          <Route path="/mentions" element={<Navigate to="/home" replace />} />
          <Route path="/queues" element={<QueuesPage />} />
          <Route path="/queues/:id" element={<QueuePage />} />
          <Route path="/contacts" element={<ContactsPage />} />
          <Route path="/contacts/:id" element={<ContactPage />} />
          <Route path="/bans" element={guarded('/bans', <BansPage />)} />
          <Route path="/set-aside" element={guarded('/set-aside', <SetAsidePage />)} />
          <Route path="/erasures" element={guarded('/erasures', <ErasuresPage />)} />
          <Route path="/wall" element={guarded('/wall', <Wall />)} />
          <Route path="/reports" element={guarded('/reports', <Reports />)} />
          <Route path="/reports/staffing" element={guarded('/reports', <Staffing />)} />
          <Route path="/reports/intraday" element={guarded('/reports', <Intraday />)} />
          <Route path="/settings/*" element={guarded('/settings', <Settings />)} />
          <Route path="/me" element={<MePage leave={leave} />} />
          <Route path="*" element={<Navigate to={home(session.agent.role)} replace />} />
        </Route>
      </Routes>
    </LiveProvider>
  );
}
