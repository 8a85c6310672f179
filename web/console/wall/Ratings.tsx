import { Link } from 'react-router';
import { convPath } from '../lists/buckets';
import type { ReportRow } from '../reports/report';
import { Line } from './AlertList';
import { answeredOf, ratedBad, type Ratings } from './alerts';
import { t } from './locales';
import { useCentreDay, useFigures } from './useFigures';
import { useRows } from './useRows';
import { type Scope, showsConversation, showsQueue } from './useScope';

const LATELY_MS = 3_600_000;

/** The list of the conversations that were rated today. */
const RATED_TODAY = '/all?status=rated';

/** Returns today's ratings of a scope, or of all queues that the reader sees; null while they are not known. */
export function useRatings(scope: Scope | undefined, inbox: string | undefined): Ratings | null {
  const team = scope?.team;
  const centreDay = useCentreDay();
  const day = scope?.query === null ? null : centreDay;
  const today = useFigures('satisfaction', day, { team, inbox });
  const lately = useFigures('satisfaction', day && LATELY_MS, { team, inbox });
  const bad = useRows(day && { score: 'bad', rated_since: day.since, team, inbox, limit: 50 }).value?.rows;
  if (!today || !lately || !bad) return null;
  const sum = (rows: ReportRow[]) => answeredOf(rows.filter((row) => team || showsQueue(scope, row.key!)));
  const { all, within: good } = sum(today);
  return { all, good, bad: bad.filter((r) => showsConversation(scope, r)), lately: sum(lately) };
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
