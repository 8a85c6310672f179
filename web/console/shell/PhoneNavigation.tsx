import { useEffect, useState } from 'react';
import { Link, NavLink, useLocation, useNavigate } from 'react-router';
import { t } from '../i18n';
import { perform } from '../keyboard/KeyListener';
import { type Bucket, BUCKETS, filtered, listPath } from '../lists/buckets';
import type { Group } from '../lists/groups';
import { useFull } from '../lists/listHooks';
import { useWaitingCount } from '../lists/waitingForAgent';
import { useLive, useLiveState, useOwnName } from '../session/context';
import { presenceGlyph, presenceWord, waitingIn } from '../session/me';
import { opens } from '../session/role';
import { useWatchOfWaiting } from '../session/useQueues';
import { setColorScheme, useColorScheme } from '../ui/colorScheme';
import { Icon } from '../ui/Icon';
import { UNKNOWN } from '../ui/Placeholders';
import { Action, Sheet } from '../ui/Sheet';
import { choices, setPresence } from './Presence';

/**
 * The four groups of conversations on a phone with their counts, for one queue if it is selected. A dot marks a group
 * with conversations that were not there when it was last viewed.
 */
export function Buckets({ groups, at, queue }: { groups: Group[]; at: Bucket; queue: string | undefined }) {
  const live = useLive();
  const offers = useLiveState((s) => s.offers);
  const queues = useLiveState((s) => s.queues);
  const full = useFull(
    useLiveState((s) => s.me),
    useLiveState((s) => s.rows),
  );
  useWatchOfWaiting();
  const convs = (bucket: (typeof BUCKETS)[number]): string[] =>
    bucket.id === 'new'
      ? [
          ...new Set([
            ...offers.filter((o) => o.state !== 'ended').map((o) => o.conv),
            ...(queues ?? [])
              .filter((q) => queue === undefined || q.id === queue)
              .flatMap((q) => (q.first ?? []).map((w) => w.conv)),
          ]),
        ]
      : filtered(groups, bucket.id, queue).flatMap((g) => g.rows.map((r) => r.conv));
  const here = convs(BUCKETS.find((b) => b.id === at)!);
  useEffect(() => live.seenBuckets.look(at, here));
  return (
    <nav className="buckets" aria-label={t('buckets')}>
      {BUCKETS.filter((b) => b.id !== 'done').map((b) => {
        const list = convs(b);
        const n = b.id === 'new' ? waitingIn(queues, queue) : full ? list.length : undefined;
        const hot = b.id !== at && live.seenBuckets.fresh(b.id, list);
        return (
          <Link
            key={b.id}
            to={listPath(b.id, queue)}
            replace
            className={hot ? 'hot' : ''}
            aria-current={b.id === at ? 'true' : undefined}
          >
            <b key={n}>{n ?? UNKNOWN}</b>
            {t(b.short)}
            {hot && <span className="vh">{t('somethingNew')}</span>}
          </Link>
        );
      })}
    </nav>
  );
}

/** The navigation at the bottom of the screen on phones, in place of the side bar. */
export function TabBar() {
  const { pathname } = useLocation();
  const [more, setMore] = useState(false);
  const on = (start: string) =>
    pathname.startsWith(start) || (start === '/work' && pathname.startsWith('/c/')) ? 'page' : undefined;
  return (
    <nav className="tabbar" aria-label={t('places')}>
      <Link to="/work" aria-current={on('/work')}>
        <Icon name="inbox" />
        {t('work')}
      </Link>
      <Link to="/queues" aria-current={on('/queues')}>
        <Icon name="stNew" />
        {t('queues')}
      </Link>
      {opens('/wall') && (
        <NavLink to="/wall">
          <Icon name="wall" />
          {t('wall')}
        </NavLink>
      )}
      <button
        type="button"
        aria-current={on('/me') ?? on('/settings')}
        aria-haspopup="dialog"
        onClick={() => setMore(true)}
      >
        <Icon name="dots" className="fat" />
        {t('more')}
      </button>
      {more && <More close={() => setMore(false)} />}
    </nav>
  );
}

/** On phones: the entries of the side bar that do not fit in the navigation. */
function More({ close }: { close: () => void }) {
  const live = useLive();
  const navigate = useNavigate();
  const me = useLiveState((s) => s.me);
  const centre = useLiveState((s) => s.centre);
  const views = useLiveState((s) => s.saved)?.views ?? [];
  const name = useOwnName();
  const scheme = useColorScheme();
  const then = (run: () => void) => () => (close(), run());
  const waits = useWaitingCount();
  return (
    <Sheet label={t('more')} close={close} className="below tabs-under">
      <h2 dir="auto">{name}</h2>
      <p className="meta" style={{ marginBottom: 8 }}>
        {me ? presenceWord(me.presence, me.reason) : t('connecting')}
      </p>
      <ul className="actions">
        {choices(centre).map((c) => (
          <Action
            key={c.name}
            left={<span className={`pz ${presenceGlyph(c.state)}`} />}
            on={me?.presence === c.state && (c.reason === undefined || c.reason === me.reason)}
            run={then(() => void setPresence(live, c))}
          >
            {c.name}
          </Action>
        ))}
      </ul>
      <ul className="actions">
        <Action icon="check" run={then(() => void navigate('/work/done'))}>
          {t('doneToday')}
        </Action>
        <Action icon="clock" run={then(() => void navigate('/home'))}>
          {t('waitsForYou')}
          {waits > 0 && ` (${waits})`}
        </Action>
        <Action icon="list" run={then(() => void navigate('/all'))}>
          {t('allConversations')}
        </Action>
        <Action icon="search" run={then(() => void navigate('/search'))}>
          {t('searchTexts')}
        </Action>
        {views.map((v) => (
          <Action key={v.view} icon="list" run={then(() => void navigate(`/views/${v.view}`))}>
            <bdi>{v.name}</bdi>
          </Action>
        ))}
        {opens('/reports') && (
          <Action icon="chart" run={then(() => void navigate('/reports'))}>
            {t('reports')}
          </Action>
        )}
        {opens('/set-aside') && (
          <Action icon="mail" run={then(() => void navigate('/set-aside'))}>
            {t('setAsideMail')}
          </Action>
        )}
        {opens('/erasures') && (
          <Action icon="trash" run={then(() => void navigate('/erasures'))}>
            {t('erasures')}
          </Action>
        )}
        {opens('/settings') && (
          <Action icon="settings" run={then(() => void navigate('/settings'))}>
            {t('centreSettings')}
          </Action>
        )}
        <Action icon="settings" run={then(() => void navigate('/me'))}>
          {t('mySettings')}
        </Action>
        <Action icon="moon" run={then(() => setColorScheme(scheme === 'dark' ? 'light' : 'dark'))}>
          {scheme === 'dark' ? t('toLight') : t('toDark')}
        </Action>
        <Action icon="help" run={then(() => void perform('goHelp'))}>
          {t('help')}
        </Action>
        <Action icon="power" run={then(() => void perform('signOut'))}>
          {t('signOut')}
        </Action>
      </ul>
    </Sheet>
  );
}
