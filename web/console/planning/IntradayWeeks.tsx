import { useId } from 'react';
import { percent } from '../format/units';
import { begins, dateOf, mondayOf, plus } from '../reports/report';
import { useZone } from '../session/context';
import { errorText } from '../session/errorText';
import { Icon } from '../ui/Icon';
import { useChange } from '../ui/useTyped';
import { levelOf, timeText, type Waits, worstOf } from './halfHours';
import { IntradayWarning } from './IntradayWarning';
import { t } from './locales';
import { shortDayText } from './staffingFigures';
import { useAnswer } from './useAnswer';

interface Props {
  today: string;
  chosen: string;
  queue: string | undefined;
  /** The figures are loaded again when it changes. */
  version: number;
}

/** The days of last week and this week with their service levels, so that a bad day is found at once. */
export function IntradayWeeks({ today, chosen, queue, version }: Props) {
  const zone = useZone();
  const monday = mondayOf(today);
  const lastMonday = plus(monday, -7);
  const period = { since: begins(lastMonday, zone), until: begins(plus(today, 1), zone) };
  const request = { metric: 'service_level', interval: '30m', queue, ...period } as const;
  const { answer, error } = useAnswer('report', request, version);
  if (!answer && error !== undefined) return <IntradayWarning text={errorText(error)} />;
  // A part of the figures could name a wrong half hour as the worst.
  if (answer?.partial) return <IntradayWarning text={t('intradayPartial')} />;
  const all = (answer?.rows ?? []).map(({ from, count, of = 0 }) => ({
    from,
    date: dateOf(from, zone),
    waits: of,
    in_time: count,
  }));
  const common = { today, chosen, all, goal: answer?.definition.goal };
  return (
    <div className="intraday-weeks">
      <Week title={t('intradayLastWeek')} monday={lastMonday} {...common} />
      <Week title={t('intradayThisWeek')} monday={monday} {...common} />
    </div>
  );
}

interface WeekProps {
  title: string;
  monday: string;
  today: string;
  chosen: string;
  /** The half hours of both weeks. */
  all: readonly (Waits & { from: number; date: string })[];
  goal: number | undefined;
}

function Week({ title, monday, today, chosen, all, goal }: WeekProps) {
  const id = useId();
  const zone = useZone();
  const set = useChange();
  const days = Array.from({ length: 7 }, (_, n) => plus(monday, n)).filter((day) => day <= today);
  const intervals = all.filter(({ date }) => days.includes(date));
  const worst = worstOf({ intervals, goal });
  const open = ({ date, from }: { date: string; from: number }) => set({ day: date, at: String(from) });
  return (
    <div className="intraday-days" role="group" aria-labelledby={id}>
      <p>
        <span id={id}>{title}</span>
        {worst && (
          <button type="button" className="link" onClick={() => open(worst)}>
            {t('intradayWorstAt', { time: `${shortDayText(worst.date)}, ${timeText(worst.from, zone)}` })}
          </button>
        )}
      </p>
      {days.map((day) => {
        const level = levelOf(intervals.filter(({ date }) => date === day));
        const below = level !== undefined && level < (goal ?? 0) / 100;
        return (
          <button key={day} type="button" className="btn" aria-pressed={day === chosen} onClick={() => set({ day })}>
            <span>{day === today ? t('today') : shortDayText(day)}</span>{' '}
            <b className={below ? 'num below' : 'num'}>
              {below && <Icon name="warn" className="sm" />}
              {level === undefined ? '–' : percent(level)}
              {below && <span className="vh"> {t('intradayBelowGoal')}</span>}
            </b>
          </button>
        );
      })}
    </div>
  );
}
