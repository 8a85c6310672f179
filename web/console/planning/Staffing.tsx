import { type ReactNode, useEffect, useMemo } from 'react';
import { Link, useSearchParams } from 'react-router';
import { durationText, percent } from '../format/units';
import { number } from '../i18n';
import { LIMITS } from '../reports/report';
import { useLive, useLiveState } from '../session/context';
import { errorText } from '../session/errorText';
import { Strips } from '../shell/Strips';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { assumedIn, parametersOf } from './assumptions';
import { list, t } from './locales';
import { withShrinkage } from './shrinkage';
import { StaffingAssumptions } from './StaffingAssumptions';
import { StaffingDays } from './StaffingDays';
import { saveStaffing } from './staffingFile';
import { groupPlans, totalWithGroups } from './staffingGroups';
import { StaffingQueues, StaffingTotalWarnings } from './StaffingQueues';
import { StaffingBasis, StaffingSummary, StaffingWarnings } from './StaffingSummary';
import { useForecasts } from './useForecasts';
import './staffing.css';

const LEVELS = [70, 80, 85, 90, 95] as const;
/** Stands for all queues in the address. */
const ALL = 'all';
/** Up to this number of queues, the page opens with their total. Each queue is a simulation of its own. */
const FEW_QUEUES = 10;

/** The expected chats of one or all queues and the agents that they need, for each half hour of a week (F91). */
export function Staffing() {
  const live = useLive();
  const [search] = useSearchParams();
  const set = useChange();
  useEffect(() => live.watch('queues'), [live]);
  const queues = useLiveState((s) => s.queues);
  const asked = search.get('queue') ?? (queues && queues.length > 1 && queues.length <= FEW_QUEUES ? ALL : '');
  const queue = asked === ALL ? undefined : (queues?.find((q) => q.id === asked) ?? queues?.[0]);
  const planned = queue ? [queue] : queues;
  const week = search.get('week') === 'this' ? 'this' : 'next';
  const level = LEVELS.find((n) => String(n) === search.get('level'));
  const within = LIMITS.find((s) => String(s) === search.get('within')) ?? 0;
  const assumed = assumedIn(search);
  const parameters = parametersOf(assumed);
  const target = parameters && {
    ...(level && { service_level: level / 100 }),
    within_ms: within * 1000,
    ...parameters,
  };
  const {
    done,
    groupCount,
    together,
    forecasts: answers,
    error,
    again,
  } = useForecasts(target && planned?.map(({ id }) => ({ queue: id, ...(week === 'this' && { week }), ...target })));
  const shrinkage = assumed.shrinkage / 100;
  const forecasts = useMemo(
    () => answers && new Map([...answers].map(([id, answer]) => [id, withShrinkage(answer, shrinkage)])),
    [answers, shrinkage],
  );
  const groups = useMemo(
    () => (answers ? groupPlans(answers, together ?? []).map((plan) => withShrinkage(plan, shrinkage)) : []),
    [answers, together, shrinkage],
  );
  const total = useMemo(() => (forecasts?.size ? totalWithGroups(forecasts, groups) : undefined), [forecasts, groups]);
  const forecast = queue && forecasts?.get(queue.id);
  const save = () => saveStaffing(live, { queues: planned!, forecasts: forecasts!, groups }, assumed, queue?.name);
  const select = (label: string, name: string, value: string | number, options: ReactNode) => (
    <label>
      <span>{label}</span>
      <select className="in" value={value} onChange={(e) => set({ [name]: e.target.value })}>
        {options}
      </select>
    </label>
  );
  const option = (value: string | number, text: string) => (
    <option key={value} value={value} dir="auto">
      {text}
    </option>
  );
  return (
    <>
      <div className="top">
        <Link className="ib" to="/reports" aria-label={t('reports')} title={t('reports')}>
          <Icon name="cleft" />
        </Link>
        <h1 className="grow">{t('staffing')}</h1>
        <button type="button" className="btn sm" disabled={!total} onClick={save}>
          <Icon name="down" className="sm" />
          {t('staffingSave')}
        </button>
      </div>
      <Strips />
      <div className="staffing" role="region" aria-label={t('staffing')} tabIndex={0}>
        <div className="card staffing-choice">
          <div className="staffing-fields">
            {select(t('queue'), 'queue', queue?.id ?? ALL, [
              option(ALL, t('allQueues')),
              queues?.map((q) => option(q.id, q.name)),
            ])}
            <div className="staffing-weeks" role="group" aria-labelledby="staffing-week">
              <span id="staffing-week">{t('staffingWeek')}</span>
              <div className="seg">
                {(['this', 'next'] as const).map((w) => (
                  <button key={w} type="button" aria-pressed={w === week} onClick={() => set({ week: w })}>
                    {list('staffingWeeks')[w]}
                  </button>
                ))}
              </div>
            </div>
            {select(t('staffingTarget'), 'level', level ?? '', [
              option('', t('staffingOwnGoal')),
              ...LEVELS.map((n) => option(n, percent(n / 100))),
            ])}
            {select(t('staffingWithin'), 'within', within || '', [
              option('', t('staffingOwnLimit')),
              ...LIMITS.map((s) => option(s, durationText(s * 1000))),
            ])}
          </div>
          <StaffingAssumptions assumed={assumed} />
        </div>
        {total ? (
          <>
            {forecast ? (
              <StaffingWarnings forecast={forecast} />
            ) : (
              <StaffingTotalWarnings queues={planned!} forecasts={forecasts!} />
            )}
            <StaffingSummary plan={forecast ?? total} />
            {!forecast && <StaffingQueues total={total} groups={groups} queues={planned!} forecasts={forecasts!} />}
            <section className="card staffing-week">
              <div>
                <h2>{t(week === 'this' ? 'staffingThisWeek' : 'staffingNextWeek')}</h2>
                {forecast && forecast.handle_ms > 0 && (
                  <p>
                    {t('staffingMeans', {
                      share: percent(forecast.service_level),
                      within: durationText(forecast.within_ms),
                      concurrency: number(forecast.concurrency),
                    })}{' '}
                    {t('staffingChatsOnly')}
                  </p>
                )}
              </div>
              <StaffingDays plan={forecast ?? total} />
            </section>
            {forecast && <StaffingBasis forecast={forecast} />}
          </>
        ) : !target ? (
          <Empty icon="warn" title={t('replayNeedsValid')} />
        ) : forecasts ? (
          <Empty icon="chart" title={t(queue ? 'staffingNoHistory' : 'staffingNoHistoryAll')} />
        ) : error ? (
          <Empty icon="warn" title={errorText(error)}>
            <button type="button" className="btn" onClick={again}>
              {t('tryAgain')}
            </button>
          </Empty>
        ) : (
          <>
            <p className="meta" role="status">
              {t('simulating')}
            </p>
            {planned && planned.length > 1 && (
              <label className="staffing-progress">
                <span className="num">
                  {t(groupCount ? 'staffingGroupProgress' : 'staffingProgress', {
                    n: number(done),
                    of: number(groupCount ?? planned.length),
                  })}
                </span>
                <progress value={done} max={groupCount ?? planned.length} />
              </label>
            )}
            <Skeleton rows={4} height={60} />
          </>
        )}
      </div>
    </>
  );
}
