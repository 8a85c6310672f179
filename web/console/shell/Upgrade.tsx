import { useEffect, useSyncExternalStore } from 'react';
import { t } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { Icon } from '../ui/Icon';
import { IDLE_MS } from './version';

/** Reasons not to reload the page, oldest first. until says when the reason ends. */
let holds: readonly { until: string }[] = [];
const heard = new Set<() => void>();

function hold(next: typeof holds): void {
  holds = next;
  for (const listener of heard) listener();
}

function hear(listener: () => void): () => void {
  heard.add(listener);
  return () => void heard.delete(listener);
}

/**
 * Prevents the page from reloading itself while until is not empty. until says when a reload is possible and is
 * inserted into the text `newerConsole`, for example `when you have saved`.
 */
export function useHold(until: string): void {
  useEffect(() => {
    if (until === '') return;
    const own = { until };
    hold([...holds, own]);
    return () => hold(holds.filter((h) => h !== own));
  }, [until]);
}

/** Reports whether a reload would lose something. */
export const held = () => holds.length > 0;

/** Minimum time between two checks for a new version when the tab becomes visible. */
const ASK_MS = 5 * 60_000;

/**
 * Reloads the page when the server has a newer version and the agent is idle. Drafts and unsent messages are stored,
 * so nothing is lost. It does not reload while there is an offer, an upload or a reason set by useHold.
 */
export function useUpgrade(): void {
  const live = useLive();
  const stale = useLiveState((s) => s.stale);
  useEffect(() => {
    let asked = performance.now();
    const front = () => {
      if (document.visibilityState !== 'visible' || performance.now() - asked < ASK_MS) return;
      asked = performance.now();
      void live.checkVersion();
    };
    document.addEventListener('visibilitychange', front);
    return () => document.removeEventListener('visibilitychange', front);
  }, [live]);
  useEffect(() => {
    if (!stale) return;
    let touched = performance.now();
    const touch = () => (touched = performance.now());
    const timer = setInterval(() => {
      const idle = document.visibilityState === 'hidden' || performance.now() - touched >= IDLE_MS;
      const busy = holds.length > 0 || live.trays.busy || live.store.state.offers.some((o) => o.state !== 'ended');
      if (idle && !busy && live.connection.online) location.reload();
    }, 2_000);
    for (const type of ['keydown', 'pointerdown', 'pointermove'] as const) window.addEventListener(type, touch);
    return () => {
      clearInterval(timer);
      for (const type of ['keydown', 'pointerdown', 'pointermove'] as const) window.removeEventListener(type, touch);
    };
  }, [stale, live]);
}

/** Announces the newer version, with a button to reload, or says when a reload will be possible. */
export function Upgrade() {
  const stale = useLiveState((s) => s.stale);
  const until = useSyncExternalStore(hear, () => holds[0]?.until);
  if (!stale) return null;
  return (
    <div className="bar info" role="status">
      <Icon name="refresh" className="sm" />
      <span>{t('newerConsole', { until: until ?? t('whenYouPause') })}</span>
      {until === undefined && (
        <button type="button" className="btn sm" onClick={() => location.reload()}>
          {t('now')}
        </button>
      )}
    </div>
  );
}
