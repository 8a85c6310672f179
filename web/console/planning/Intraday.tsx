import { type ReactNode, useEffect } from 'react';
import { Link, useSearchParams } from 'react-router';
import { isDay } from '../format/day';
import { dateOf } from '../reports/report';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import { errorText } from '../session/errorText';
import { Strips } from '../shell/Strips';
import { DayField } from '../ui/DayField';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { activePart, type Day, worstOf } from './halfHours';
import { IntradayChanges } from './IntradayChanges';
import { IntradayChart } from './IntradayChart';
import { IntradayFigures, IntradayTable } from './IntradayFigures';
import { IntradayQueues } from './IntradayQueues';
import { IntradayWarning } from './IntradayWarning';
import { IntradayWeeks } from './IntradayWeeks';
import { t } from './locales';
import { useAnswer } from './useAnswer';
import './staffing.css';
import './intraday.css';

/** How often the figures of today are loaded again. */
const REFRESH_MS = 300_000;

/** A day by half hour, with what can explain its service level. What is chosen is in the address. */
export function Intraday() {
  const live = useLive();
  const [search] = useSearchParams();
  const set = useChange();
  useEffect(() => live.watch('queues'), [live]);
  const queues = useLiveState((s) => s.queues);
  const now = useNow(60_000);
  const today = dateOf(now, useZone());
  const asked = search.get('day') ?? '';
  const date = isDay(asked) && asked < today ? asked : today;
  const queue = queues ? queues.find((q) => q.id === search.get('queue'))?.id : search.get('queue') || undefined;
  const version = Math.floor(now / REFRESH_MS);
  // The server knows best which day it is.
  const body = date === today ? { queue } : { queue, date };
  const dayVersion = date === today ? version : 0;
  const { answer: day, error, again } = useAnswer('intraday', body, dayVersion);
  // The start of a half hour. A time on another day selects nothing.
  const chosen = Number(search.get('at'));
  const choose = (from: number) => set({ at: String(from) });
  const chooseQueue = (id: string) => set({ queue: id, at: '' });
  const overview = new URLSearchParams({ period: 'days', first: date, last: date, ...(queue && { queue }) });
  const queuesAt = (from: number) => !queue && <IntradayQueues date={date} from={from} version={dayVersion} />;
  return (
    <>
      <div className="top">
        <Link className="ib" to="/reports" aria-label={t('reports')} title={t('reports')}>
          <Icon name="cleft" />
        </Link>
        <h1 className="grow">{t('intraday')}</h1>
        <Link className="btn sm ghost" to={`/reports?${overview}`}>
          {t('intradayOverview')}
        </Link>
      </div>
      <Strips />
      <div className="staffing" role="region" aria-label={t('intraday')} tabIndex={0}>
        <div className="card staffing-choice intraday-choice">
          <div className="staffing-fields">
            <label>
              <span>{t('queue')}</span>
              <select className="in" value={queue ?? ''} onChange={(e) => chooseQueue(e.target.value)}>
                <option value="">{t('allQueues')}</option>
                {queues?.map((q) => (
                  <option key={q.id} value={q.id} dir="auto">
                    {q.name}
                  </option>
                ))}
              </select>
            </label>
            <label>
              <span>{t('intradayDay')}</span>
              <DayField required max={today} value={date} onDay={(other) => set({ day: other })} />
            </label>
          </div>
          <IntradayWeeks today={today} chosen={date} queue={queue} version={version} />
        </div>
        {day && error !== undefined && <IntradayWarning text={errorText(error)} />}
        {day?.partial && <IntradayWarning text={t('intradayPartial')} />}
        {day ? (
          <DayView key={`${date} ${queue}`} day={day} now={now} chosen={chosen} choose={choose} queuesAt={queuesAt} />
        ) : error ? (
          <Empty icon="warn" title={errorText(error)}>
            <button type="button" className="btn" onClick={again}>
              {t('tryAgain')}
            </button>
          </Empty>
        ) : (
          <Skeleton rows={4} height={60} />
        )}
      </div>
    </>
  );
}

interface DayProps {
  day: Day;
  now: number;
  chosen: number;
  choose: (from: number) => void;
  /** Draws the queues of the half hour that begins at this time. */
  queuesAt: (from: number) => ReactNode;
}

function DayView({ day, now, chosen, choose, queuesAt }: DayProps) {
  const shown = activePart(day);
  const past = shown.filter((i) => i.from <= now);
  const worst = worstOf(day);
  const busiest = past.toSorted((a, b) => b.arrivals - a.arrivals)[0];
  const selected = past.find((i) => i.from === chosen) ?? worst ?? busiest;
  if (!selected) return <Empty icon="chart" title={t('intradayEmpty')} />;
  return (
    <>
      <section className="card intraday">
        <IntradayFigures day={day} past={past} selected={selected} worst={worst} choose={choose} />
        {queuesAt(selected.from)}
        <IntradayChart day={day} shown={shown} selected={selected} worst={worst} choose={choose} />
        <IntradayTable zone={day.zone} past={past} />
      </section>
      <IntradayChanges day={day} />
    </>
  );
}
