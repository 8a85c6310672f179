import { clock } from '../format/clock';
import { percent } from '../format/units';
import { number } from '../i18n';
import { type Day, HALF_HOUR_MS, type HalfHour, handleOf, levelOf, missed, spanText, timeText } from './halfHours';
import { ChangeText } from './IntradayChanges';
import { list, t } from './locales';
import { decimal, factorText } from './staffingFigures';

const NONE = '–';

function levelText(i: HalfHour): string {
  const level = levelOf([i]);
  return level === undefined ? NONE : percent(level);
}

const handleText = (i: HalfHour) => (i.handled > 0 ? clock(i.handle_ms) : NONE);

/** The names of the figures of a half hour, each with a function that formats it. */
export const columns = (): [name: string, text: (i: HalfHour) => string][] => [
  [list('replayFigures').service_level!, levelText],
  [t('intradayArrivals'), (i) => number(i.arrivals)],
  [t('staffingChats'), (i) => (i.expected ? decimal(i.expected.mean) : NONE)],
  [t('staffingAgents'), (i) => decimal(i.agents)],
  [list('replayFigures').mean_handle_ms!, handleText],
];

/** The figures of the selected half hour, each beside the value with which one would compare it. */
export function IntradayFigures(props: {
  day: Day;
  past: readonly HalfHour[];
  selected: HalfHour;
  worst: HalfHour | undefined;
  choose: (from: number) => void;
}) {
  const { day, past, selected, worst, choose } = props;
  const { zone } = day;
  const hourBefore = day.intervals.find((i) => i.from === selected.from - 2 * HALF_HOUR_MS);
  const change = day.changes.findLast(({ at }) => at < selected.from + HALF_HOUR_MS);
  const usualHandle = handleOf(past);
  const figure = (name: string, value: string, detail: string) => (
    <div>
      <dt>{name}</dt>
      <dd className="value num">{value}</dd>
      <dd className="meta">{detail}</dd>
    </div>
  );
  const compared = (value: number, usual: number, text: string) =>
    usual > 0 ? `${text} (${factorText(value / usual)})` : text;
  return (
    <>
      <div className="intraday-heading">
        <h2>{t(selected === worst ? 'intradayWorstAt' : 'intradayAt', { time: spanText(selected, zone) })}</h2>
        <select
          className="in"
          aria-label={t('staffingTime')}
          value={selected.from}
          onChange={(e) => choose(Number(e.target.value))}
        >
          {past.map((i) => (
            <option key={i.from} value={i.from}>
              {i === worst ? `${timeText(i.from, zone)} · ${t('intradayWorst')}` : timeText(i.from, zone)}
            </option>
          ))}
        </select>
        {worst && <p className="meta">{t('intradayWorstMeans')}</p>}
      </div>
      <dl className="staffing-totals">
        {figure(
          list('replayFigures').service_level!,
          levelText(selected),
          t('intradayMissed', { n: number(missed(selected)), of: number(selected.waits) }),
        )}
        {figure(
          t('intradayArrivals'),
          number(selected.arrivals),
          selected.expected
            ? compared(
                selected.arrivals,
                selected.expected.mean,
                t('intradayExpected', { n: decimal(selected.expected.mean) }),
              )
            : t('staffingNoForecast'),
        )}
        {figure(
          t('staffingAgents'),
          decimal(selected.agents),
          hourBefore
            ? compared(selected.agents, hourBefore.agents, t('intradayHourBefore', { n: decimal(hourBefore.agents) }))
            : '',
        )}
        {figure(
          list('replayFigures').mean_handle_ms!,
          handleText(selected),
          selected.handled > 0
            ? compared(selected.handle_ms, usualHandle, t('intradayWholeDay', { time: clock(usualHandle) }))
            : '',
        )}
      </dl>
      {past.some((i) => i.earlier) && (
        // The line keeps its height, so that the chart stays under the pointer when another half hour is chosen.
        <p className="intraday-last" style={{ visibility: selected.earlier ? 'visible' : 'hidden' }}>
          {t('intradayEarlier', { n: number(selected.earlier ?? 0) })}
        </p>
      )}
      {change && (
        <p className="intraday-last">
          <b>{t('intradayLastChange', { time: timeText(change.at, zone) })}</b> <ChangeText change={change} />
        </p>
      )}
    </>
  );
}

/** The values of the chart. */
export function IntradayTable({ zone, past }: { zone: string; past: readonly HalfHour[] }) {
  const all = columns();
  return (
    <details className="intraday-table">
      <summary>{t('intradayTable')}</summary>
      <table className="tbl">
        <thead>
          <tr>
            <th>{t('staffingTime')}</th>
            {all.map(([name]) => (
              <th key={name} className="r">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {past.map((i) => (
            <tr key={i.from}>
              <td>{timeText(i.from, zone)}</td>
              {all.map(([name, text]) => (
                <td key={name} className="r num">
                  {text(i)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  );
}
