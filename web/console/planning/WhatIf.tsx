import type { AnswerOf, BodyOf } from '@parley/client';
import { useEffect, useId, useState } from 'react';
import { clock } from '../format/clock';
import { sortedByName } from '../format/names';
import { percent } from '../format/units';
import { number } from '../i18n';
import { useLive, useZone } from '../session/context';
import { errorText } from '../session/errorText';
import { DayField } from '../ui/DayField';
import { Icon } from '../ui/Icon';
import { UNKNOWN } from '../ui/Placeholders';
import { list, t } from './locales';
import { gainOf } from './replayGain';
import { lastDays, REPLAY_PERIODS, type ReplayPeriod, replayedTime } from './replayPeriod';
import { simulate } from './simulate';
import { SlowdownSelect, USUAL_SLOWDOWN } from './SlowdownSelect';
import './planning.css';

type Result = AnswerOf<'what_if'>;
type Figures = Result['total']['actual'];

const CASES = ['actual', 'unchanged', 'changed'] as const;

/** The rows of the table. A count is left out if it is zero in all cases. */
const FIGURES: Record<string, (f: Figures) => string | number> = {
  mean_wait_ms: (f) => (f.answered ? clock(f.mean_wait_ms) : UNKNOWN),
  p90_wait_ms: (f) => (f.answered ? clock(f.p90_wait_ms) : UNKNOWN),
  mean_handle_ms: (f) => (f.answered ? clock(f.mean_handle_ms) : UNKNOWN),
  service_level: (f) => percent(f.service_level),
  abandonment: (f) => percent(f.abandonment),
  occupancy: (f) => percent(f.occupancy),
  tickets: (f) => f.tickets,
  automatic: (f) => f.automatic,
  waiting: (f) => f.waiting,
};

/** Says whether the changes make a figure better or worse. */
function Verdict({ figure, from, to }: { figure: keyof Figures; from: Figures; to: Figures }) {
  const gain = gainOf(figure, Number(from[figure]), Number(to[figure]));
  if (!gain) return null;
  return <span className={`chip ${gain > 0 ? 'ok' : 'bad'}`}>{t(gain > 0 ? 'replayBetter' : 'replayWorse')}</span>;
}

interface Props {
  /** The commands that saving would send. */
  changes: NonNullable<BodyOf<'what_if'>['changes']>;
  /** The queue whose customers are shown first, and to which the replay can be limited. */
  queue?: string;
  /** A field has a value that cannot be saved. */
  invalid?: boolean;
}

/** Replays a past period with unsaved changes, and shows the figures beside what happened. */
export function WhatIf({ changes, queue, invalid = false }: Props) {
  const live = useLive();
  const zone = useZone();
  const title = useId();
  const [period, setPeriod] = useState<ReplayPeriod>('week');
  const [days, setDays] = useState(() => lastDays('week', live.now(), zone));
  const [narrow, setNarrow] = useState(false);
  const [slowdown, setSlowdown] = useState(USUAL_SLOWDOWN);
  const [running, setRunning] = useState<AbortController>();
  const [answer, setAnswer] = useState<{ question: string; result?: Result; why?: string }>();
  useEffect(() => () => running?.abort(), [running]);
  const queues = narrow && queue ? [queue] : [];
  const time = period === 'days' ? days : period;
  const question = JSON.stringify([time, changes, queues, slowdown]);
  const run = async () => {
    const request = new AbortController();
    setRunning(request);
    setAnswer(undefined);
    const body = { ...replayedTime(time, live.now(), zone), changes, queues, slowdown };
    const got = await simulate(live, 'what_if', body, request.signal).then(
      (result) => ({ result }),
      (error: unknown) => ({ why: errorText(error) }),
    );
    if (request.signal.aborted) return;
    setAnswer({ question, ...got });
    setRunning(undefined);
  };
  const outdated = answer !== undefined && answer.question !== question;
  return (
    <section className="card what-if" aria-labelledby={title}>
      <h2 id={title}>{t('whatIf')}</h2>
      <p className="hint">{t('whatIfMeans')}</p>
      <div className="row">
        <label>
          <span>{t('replayPeriod')}</span>
          <select className="in" value={period} onChange={(e) => setPeriod(e.target.value as ReplayPeriod)}>
            {REPLAY_PERIODS.map((name) => (
              <option key={name} value={name}>
                {list('replayPeriods')[name]}
              </option>
            ))}
          </select>
        </label>
        {period === 'days' &&
          (['first', 'last'] as const).map((day) => (
            <label key={day}>
              <span>{day === 'first' ? t('replayFirstDay') : t('replayLastDay')}</span>
              <DayField required value={days[day]} onDay={(chosen) => setDays((was) => ({ ...was, [day]: chosen }))} />
            </label>
          ))}
        <SlowdownSelect value={slowdown} onChange={setSlowdown} />
        <button
          type="button"
          className="btn"
          disabled={invalid && !running}
          onClick={() => (running ? setRunning(undefined) : void run())}
        >
          {running ? t('stopReplay') : t('startReplay')}
        </button>
      </div>
      <p className="hint">{t('slowdownMeans')}</p>
      {queue && (
        <label className="tick">
          <input type="checkbox" checked={narrow} onChange={(e) => setNarrow(e.target.checked)} />
          {t('replayOnlyQueue')}
        </label>
      )}
      <p className="hint" role="status">
        {running ? t('simulating') : invalid ? t('replayNeedsValid') : outdated && answer.result && t('replayOutdated')}
      </p>
      {answer?.why && !outdated && (
        <p className="fault" role="alert">
          {answer.why}
        </p>
      )}
      {answer?.result && <Comparison result={answer.result} queue={queue} />}
    </section>
  );
}

function Comparison({ result, queue = '' }: { result: Result; queue: string | undefined }) {
  const [chosen, choose] = useState(queue);
  const shown = result.queues.find((q) => q.queue === chosen) ?? result.total;
  // Queues that are left out also bias the replay with changes, so they are named even if the fit is good.
  const reasons = shown.reasons ?? (result.hidden_queues ? ['hidden_queues'] : []);
  return (
    <>
      <select
        className="in"
        aria-label={t('replayedCustomers')}
        value={shown.queue ?? ''}
        onChange={(e) => choose(e.target.value)}
      >
        <option value="">{t('replayedAll')}</option>
        {sortedByName(result.queues).map((q) => (
          <option key={q.queue} value={q.queue} dir="auto">
            {q.name}
          </option>
        ))}
      </select>
      <table>
        <caption>{t('replayedChats', { n: number(shown.chats) })}</caption>
        <thead>
          <tr>
            <td />
            {CASES.map((name) => (
              <th key={name} scope="col">
                {list('replayCases')[name]}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {Object.entries(FIGURES).map(([figure, of]) => {
            const values = CASES.map((name) => of(shown[name]));
            if (values.every((value) => value === 0)) return null;
            const differs = values[1] !== values[2];
            const comparable = differs && !values.slice(1).includes(UNKNOWN);
            return (
              <tr key={figure} className={differs ? 'differs' : undefined}>
                <th scope="row">{list('replayFigures')[figure]}</th>
                {values.map((value, i) => (
                  <td key={CASES[i]}>
                    {typeof value === 'number' ? number(value) : value}
                    {CASES[i] === 'changed' && comparable && (
                      <Verdict figure={figure as keyof Figures} from={shown.unchanged} to={shown.changed} />
                    )}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
      <div className="hint replay-fit" role="status">
        <Icon name={shown.fit === 'good' ? 'check' : 'warn'} className="sm" />
        <p>{list('replayFits')[shown.fit]}</p>
        {reasons.length > 0 && (
          <ul>
            {reasons.map((reason) => (
              <li key={reason}>{list('replayReasons')[reason]}</li>
            ))}
          </ul>
        )}
      </div>
      {result.imported && <ImportEstimate {...result.imported} />}
    </>
  );
}

/** Says what the replay has inferred from imported chats. */
function ImportEstimate({ min_limit, max_limit, after_work_ms }: NonNullable<Result['imported']>) {
  const limits =
    min_limit === max_limit
      ? number(max_limit)
      : t('replayLimitRange', { from: number(min_limit), to: number(max_limit) });
  return (
    <div className="hint replay-import">
      <h3>{t('replayImport')}</h3>
      <ul>
        <li>{t('replayImportAway')}</li>
        <li>{t('replayImportLimits', { limits })}</li>
        <li>
          {after_work_ms === undefined
            ? t('replayImportNoAfterWork')
            : t('replayImportAfterWork', { time: clock(after_work_ms) })}
        </li>
      </ul>
    </div>
  );
}
