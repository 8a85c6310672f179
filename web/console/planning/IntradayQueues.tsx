import { useId } from 'react';
import { Link } from 'react-router';
import { percent } from '../format/units';
import { number } from '../i18n';
import { useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { usePaged } from '../ui/Pager';
import { belowGoal, HALF_HOUR_MS, missed } from './halfHours';
import { t } from './locales';
import { useAnswer } from './useAnswer';

/** The number of queues that fit in one row. */
const PAGE = 5;

interface Props {
  date: string;
  /** The start of the half hour. */
  from: number;
  /** The queues are loaded again when it changes. */
  version: number;
}

/** The queues that missed their goal in a half hour. Each leads to the same half hour of its own day. */
export function IntradayQueues({ date, from, version }: Props) {
  const id = useId();
  const current = useLiveState((s) => s.queues);
  const body = { metric: 'service_level', by: 'queue', since: from, until: from + HALF_HOUR_MS } as const;
  const { answer, error, again } = useAnswer('report', body, version);
  const queues = belowGoal(answer?.rows ?? []);
  const { shown, pager } = usePaged(queues, PAGE, t('pages'), { reset: String(from) });
  const name = (queue: { id: string; name: string }) =>
    // An archived queue has no page.
    current?.some((q) => q.id === queue.id) ? (
      <Link className="link" to={`?${new URLSearchParams({ queue: queue.id, day: date, at: String(from) })}`}>
        <bdi>{queue.name}</bdi>
      </Link>
    ) : (
      <bdi>{queue.name}</bdi>
    );
  return (
    <div className="intraday-queues" role="group" aria-labelledby={id} aria-busy={!answer && !error}>
      <div className="intraday-queues-heading">
        <h3 id={id}>{t('intradayQueuesBelowGoal')}</h3>
        {pager}
      </div>
      {answer?.partial && <p className="t-warn">{t('intradayPartial')}</p>}
      {answer && !answer.partial && queues.length === 0 && <p>{t('intradayNoQueueBelowGoal')}</p>}
      {!answer && error !== undefined && (
        <p className="row t-warn" role="alert">
          {errorText(error)}
          <button type="button" className="btn sm" onClick={again}>
            {t('tryAgain')}
          </button>
        </p>
      )}
      {shown.length > 0 && (
        <ul>
          {shown.map((queue) => (
            <li key={queue.id}>
              {name(queue)}
              <span className="meta num">
                <b className="t-bad">{percent(queue.in_time / queue.waits)}</b>
                {' · '}
                {t('intradayGoal', { share: percent(queue.goal / 100) })}
              </span>
              <span className="meta num">
                {t('intradayMissed', { n: number(missed(queue)), of: number(queue.waits) })}
              </span>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
