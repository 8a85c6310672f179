import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { convPath } from '../lists/buckets';
import { todayOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import type { Live } from '../session/live';
import { Line } from './AlertList';
import { ratedBad, type Ratings } from './alerts';
import { t } from './locales';
import { type Scope, showsConversation } from './useScope';
import { shareOf } from './useServiceLevel';

/** How often the ratings are loaded. No counter of a queue tells of a new one. */
const AGAIN_MS = 5_000;
const LATELY_MS = 3_600_000;

/** The list of the conversations that were rated today. */
const RATED_TODAY = '/all?status=rated';

/** Returns today's ratings of a scope, or of all queues that the reader sees; null while they are not known. */
export function useRatings(scope: Scope | undefined): Ratings | null {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const zone = useZone();
  const now = useNow(AGAIN_MS);
  const [ratings, set] = useState<Ratings | null>(null);
  useEffect(() => {
    let outdated = false;
    if (online)
      void load(live, todayOf(now, zone), now, scope).then(
        (r) => outdated || set(r),
        () => outdated || set(null),
      );
    return () => {
      outdated = true;
    };
  }, [live, online, zone, now, scope]);
  return ratings;
}

async function load(live: Live, since: number, now: number, scope: Scope | undefined): Promise<Ratings> {
  const [day, lately, { rows }] = await Promise.all([
    shareOf(live, 'satisfaction', since, now, scope),
    shareOf(live, 'satisfaction', now - LATELY_MS, now, scope),
    live.connection.request('list', { score: 'bad', rated_since: since, team: scope?.team, limit: 50 }),
  ]);
  return { all: day.all, good: day.within, bad: rows.filter((r) => showsConversation(scope, r)), lately };
}

/** Today's bad ratings with their comments, the newest first. */
export function BadRatings({ ratings, now }: { ratings: Ratings | null; now: number }) {
  const bad = ratedBad(ratings?.bad ?? []);
  if (bad.length === 0) return null;
  return (
    <section className="card feed rated" aria-labelledby="wr">
      <div className="hd2">
        <h2 id="wr">
          <Link to={RATED_TODAY}>{t('badRatings')}</Link>
          <span className="count" style={{ marginInlineStart: 8 }}>
            {bad.length}
          </span>
        </h2>
      </div>
      <ol>
        {bad.map((of) => (
          <Line key={of.key} need={of} now={now} to={convPath(of.row.number, undefined, undefined, of.row.conv)}>
            {of.row.comment && <q dir="auto">{of.row.comment}</q>}
          </Line>
        ))}
      </ol>
    </section>
  );
}
