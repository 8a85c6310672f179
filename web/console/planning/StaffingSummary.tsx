import { clock } from '../format/clock';
import { percent } from '../format/units';
import { number } from '../i18n';
import { Icon } from '../ui/Icon';
import type { Forecast } from './forecastCache';
import { t } from './locales';
import { dayText, decimal, highest, sum } from './staffingFigures';
import type { Plan } from './staffingTotal';
import { warningsOf } from './staffingWarnings';

/** The reasons to distrust a forecast. */
export function StaffingWarnings({ forecast }: { forecast: Forecast }) {
  const warnings = warningsOf(forecast, Date.now());
  if (warnings.length === 0) return null;
  return (
    <div className="staffing-warnings" role="status">
      {warnings.map(({ text }) => (
        <div key={text} className="bar warn">
          <Icon name="warn" className="sm" />
          <span>{text}</span>
        </div>
      ))}
    </div>
  );
}

/** The totals of a week. */
export function StaffingSummary({ plan }: { plan: Plan }) {
  const { intervals, tickets, backtest } = plan;
  const figure = (name: string, value: string, detail: string) => (
    <div>
      <dt>{name}</dt>
      <dd className="value num">{value}</dd>
      <dd className="meta">{detail}</dd>
    </div>
  );
  const whole = (n: number) => number(Math.round(n));
  return (
    <dl className="card staffing-totals">
      {plan.handle_ms > 0 && (
        <>
          {figure(
            t('staffingChats'),
            whole(sum(intervals, 'arrivals')),
            t('staffingHandle', { time: clock(plan.handle_ms) }),
          )}
          {figure(
            t('staffingPeak'),
            number(Math.ceil(highest(intervals, 'scheduled'))),
            t('staffingOnline', { n: number(highest(intervals, 'agents')) }),
          )}
          {figure(
            t('staffingChatHours'),
            whole(sum(intervals, 'scheduled') / 2),
            t('staffingOnline', { n: whole(sum(intervals, 'agents') / 2) }),
          )}
        </>
      )}
      {tickets &&
        figure(
          t('staffingTicketHours'),
          decimal(sum(tickets, 'scheduled_hours')),
          `${t('staffingTickets')}: ${whole(sum(tickets, 'tickets'))}`,
        )}
      {backtest &&
        figure(
          t('staffingError'),
          percent(backtest.interval_error),
          t('staffingDayError', { share: percent(backtest.day_error) }),
        )}
    </dl>
  );
}

/** The history from which a forecast comes, and the days that it leaves out. */
export function StaffingBasis({ forecast }: { forecast: Forecast }) {
  const { backtest, left_out: leftOut, zone } = forecast;
  return (
    <section className="card staffing-basis">
      <div>
        <h2>{t('staffingBasisTitle')}</h2>
        <p>
          {t('staffingBasis', {
            days: number(forecast.history_days),
            since: dayText(forecast.history_since, zone),
            until: dayText(forecast.history_until - 1, zone),
            zone,
          })}
        </p>
        {!!forecast.past_concurrency && (
          <p>{t('staffingPastConcurrency', { n: decimal(forecast.past_concurrency) })}</p>
        )}
        {forecast.handle_ms > 0 && <p>{t('staffingAfterWork')}</p>}
        {backtest && (
          <p>
            {t('staffingBacktest', {
              weeks: number(backtest.weeks),
              error: percent(backtest.interval_error),
              share: percent(backtest.in_range),
            })}
          </p>
        )}
      </div>
      {leftOut && (
        <div>
          <h2>{t('staffingLeftOut')}</h2>
          <ul>
            {leftOut.map(({ date, reason, name, arrivals = 0, usual = 0 }) => (
              <li key={date + reason}>
                <b>{dayText(date)}</b>
                {reason === 'holiday' ? (
                  <span>
                    <span className="chip line">{t('staffingHoliday')}</span> <bdi>{name}</bdi>
                  </span>
                ) : (
                  t(reason === 'unusual_chats' ? 'staffingUnusualChats' : 'staffingUnusualTickets', {
                    n: number(arrivals),
                    usual: number(usual),
                  })
                )}
              </li>
            ))}
          </ul>
        </div>
      )}
    </section>
  );
}
