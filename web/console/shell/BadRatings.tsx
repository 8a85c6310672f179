import { useEffect, useRef } from 'react';
import { useLocation } from 'react-router';
import { nameOf } from '../conversation/rows';
import { usePrefs } from '../keyboard/KeyListener';
import { convPath } from '../lists/buckets';
import { t } from '../lists/locales';
import { useLive } from '../session/context';
import { useRows } from '../wall/useRows';

/** A rating can be changed for an hour, and keeps the time of the first one. */
const CHANGES_MS = 65 * 60_000;

/** Tells a supervisor of each new bad rating (docs/internals/rules.md, F40), except on the wall, which lists them. */
export function BadRatings() {
  const live = useLive();
  const wall = useLocation().pathname === '/wall';
  const on = usePrefs().badRatings && !wall;
  const options = { windowMs: CHANGES_MS, whileHidden: true };
  const rows = useRows(on ? { score: 'bad', limit: 50 } : null, options).value?.rows;
  /** Ratings that were there before, or that the supervisor was told of. */
  const known = useRef<Set<string>>(null);
  useEffect(() => {
    if (!on) known.current = null;
    if (!rows) return;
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
  }, [live, on, rows]);
  return null;
}
