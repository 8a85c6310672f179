import type { AnswerOf } from '@parley/client';
import { useMemo, useState } from 'react';
import { wallTime } from '../format/snooze';
import { number, tag } from '../i18n';
import { ticksOf } from '../reports/axis';
import { t } from './locales';

type Forecast = AnswerOf<'staffing'>;
type Interval = Forecast['intervals'][number] & { time: string };
type Scale = Pick<Interval, 'arrivals' | 'agents'>;

const highest = (intervals: readonly Scale[], of: keyof Scale) => Math.max(...intervals.map((i) => i[of]));
const axisTop = (intervals: readonly Scale[], of: keyof Scale) => ticksOf(highest(intervals, of), 'count').at(-1)!;
const sum = (intervals: readonly Scale[], of: keyof Scale) => intervals.reduce((all, i) => all + i[of], 0);
const decimal = (n: number) => number(n, { maximumFractionDigits: 1 });

/** A chart for each day of a forecast. All have the same scale. */
export function StaffingDays({ forecast: { intervals, zone } }: { forecast: Forecast }) {
  const days = useMemo(() => {
    const day = new Intl.DateTimeFormat(tag(), { timeZone: zone, weekday: 'long', day: 'numeric', month: 'long' });
    const all = new Map<string, Interval[]>();
    for (const i of intervals) {
      const name = day.format(i.from);
      all.set(name, [...(all.get(name) ?? []), { ...i, time: wallTime(i.from, zone).slice(11) }]);
    }
    return [...all];
  }, [intervals, zone]);
  const scale = { agents: axisTop(intervals, 'agents'), arrivals: axisTop(intervals, 'arrivals') };
  return (
    <>
      <ul className="staffing-keys" aria-hidden="true">
        <li>
          <i className="key-agents" />
          {t('staffingAgents')}
        </li>
        <li>
          <i className="key-chats" />
          {t('staffingChats')}
        </li>
      </ul>
      {days.map(([name, ofDay]) => (
        <Day key={name} name={name} intervals={ofDay} scale={scale} />
      ))}
    </>
  );
}

/** The chart of a day. Its values are in a table that the day's name opens, so the drawing is hidden from screen readers. */
function Day({ name, intervals, scale }: { name: string; intervals: readonly Interval[]; scale: Scale }) {
  const [open, setOpen] = useState(false);
  const y = (i: Interval, of: keyof Scale) => 100 - (100 * i[of]) / scale[of];
  return (
    <div className="staffing-day">
      <button type="button" className="link" aria-expanded={open} onClick={() => setOpen(!open)}>
        {name}
      </button>
      <span className="meta">
        {t('staffingDay', {
          chats: number(Math.round(sum(intervals, 'arrivals'))),
          agents: number(highest(intervals, 'agents')),
          hours: decimal(sum(intervals, 'agents') / 2),
        })}
      </span>
      <div className="staffing-chart" aria-hidden="true" dir="ltr">
        <Axis top={scale.agents} className="of-agents" />
        <Axis top={scale.arrivals} className="of-chats" />
        <svg viewBox={`0 0 ${intervals.length} 100`} preserveAspectRatio="none">
          {intervals.map((i, x) => (
            <g key={i.from}>
              <title>{`${i.time}\n${t('staffingAgents')}: ${number(i.agents)}\n${t('staffingChats')}: ${decimal(i.arrivals)}`}</title>
              <rect className="hit" x={x} y={0} width={1} height={100} />
              <rect x={x + 0.08} y={y(i, 'agents')} width={0.84} height={100 - y(i, 'agents')} />
            </g>
          ))}
          <polyline points={intervals.map((i, x) => `${x + 0.5},${y(i, 'arrivals')}`).join(' ')} />
        </svg>
        {[0, 1, 2, 3].map((quarter) => (
          <span key={quarter} style={{ gridColumn: quarter + 2 }}>
            {intervals[Math.floor((quarter * intervals.length) / 4)]!.time}
          </span>
        ))}
      </div>
      {open && (
        <table className="tbl" aria-label={name}>
          <thead>
            <tr>
              <th>{t('staffingTime')}</th>
              <th className="r">{t('staffingChats')}</th>
              <th className="r">{t('staffingAgents')}</th>
            </tr>
          </thead>
          <tbody>
            {intervals.map((i) => (
              <tr key={i.from}>
                <td>{i.time}</td>
                <td className="r num">{decimal(i.arrivals)}</td>
                <td className="r num">{number(i.agents)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

/** The highest and the lowest value of a scale, beside the chart. */
function Axis({ top, className }: { top: number; className: string }) {
  return (
    <div className={`staffing-axis num ${className}`}>
      <span>{number(top)}</span>
      <span>{number(0)}</span>
    </div>
  );
}
