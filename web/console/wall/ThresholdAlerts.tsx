import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';
import { useLive, useLiveState, useNow } from '../session/context';
import { t } from './locales';
import { findExceeded, exceededText, needsTodaysFigures } from './thresholds';
import { useTodaysFigures } from './useServiceLevel';

/** A figure alerts again only after it was within its threshold for this long. */
const QUIET_MS = 5 * 60_000;
/** A figure alerts when it stays beyond its threshold for this long. The first figures after a connection may be incomplete. */
const LASTS_MS = 3_000;

/** Tells a supervisor when a figure goes beyond its threshold. The wall lists these itself. */
export function ThresholdAlerts() {
  const live = useLive();
  const queues = useLiveState((s) => s.queues) ?? [];
  const online = useLiveState((s) => s.net.kind === 'online');
  const wall = useLocation().pathname === '/wall';
  const needsReports = queues.some(needsTodaysFigures);
  const today = useTodaysFigures(needsReports);
  useEffect(() => (needsReports ? live.background.hold('everything') : undefined), [live, needsReports]);
  const now = useNow(1_000);
  const lastSeen = useRef(new Map<string, number>());
  const since = useRef(new Map<string, number>());
  useEffect(() => {
    const exceeded = online ? findExceeded(queues, today, now) : [];
    since.current = new Map(exceeded.map((b) => [b.key, since.current.get(b.key) ?? now]));
    const all = exceeded.filter((b) => now - since.current.get(b.key)! >= LASTS_MS);
    const news = all.filter((b) => now - (lastSeen.current.get(b.key) ?? 0) > QUIET_MS);
    for (const b of all) lastSeen.current.set(b.key, now);
    if (news.length === 0) return;
    const said = exceededText(news);
    const open = () => live.go('/wall');
    if (!wall) live.toast(said, { bad: true, action: { name: t('wall'), run: open } });
    live.notifier.thresholds({ title: t('needsYou'), body: said, open });
  });
  return null;
}
