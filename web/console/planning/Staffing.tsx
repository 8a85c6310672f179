import { type AnswerOf, type BodyOf, Refusal } from '@parley/client';
import { type ReactNode, useEffect, useState } from 'react';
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
import { type Assumed, assumedIn, parametersOf } from './assumptions';
import { t } from './locales';
import { simulate } from './simulate';
import { StaffingAssumptions } from './StaffingAssumptions';
import { StaffingDays } from './StaffingDays';
import { saveStaffing } from './staffingFile';
import { StaffingBasis, StaffingSummary } from './StaffingSummary';
import './staffing.css';

type Forecast = AnswerOf<'staffing'>;
type Target = Omit<BodyOf<'staffing'>, 'queue'>;
interface Queue {
  id: string;
  name: string;
}

const LEVELS = [70, 80, 85, 90, 95] as const;

const noHistory = (error: unknown) => error instanceof Refusal && error.code === 'no_history';

/** The expected chats of a queue and the agents that they need, for each half hour of next week (F91). */
export function Staffing() {
  const live = useLive();
  const [search] = useSearchParams();
  const set = useChange();
  useEffect(() => live.watch('queues'), [live]);
  const queues = useLiveState((s) => s.queues);
  const queue = queues?.find((q) => q.id === search.get('queue')) ?? queues?.[0];
  const level = LEVELS.find((n) => String(n) === search.get('level'));
  const within = LIMITS.find((s) => String(s) === search.get('within')) ?? 0;
  const assumed = assumedIn(search);
  const parameters = parametersOf(assumed);
  const target = parameters && {
    ...(level && { service_level: level / 100 }),
    within_ms: within * 1000,
    ...parameters,
  };
  const [attempt, setAttempt] = useState(0);
  const question = queue && target && JSON.stringify({ queue: queue.id, ...target });
  const [answer, setAnswer] = useState<{ question: string; forecast?: Forecast; error?: unknown }>();
  const online = useLiveState((s) => s.net.kind === 'online');
  useEffect(() => {
    if (!question || !online) return undefined;
    const request = new AbortController();
    simulate(live, 'staffing', JSON.parse(question) as BodyOf<'staffing'>, request.signal).then(
      (forecast) => setAnswer({ question, forecast }),
      (error: unknown) => request.signal.aborted || setAnswer({ question, error }),
    );
    return () => request.abort();
  }, [live, online, question, attempt]);
  const again = () => (setAnswer(undefined), setAttempt(attempt + 1));
  const { forecast, error: failure } = (answer?.question === question && answer) || {};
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
        <button
          type="button"
          className="btn sm"
          disabled={!forecast}
          onClick={() => saveStaffing(live, [[queue!.name, forecast!]], assumed)}
        >
          <Icon name="down" className="sm" />
          {t('staffingSave')}
        </button>
      </div>
      <Strips />
      <div className="staffing" role="region" aria-label={t('staffing')} tabIndex={0}>
        <div className="card staffing-choice">
          <div className="staffing-fields">
            {select(
              t('queue'),
              'queue',
              queue?.id ?? '',
              queues?.map((q) => option(q.id, q.name)),
            )}
            {select(t('staffingTarget'), 'level', level ?? '', [
              option('', t('staffingOwnGoal')),
              ...LEVELS.map((n) => option(n, percent(n / 100))),
            ])}
            {select(t('staffingWithin'), 'within', within || '', [
              option('', t('staffingOwnLimit')),
              ...LIMITS.map((s) => option(s, durationText(s * 1000))),
            ])}
            {queues && queues.length > 1 && <SaveAll queues={queues} target={target} assumed={assumed} />}
          </div>
          <StaffingAssumptions assumed={assumed} />
        </div>
        {forecast ? (
          <>
            <StaffingSummary forecast={forecast} />
            <section className="card staffing-week">
              <div>
                <h2>{t('staffingNextWeek')}</h2>
                {forecast.handle_ms > 0 && (
                  <p>
                    {t('staffingMeans', {
                      share: percent(forecast.service_level),
                      within: durationText(forecast.within_ms),
                      concurrency: number(forecast.concurrency),
                    })}
                  </p>
                )}
              </div>
              <StaffingDays forecast={forecast} />
            </section>
            <StaffingBasis forecast={forecast} />
          </>
        ) : !target ? (
          <Empty icon="warn" title={t('replayNeedsValid')} />
        ) : noHistory(failure) || queues?.length === 0 ? (
          <Empty icon="chart" title={t('staffingNoHistory')} />
        ) : failure ? (
          <Empty icon="warn" title={errorText(failure)}>
            <button type="button" className="btn" onClick={again}>
              {t('tryAgain')}
            </button>
          </Empty>
        ) : (
          <>
            <p className="meta" role="status">
              {t('simulating')}
            </p>
            <Skeleton rows={4} height={60} />
          </>
        )}
      </div>
    </>
  );
}

/** Asks for one queue after the other, and saves those that have a forecast. */
function SaveAll({
  queues,
  target,
  assumed,
}: {
  queues: readonly Queue[];
  target: Target | undefined;
  assumed: Assumed;
}) {
  const live = useLive();
  const [running, setRunning] = useState<AbortController>();
  const [status, setStatus] = useState('');
  useEffect(() => () => running?.abort(), [running]);
  const run = async () => {
    const request = new AbortController();
    setRunning(request);
    const all: [string, Forecast][] = [];
    let failure = '';
    for (const queue of queues) {
      setStatus(`${t('simulating')} ${queue.name}`);
      try {
        all.push([queue.name, await simulate(live, 'staffing', { queue: queue.id, ...target }, request.signal)]);
      } catch (error) {
        if (request.signal.aborted) return;
        if (noHistory(error)) continue;
        failure = errorText(error);
        break;
      }
    }
    if (!failure && all.length > 0) saveStaffing(live, all, assumed);
    setStatus(failure || (all.length > 0 ? '' : t('staffingNoHistory')));
    setRunning(undefined);
  };
  return (
    <div className="row">
      <button
        type="button"
        className="btn"
        disabled={!target && !running}
        onClick={() => (running ? (setRunning(undefined), setStatus('')) : void run())}
      >
        {running ? t('stopReplay') : t('staffingSaveAll')}
      </button>
      <span className="meta" role="status">
        {status}
      </span>
    </div>
  );
}
