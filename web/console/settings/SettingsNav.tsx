import { Fragment, useEffect, useRef, useSyncExternalStore } from 'react';
import { Link, NavLink, useLocation } from 'react-router';
import { perform } from '../keyboard/KeyListener';
import { Icon } from '../ui/Icon';
import { SuspendedCount } from '../shell/SuspendedCount';
import { t } from './locales';
import { kindOf } from './model/config';
import type { Edits } from './model/edits';
import { mayOpen, PLACES } from './paths';
import './navigation.css';

// The list is in the side bar, outside of the editor's provider, which therefore reports its changes here.
let unsaved: Edits | undefined;
const listeners = new Set<() => void>();
const subscribe = (listener: () => void) => (listeners.add(listener), () => void listeners.delete(listener));

/** Sets the changes whose pages the list marks. */
export function markUnsaved(edits: Edits | undefined): void {
  unsaved = edits;
  for (const listener of listeners) listener();
}

/** The list of the settings; a dot marks pages with unsaved changes. back is the address from which they were opened. */
export function SettingsNav({ back }: { back?: string }) {
  const edits = useSyncExternalStore(subscribe, () => unsaved);
  const list = useRef<HTMLElement>(null);
  const { pathname } = useLocation();
  useEffect(() => {
    if (pathname !== '/settings') list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [pathname]);
  const places = PLACES.map(({ group, pages }) => ({ group, pages: pages.filter((p) => mayOpen(p.path)) })).filter(
    (g) => g.pages.length > 0,
  );
  const keys = edits?.keys ?? [];
  const changed = ({ path, kinds }: { path: string; kinds: readonly string[] }) =>
    keys.some(
      (k) =>
        kinds.includes(kindOf(k)) ||
        (path === '/settings/members' && kindOf(k) === 'agent' && edits?.edit(k, 'queues') !== undefined),
    );
  return (
    <nav className="snav" aria-label={t('settings')} ref={list}>
      {back && (
        <Link className="snav-back" to={back}>
          <Icon name="cleft" />
          {t('leaveSettings')}
        </Link>
      )}
      <button type="button" className="snav-find" onClick={() => perform('palette')}>
        <Icon name="search" className="sm" />
        {t('findSetting')}
      </button>
      <div className="snav-pages">
        {places.map(({ group, pages }) => (
          <Fragment key={group}>
            <h2 className="over">{t(group)}</h2>
            {pages.map((p) => (
              <NavLink key={p.path} to={p.path}>
                <span>{t(p.name)}</span>
                {p.path === '/set-aside' && <SuspendedCount />}
                {changed(p) && (
                  <span className="count">
                    <i className="dot" aria-hidden="true" />
                    <span className="vh">{t('changesNotSavedMark')}</span>
                  </span>
                )}
              </NavLink>
            ))}
          </Fragment>
        ))}
      </div>
    </nav>
  );
}
