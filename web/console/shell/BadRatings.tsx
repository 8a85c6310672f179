import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';
import { nameOf } from '../conversation/rows';
import { usePrefs } from '../keyboard/KeyListener';
import { convPath } from '../lists/buckets';
import { t } from '../lists/locales';
import { useLive, useLiveState } from '../session/context';

const AGAIN_MS = 5_000;
/** A rating can be changed for an hour, and keeps the time of the first one. */
const CHANGES_MS = 65 * 60_000;

/** Tells a supervisor of each new bad rating (docs/internals/rules.md, F40), except on the wall, which lists them. */
export function BadRatings() {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const wall = useLocation().pathname === '/wall';
  const on = usePrefs().badRatings && !wall;
  /** Ratings that were there before, or that the supervisor was told of. */
  const known = useRef<Set<string>>(null);
  useEffect(() => {
    if (!on) known.current = null;
    if (!online || !on) return;
    const look = async () => {
      const { rows } = await live.connection.request('list', {
        score: 'bad',
        rated_since: live.now() - CHANGES_MS,
        limit: 50,
      });
      const news = known.current ? rows.filter((r) => !known.current!.has(r.conv)) : [];
      known.current = new Set([...(known.current ?? []), ...rows.map((r) => r.conv)]);
      const [first] = news;
      if (!first) return;
      const said = news.map(
        (r) =>
          t('ratedBadNow', { name: nameOf(r), agent: r.owner?.name ?? r.queue.name }) +
          (r.comment ? `: “${r.comment}”` : ''),
      );
      live.toast(said.join(' · '), {
        bad: true,
        action: { name: t('open'), run: () => live.go(convPath(first.number, undefined, undefined, first.conv)) },
      });
    };
    const again = () => void look().catch(() => {}); // the next one finds it
    again();
    const timer = setInterval(again, AGAIN_MS);
    return () => clearInterval(timer);
  }, [live, online, on]);
  return null;
}
