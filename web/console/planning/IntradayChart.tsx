import type { ReactNode } from 'react';
import { clock } from '../format/clock';
import { percent } from '../format/units';
import { number } from '../i18n';
import { ticksOf } from '../reports/axis';
import { type Day, forecastRuns, HALF_HOUR_MS, type HalfHour, levelOf, spanText, timeText } from './halfHours';
import { columns } from './IntradayFigures';
import { list, t } from './locales';
import { highest } from './staffingFigures';

/** The number of times below the chart that fit on a phone. */
const MOST_TIMES = 6;

/**
 * Four plots above one axis of time. Each is 1 wide for each half hour, and 100 high. The values are also in a table,
 * and a menu selects a half hour, so the chart is hidden from screen readers.
 */
export function IntradayChart(props: {
  day: Day;
  shown: readonly HalfHour[];
  selected: HalfHour;
  worst: HalfHour | undefined;
  choose: (from: number) => void;
}) {
  const { day, shown, selected, worst, choose } = props;
  const { zone, goal = 0, changes } = day;
  const most = Math.max(...shown.map((i) => Math.max(i.arrivals, i.expected?.high ?? 0)));
  const chats = ticksOf(most, 'count').at(-1)!;
  const agents = ticksOf(highest(shown, 'agents'), 'count').at(-1)!;
  const handle = ticksOf(highest(shown, 'handle_ms'), 'duration').at(-1)!;
  // A bar of 0 keeps a small height, so that it differs from a half hour without a value.
  const bars = (height: (i: HalfHour) => number | undefined) =>
    shown
      .map((i, x) => {
        const share = height(i);
        return share === undefined ? '' : `M${x + 0.12},100V${Math.min(97, 100 - 100 * share)}h0.76V100z`;
      })
      .join('');
  const runs = forecastRuns(shown);
  const points = (run: readonly number[], of: 'mean' | 'low' | 'high') =>
    run.map((x) => `${x + 0.5},${100 - (100 * shown[x]!.expected![of]) / chats}`);
  const range = runs.map((run) => `M${[...points(run, 'high'), ...points(run, 'low').toReversed()].join(' ')}z`);
  const line = runs.map((run) => `M${points(run, 'mean').join(' ')}`);
  const below = (i: HalfHour) => 100 * i.in_time < goal * i.waits;
  const hasForecast = runs.length > 0;
  const changeLines = changes.map(({ at }) => `M${(at - shown[0]!.from) / HALF_HOUR_MS},0V100`).join('');
  const plot = (name: string, top: string, drawing: ReactNode, keys?: ReactNode) => (
    <>
      <div className="intraday-name">
        <b>{name}</b>
        {keys}
      </div>
      <div className="staffing-axis" dir="ltr">
        <span>{top}</span>
        <span>{number(0)}</span>
      </div>
      <svg viewBox={`0 0 ${shown.length} 100`} preserveAspectRatio="none">
        {worst && <rect className="worst" x={shown.indexOf(worst)} width={1} height={100} />}
        <path className="grid" d={[0, 50, 100].map((y) => `M0,${y}H${shown.length}`).join('')} />
        {drawing}
        <path className="change" d={changeLines} />
        {shown.map((i, x) => (
          <rect
            key={i.from}
            className={i === selected ? 'column selected' : 'column'}
            x={x}
            width={1}
            height={100}
            onClick={() => choose(i.from)}
          >
            <title>{[spanText(i, zone), ...columns().map(([of, text]) => `${of}: ${text(i)}`)].join('\n')}</title>
          </rect>
        ))}
      </svg>
    </>
  );
  const key = (className: string, text: string) => (
    <span>
      <i className={className} />
      {text}
    </span>
  );
  const step = 2 * Math.ceil(shown.length / MOST_TIMES / 2);
  return (
    <div className="intraday-chart num" aria-hidden="true">
      {plot(
        list('replayFigures').service_level!,
        percent(1),
        <>
          <path className="value" d={bars((i) => (below(i) ? undefined : levelOf([i])))} />
          <path className="below" d={bars((i) => (below(i) ? levelOf([i]) : undefined))} />
          {goal > 0 && <path className="line" d={`M0,${100 - goal}H${shown.length}`} />}
        </>,
        <>
          {goal > 0 && key('line', t('intradayGoal', { share: percent(goal / 100) }))}
          {goal > 0 && key('below', t('intradayBelowGoal'))}
          {worst && key('worst', t('intradayWorst'))}
          {changes.length > 0 && key('change', t('intradayChanges'))}
        </>,
      )}
      {plot(
        t('intradayArrivals'),
        number(chats),
        <>
          <path className="range" d={range.join('')} />
          <path className="value" d={bars((i) => i.arrivals / chats || undefined)} />
          <path className="line" d={line.join('')} />
        </>,
        hasForecast && (
          <>
            {key('line', t('staffingChats'))}
            {key('range', t('staffingRange'))}
          </>
        ),
      )}
      {plot(
        t('staffingAgents'),
        number(agents),
        <path className="value" d={bars((i) => i.agents / agents || undefined)} />,
      )}
      {plot(
        list('replayFigures').mean_handle_ms!,
        clock(handle),
        <path className="value" d={bars((i) => i.handle_ms / handle || undefined)} />,
      )}
      <div className="intraday-times" dir="ltr">
        {shown.map((i, x) => (
          <span key={i.from}>{x % step === 0 && <span>{timeText(i.from, zone)}</span>}</span>
        ))}
      </div>
    </div>
  );
}
