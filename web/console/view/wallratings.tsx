import { useEffect, useState } from 'react';
import { Link } from 'react-router';
import { convPath } from '../live/buckets';
import type { Live } from '../live/live';
import type { ListQuery, ListRow } from '../live/listing';
import { ratedBad, type Ratings } from '../live/needs';
import { t } from '../words/wall';
import { useLive, useLiveState, useNow, useToday } from './context';
import { Line } from './wallneeds';
import { shareOf } from './wallservice';
import type { Team } from './wallteam';

/** How often the ratings are loaded. No counter of a queue tells of a new one. */
const AGAIN_MS = 5_000;
const LATELY_MS = 3_600_000;

/** The list of the conversations that were rated today. */
export const RATED_TODAY = '/all?status=rated';

/** Returns today's ratings of a team, or of all conversations that the reader may read; null until they are loaded. */
export function useRatings(team: Team | undefined): Ratings | null {
  const live = useLive();
  const online = useLiveState((s) => s.net.kind === 'online');
  const today = useToday();
  const now = useNow(AGAIN_MS);
  const [ratings, set] = useState<Ratings | null>(null);
  useEffect(() => {
    let outdated = false;
    if (online) void load(live, today, now, team).then((r) => outdated || set(r), () => {});
    return () => {
      outdated = true;
    };
  }, [live, online, today, now, team]);
  return ratings;
}

async function load(live: Live, since: number, now: number, team: Team | undefined): Promise<Ratings> {
  const list = (query: ListQuery, limit = 1) => live.connection.request('list', { ...query, rated_since: since, limit }) as Promise<{ rows: ListRow[]; total: number }>;
  const [all, good, bad, lately] = await Promise.all([list({}), list({ score: 'good' }), list({ score: 'bad' }, 50), shareOf(live, 'satisfaction', now - LATELY_MS, now, team)]);
  if (!team) return { all: all.total, good: good.total, bad: bad.rows, lately };
  const rated = await shareOf(live, 'satisfaction', since, now, team);
  return { all: rated.all, good: rated.within, bad: bad.rows.filter((r) => team.queues.has(r.queue.id)), lately };
}

/** Today's bad ratings with their comments, the newest first. */
export function BadRatings({ ratings, now }: { ratings: Ratings | null; now: number }) {
  const bad = ratedBad(ratings?.bad ?? []);
  if (bad.length === 0) return null;
  return (
    <section className="card feed rated" aria-labelledby="wr">
      <div className="hd2"><h2 id="wr"><Link to={RATED_TODAY}>{t('badRatings')}</Link><span className="count" style={{ marginInlineStart: 8 }}>{bad.length}</span></h2></div>
      <ol>
        {bad.map((of) => <Line key={of.key} need={of} now={now} to={convPath(of.row.number, undefined, undefined, of.row.conv)}>{of.row.comment && <q dir="auto">{of.row.comment}</q>}</Line>)}
      </ol>
    </section>
  );
}
