import { useMemo } from 'react';
import { Link, useSearchParams } from 'react-router';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { shortDayText } from './staffingFigures';
import { datesOf, peaksOf, type Plan } from './staffingTotal';
import { warningsOf } from './staffingWarnings';
import type { Forecast } from './useForecasts';

/** The agents that all queues together, and each of them, need at the peak of each day. */
export function StaffingQueues({
  total,
  queues,
  forecasts,
}: {
  total: Plan;
  queues: readonly { id: string; name: string }[];
  forecasts: ReadonlyMap<string, Forecast>;
}) {
  const [search] = useSearchParams();
  const dates = useMemo(() => datesOf(total), [total]);
  const days = [...new Set(dates)];
  const cells = (plan: Plan) =>
    [...peaksOf(plan, dates)].map(([date, peak]) => (
      <td key={date} className="r num">
        {number(peak)}
      </td>
    ));
  return (
    <section className="card staffing-week">
      <div>
        <h2>{t('staffingPeak')}</h2>
        <p>{t('staffingTotalMeans')}</p>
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
            {queues.map(({ id, name }) => {
              const forecast = forecasts.get(id);
              const warnings = forecast ? warningsOf(forecast, Date.now()).join(' ') : '';
              return (
                <tr key={id}>
                  <th scope="row">
                    <Link
                      className="link"
                      to={`?${new URLSearchParams({ ...Object.fromEntries(search), queue: id })}`}
                      dir="auto"
                    >
                      {name}
                    </Link>{' '}
                    {warnings && (
                      <span className="chip warn" title={warnings}>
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
            })}
          </tbody>
        </table>
      </div>
    </section>
  );
}
