import { percent } from '../format/units';
import { ticksOf } from './axis';
import { t } from './locales';
import { type Unit, valueText } from './valueText';

export interface Bar {
  name: string;
  /** The short name on the axis. */
  label: string;
  value: number | undefined;
  /** As a share of 1. */
  goal: number | undefined;
  /** Its interval is not over. */
  incomplete: boolean;
}

/** More bars have their values only as tooltips. */
const MOST_VALUES = 48;
/** The number of labels on an axis of time. */
const MOST_LABELS = 8;

/** A bar for each row. The table below has the same values, so the drawing is hidden from screen readers. */
export function Chart({ bars, unit, grouped }: { bars: readonly Bar[]; unit: Unit; grouped: boolean }) {
  const ticks = ticksOf(Math.max(...bars.flatMap((bar) => [bar.value ?? 0, bar.goal ?? 0])), unit);
  const top = ticks.at(-1)!;
  const height = (value: number) => `${(100 * value) / top}%`;
  const short = (value: number) => (unit === 'share' && value >= 0.1 ? percent(value) : valueText(value, unit, top));
  const goals = [...new Set(bars.map((bar) => bar.goal))].filter((goal) => goal !== undefined);
  const every = grouped ? 1 : Math.ceil(bars.length / MOST_LABELS);
  return (
    <div className={`rep-chart num ${grouped ? 'grouped' : ''}`} aria-hidden="true">
      {goals.length > 0 && (
        <span className="rep-legend">
          {goals.length > 1 ? t('goalOfQueue') : t('goalShare', { share: percent(goals[0]!) })}
        </span>
      )}
      <div className="rep-ticks">
        {ticks.toReversed().map((tick) => (
          <span key={tick}>{valueText(tick, unit, top)}</span>
        ))}
      </div>
      <div className="rep-plot">
        {ticks.map((tick) => (
          <hr key={tick} style={{ bottom: height(tick) }} />
        ))}
        {bars.map(({ name, label, value, goal, incomplete }, i) => (
          <div key={i} className="rep-bar" title={`${name}: ${valueText(value, unit, top)}`}>
            {goal !== undefined && <hr style={{ bottom: height(goal) }} />}
            {value !== undefined && (
              <i className={incomplete ? 'part' : undefined} style={{ height: height(value) }}>
                {bars.length <= MOST_VALUES && <b>{short(value)}</b>}
              </i>
            )}
            {i % every === 0 && <bdi className={i % (2 * every) === 0 ? undefined : 'minor'}>{label}</bdi>}
          </div>
        ))}
      </div>
    </div>
  );
}
