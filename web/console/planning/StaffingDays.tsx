import { type ReactNode, useMemo, useState } from 'react';
import { wallTime } from '../format/snooze';
import { number, tag } from '../i18n';
import { ticksOf } from '../reports/axis';
import { Icon } from '../ui/Icon';
import { t } from './locales';
import { decimal, highest, sum } from './staffingFigures';
import type { Plan } from './staffingTotal';

type Interval = Plan['intervals'][number] & { time: string };
type Tickets = NonNullable<Plan['tickets']>[number];
/** The ends of the value axes. */
type Tops = Record<'chats' | 'agents', number>;

/** Returns '' for a total, which has no range. */
const rangeText = ({ arrivals_low: low = 0, arrivals_high: high }: Plan['intervals'][number]) =>
  high === undefined ? '' : `${number(low)}–${number(high)}`;

/** The charts of each day of a plan. All days have the same scales. */
export function StaffingDays({ plan: { intervals, tickets, zone, handle_ms } }: { plan: Plan }) {
  const days = useMemo(() => {
    const day = new Intl.DateTimeFormat(tag(), { timeZone: zone, weekday: 'long', day: 'numeric', month: 'long' });
    const all = new Map<string, Interval[]>();
    for (const i of intervals) {
      const name = day.format(i.from);
      all.set(name, [...(all.get(name) ?? []), { ...i, time: wallTime(i.from, zone).slice(11) }]);
    }
    return [...all];
  }, [intervals, zone]);
  const top = (most: number) => ticksOf(most, 'count').at(-1)!;
  const tops = {
    chats: top(Math.max(...intervals.map((i) => i.arrivals_high ?? i.arrivals))),
    agents: top(highest(intervals, 'scheduled')),
  };
  const key = (className: string, text: string) => (
    <li>
      <i className={className} />
      {text}
    </li>
  );
  return (
    <>
      {handle_ms > 0 && (
        <div className="staffing-keys" aria-hidden="true">
          <ul>
            {key('expected', t('staffingChats'))}
            {rangeText(intervals[0]!) && key('range', t('staffingRange'))}
          </ul>
          <ul>
            {key('online', t('staffingAgents'))}
            {key('scheduled', t('staffingScheduled'))}
          </ul>
        </div>
      )}
      {days.map(([name, ofDay], n) => (
        <Day key={name} name={name} intervals={ofDay} tickets={tickets?.[n]} tops={tops} />
      ))}
    </>
  );
}

/** The values of a day are in a table that its name opens, so the drawings are hidden from screen readers. */
function Day(props: { name: string; intervals: readonly Interval[]; tickets: Tickets | undefined; tops: Tops }) {
  const { name, intervals, tickets, tops } = props;
  const [open, setOpen] = useState(false);
  const staffed = intervals.filter((i) => i.agents > 0);
  const y = (value: number, of: keyof Tops) => 100 - (100 * value) / tops[of];
  const points = (of: 'arrivals' | 'arrivals_low' | 'arrivals_high') =>
    intervals.map((i, x) => `${x + 0.5},${y(i[of] ?? i.arrivals, 'chats')}`);
  const bars = (of: 'agents' | 'scheduled') =>
    intervals.map((i, x) => `M${x + 0.1},100V${y(i[of], 'agents')}h0.8V100z`).join('');
  const total = (label: string, value: number) => (
    <div>
      <dt>{label}</dt>
      <dd className="num">{decimal(value)}</dd>
    </div>
  );
  return (
    <div className="staffing-day">
      <div className="staffing-day-totals">
        {staffed.length > 0 ? (
          <button type="button" className="link" aria-expanded={open} onClick={() => setOpen(!open)}>
            {name}
            <Icon name="cdown" className="sm" />
          </button>
        ) : (
          <b>{name}</b>
        )}
        <dl>
          {total(t('staffingChats'), Math.round(sum(intervals, 'arrivals')))}
          {staffed.length > 0 && total(t('staffingPeak'), Math.ceil(highest(intervals, 'scheduled')))}
          {staffed.length > 0 && total(t('staffingChatHours'), sum(intervals, 'scheduled') / 2)}
          {tickets && total(t('staffingTicketHours'), tickets.scheduled_hours)}
        </dl>
      </div>
      {staffed.length > 0 && (
        <>
          <Chart intervals={intervals} top={tops.chats}>
            <polygon
              className="range"
              points={[...points('arrivals_high'), ...points('arrivals_low').toReversed()].join(' ')}
            />
            <polyline className="expected" points={points('arrivals').join(' ')} />
          </Chart>
          <Chart intervals={intervals} top={tops.agents}>
            <path className="scheduled" d={bars('scheduled')} />
            <path className="online" d={bars('agents')} />
          </Chart>
        </>
      )}
      {open && (
        <table className="tbl" aria-label={name}>
          <thead>
            <tr>
              <th>{t('staffingTime')}</th>
              <th className="r">{t('staffingChats')}</th>
              {rangeText(intervals[0]!) && <th className="r">{t('staffingRange')}</th>}
              <th className="r">{t('staffingAgents')}</th>
              <th className="r">{t('staffingScheduled')}</th>
            </tr>
          </thead>
          <tbody>
            {staffed.map((i) => (
              <tr key={i.from}>
                <td>{i.time}</td>
                <td className="r num">{decimal(i.arrivals)}</td>
                {rangeText(i) && <td className="r num">{rangeText(i)}</td>}
                <td className="r num">{number(i.agents)}</td>
                <td className="r num">{decimal(i.scheduled)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

/** The axes of a day, and a tooltip for each half hour. The drawing is 1 wide for each half hour, and 100 high. */
function Chart({ intervals, top, children }: { intervals: readonly Interval[]; top: number; children: ReactNode }) {
  return (
    <div className="staffing-chart num" aria-hidden="true" dir="ltr">
      <div className="staffing-axis">
        <span>{number(top)}</span>
        <span>{decimal(top / 2)}</span>
        <span>{number(0)}</span>
      </div>
      <svg viewBox={`0 0 ${intervals.length} 100`} preserveAspectRatio="none">
        <path className="grid" d={`M0,0H${intervals.length}M0,50H${intervals.length}M0,100H${intervals.length}`} />
        <path className="grid" d={[1, 2, 3].map((n) => `M${Math.floor((n * intervals.length) / 4)},0V104`).join('')} />
        {children}
        {intervals.map((i, x) => (
          <rect key={i.from} x={x} y={0} width={1} height={100}>
            <title>
              {[
                i.time,
                `${t('staffingChats')}: ${decimal(i.arrivals)}${rangeText(i) && ` (${rangeText(i)})`}`,
                `${t('staffingAgents')}: ${number(i.agents)}`,
                `${t('staffingScheduled')}: ${decimal(i.scheduled)}`,
              ].join('\n')}
            </title>
          </rect>
        ))}
      </svg>
      {[0, 1, 2, 3].map((quarter) => (
        <span key={quarter} style={{ gridColumn: quarter + 2 }}>
          {intervals[Math.floor((quarter * intervals.length) / 4)]!.time}
        </span>
      ))}
    </div>
  );
}
