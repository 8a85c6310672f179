import { useMemo } from 'react';
import { Link, useSearchParams } from 'react-router';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import type { Forecast } from './forecastCache';
import { list, t } from './locales';
import { shortDayText } from './staffingFigures';
import { type GroupPlan, isInGroup } from './staffingGroups';
import { datesOf, peaksOf, type Plan } from './staffingTotal';
import { WARNING_KINDS, warningsByQueue } from './staffingWarnings';

interface Queue {
  id: string;
  name: string;
}

interface Props {
  queues: readonly Queue[];
  forecasts: ReadonlyMap<string, Forecast>;
}

/** The live figures of the queues draw the page again each second, so warnings and peaks are computed only once. */
function useWarnings({ queues, forecasts }: Props) {
  const ids = queues.map((q) => q.id).join();
  return useMemo(() => warningsByQueue(ids.split(','), forecasts, Date.now()), [ids, forecasts]);
}

/** Leads to the plan of a queue, with the same week and assumptions. */
function QueueLink({ queue }: { queue: Queue }) {
  const [search] = useSearchParams();
  const next = new URLSearchParams(search);
  next.set('queue', queue.id);
  return (
    <Link className="link" to={`?${next}`} dir="auto">
      {queue.name}
    </Link>
  );
}

/** The reasons to distrust a total. Each has one line, which unfolds to its queues. */
export function StaffingTotalWarnings(props: Props) {
  const { queues } = props;
  const warnings = useWarnings(props);
  const kinds = WARNING_KINDS.map((kind) => ({
    kind,
    found: queues.flatMap((queue) =>
      warnings.get(queue.id)!.flatMap((w) => (w.kind === kind ? [{ queue, text: w.text }] : [])),
    ),
  })).filter(({ found }) => found.length > 0);
  if (kinds.length === 0) return null;
  return (
    <div className="staffing-warnings" role="group" aria-label={t('staffingHasWarnings')}>
      {kinds.map(({ kind, found }) => (
        <details key={kind}>
          <summary className="bar warn">
            <Icon name="warn" className="sm" />
            <span className="grow">
              {list('staffingWarningKinds')[kind]}{' '}
              {t('staffingWarnedQueues', { n: number(found.length), of: number(queues.length) })}
            </span>
            <Icon name="cdown" className="sm" />
          </summary>
          <ul>
            {found.map(({ queue, text }) => (
              <li key={queue.id}>
                <QueueLink queue={queue} />
                <span>{text}</span>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </div>
  );
}

/** The agents that all queues, each group and each queue need at the peak of each day. */
export function StaffingQueues(props: Props & { total: Plan; groups: readonly GroupPlan[] }) {
  const { total, groups, queues, forecasts } = props;
  const warnings = useWarnings(props);
  const dates = useMemo(() => datesOf(total), [total]);
  const peaks = useMemo(
    () => new Map([total, ...groups, ...forecasts.values()].map((plan) => [plan, peaksOf(plan, dates)])),
    [total, groups, forecasts, dates],
  );
  const days = [...new Set(dates)];
  const cells = (plan: Plan) =>
    [...peaks.get(plan)!].map(([date, peak]) => (
      <td key={date} className="r num">
        {number(peak)}
      </td>
    ));
  const queueRow = (queue: Queue) => {
    const forecast = forecasts.get(queue.id);
    return (
      <tr key={queue.id}>
        <th scope="row">
          <QueueLink queue={queue} />{' '}
          {forecast && warnings.get(queue.id)!.length > 0 && (
            <span className="chip warn">
              <Icon name="warn" className="sm" />
              {t('staffingHasWarnings')}
            </span>
          )}
        </th>
        {forecast ? (
          cells(forecast)
        ) : (
          <td colSpan={days.length} className="r meta">
            {t('staffingNoForecast')}
          </td>
        )}
      </tr>
    );
  };
  return (
    <section className="card staffing-week">
      <div>
        <h2>{t('staffingPeak')}</h2>
        <p>{t('staffingChatsOnly')}</p>
        <p>{t('staffingTotalMeans')}</p>
        {groups.length > 0 && <p>{t('staffingTogetherMeans')}</p>}
      </div>
      <div className="staffing-queues" role="group" aria-label={t('staffingPeak')} tabIndex={0}>
        <table className="tbl">
          <thead>
            <tr>
              <th>{t('queue')}</th>
              {days.map((day) => (
                <th key={day} className="r">
                  {shortDayText(day)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            <tr className="total">
              <th scope="row">{t('allQueues')}</th>
              {cells(total)}
            </tr>
            {queues.filter((queue) => !isInGroup(groups, queue.id)).map(queueRow)}
          </tbody>
          {groups.map((group) => (
            <tbody key={group.queues[0]} className="staffing-group">
              <tr>
                <th scope="rowgroup">{t('staffingTogether')}</th>
                {cells(group)}
              </tr>
              {queues.filter((queue) => group.queues.includes(queue.id)).map(queueRow)}
            </tbody>
          ))}
        </table>
      </div>
    </section>
  );
}
