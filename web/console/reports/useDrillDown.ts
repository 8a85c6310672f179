import type { BodyOf } from '@parley/client';
import { useEffect, useState } from 'react';
import { useLive, useLiveState } from '../session/context';
import type { Report } from './report';
import { longestOf } from './valueText';
import { whyNot } from './whyNot';

/** An address loads at most so many pages by itself, because each of them is a report of its own. */
const MOST_AT_ONCE = 20;

/**
 * Loads the conversations behind a figure. body is that of the command `report`, as JSON, and must not change. pages is
 * the number of pages that the address asks for, and show changes it.
 */
export function useDrillDown(body: string, pages: number, show: (pages: number) => void) {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const [loaded, setLoaded] = useState<Report[]>([]);
  const [most, setMost] = useState(MOST_AT_ONCE);
  const [why, setWhy] = useState('');
  const after = loaded.at(-1)?.next;
  const loading = !why && (loaded.length === 0 || (after !== undefined && loaded.length < Math.min(pages, most)));
  useEffect(() => {
    if (!loading || !online) return undefined;
    let outdated = false;
    const load = async () => live.connection.request('report', { ...(JSON.parse(body) as BodyOf<'report'>), after });
    load().then(
      (page) => outdated || setLoaded((before) => [...before, page]),
      (error: unknown) => outdated || setWhy(whyNot(error)),
    );
    return () => {
      outdated = true;
    };
  }, [live, body, after, loading, online]);
  const more = () => {
    setWhy('');
    setMost(loaded.length + 1);
    show(loaded.length + 1);
  };
  const found = loaded.flatMap((page) => page.conversations ?? []);
  const longest = longestOf(found.map((c) => c.took_ms));
  return { loaded, found, longest, loading, why, hasMore: after !== undefined, more };
}
