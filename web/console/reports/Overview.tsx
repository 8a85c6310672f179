import { Link, useSearchParams } from 'react-router';
import { number, tag } from '../i18n';
import { useLiveState } from '../session/context';
import { useInboxes } from '../session/useInboxes';
import { Icon } from '../ui/Icon';
import { useChange } from '../ui/useTyped';
import { useNothingText } from './Access';
import { reasonsOf } from './attributes';
import { changeOf, previousOf } from './comparison';
import { changeText, comparisonText, daysText } from './comparisonText';
import { goalText } from './goalText';
import { Groups } from './Groups';
import type { Request } from './load';
import { list, t } from './locales';
import { HEAT, heatDays, heatOf, type MainFigure, mainFigures, metricsOf } from './overviewFigures';
import { Part } from './Part';
import { RatingsByChannel } from './RatingsByChannel';
import { Reasons } from './Reasons';
import { addressOf, type Choice, heightOf, momentsOf, type Report, scopeOf } from './report';
import { useReports } from './useReports';
import { longestOf, valueText } from './valueText';
import './overview.css';

interface Props {
  choice: Choice;
  zone: string;
}

/**
 * The main metrics against the previous period, why customers wrote, a heat map of the hours, and tables of inboxes,
 * queues, agents and ratings. Each card makes one request.
 */
export function Overview(props: Props) {
  const { choice, zone } = props;
  const inboxes = useInboxes();
  const properties = useLiveState((s) => s.properties);
  // A conversation begins without an agent, so a team has no volume.
  const reasons = properties && !choice.team ? reasonsOf(properties) : [];
  const scope = JSON.stringify(scopeOf(choice, zone));
  const groups = (by: 'inbox' | 'queue' | 'agent') => <Groups key={by + scope} by={by} {...props} />;
  return (
    <>
      <MainFigures {...props} />
      {reasons.length > 0 && <Reasons of={reasons} {...props} />}
      {heatFigures(choice).length > 0 && <HeatMap {...props} />}
      {inboxes.length > 0 && !choice.inbox && groups('inbox')}
      {groups('queue')}
      {groups('agent')}
      <RatingsByChannel {...props} />
    </>
  );
}

const heatFigures = (choice: Choice) => HEAT.filter((f) => mainFigures(choice).includes(f));

function MainFigures({ choice, zone }: Props) {
  const figures = mainFigures(choice);
  const body = { metrics: metricsOf(figures), ...scopeOf(choice, zone) } as Request;
  const loaded = useReports([body, choice.period], (ask, now) =>
    ask({ ...body, previous: previousOf(choice, now, zone) }),
  );
  const valuesIn = (reports: Report[] | undefined) =>
    figures.map(({ unit }, i) => reports?.[i]?.rows[0] && heightOf(reports[i].rows[0], unit));
  return (
    <Part title={daysText(choice)} loaded={loaded}>
      {({ reports, previous }, at) => {
        const [now, before] = [valuesIn(reports), valuesIn(previous)];
        const longest = longestOf(figures.flatMap(({ unit }, i) => (unit === 'duration' ? [now[i], before[i]] : [])));
        return (
          <>
            <ul className="ov-main">
              {figures.map((f, i) => (
                <li key={f.metric}>
                  <Link className="kpi" to={addressOf(choice, f.metric)} title={list('figureMeans')[f.metric]}>
                    <span className="k">{list('figureNames')[f.metric]}</span>
                    <span className="v">{valueText(now[i], f.unit, longest)}</span>
                    <Change of={f} now={now[i]} before={before[i]} longest={longest} />
                    <Goal report={reports[i]!} />
                  </Link>
                </li>
              ))}
            </ul>
            <p className="ov-note meta">
              {comparisonText(choice, at, zone)} {t('durationsAreMedians')} {t('zoneOfReport', { zone })}
            </p>
          </>
        );
      }}
    </Part>
  );
}

/** The goal of the service level, and whether it was reached. */
function Goal({ report: { definition, rows } }: { report: Report }) {
  const text = goalText(definition);
  const below = rows.some(({ count, of = 0 }) => count * 100 < (definition.goal ?? 0) * of);
  return (
    text && (
      <span className={`w ${below ? 't-warn' : 'q'}`}>
        {below && <Icon name="warn" />}
        {below ? t('goalNotReached', { goal: text }) : text}
      </span>
    )
  );
}

interface ChangeProps {
  of: MainFigure;
  now: number | undefined;
  before: number | undefined;
  /** The longest duration among the main metrics. */
  longest: number;
}

function Change({ of, now, before, longest }: ChangeProps) {
  const change = changeOf(now, before, of.unit);
  const good = Math.sign(change ?? 0) * of.better;
  return (
    <span className="w q">
      {change !== undefined && (
        <b className={good > 0 ? 't-ok' : good < 0 ? 't-bad' : ''}>
          <bdi>{changeText(change, of.unit)}</bdi>
          {good !== 0 && <span className="vh"> {t(good > 0 ? 'changeIsBetter' : 'changeIsWorse')}</span>}
        </b>
      )}
      <span>{t('valueBefore', { value: valueText(before, of.unit, longest) })}</span>
    </span>
  );
}

const HOURS = Array.from({ length: 24 }, (_, hour) => hour);
const SHADES = 5;

function HeatMap({ choice, zone }: Props) {
  const nothing = useNothingText(choice);
  const [search] = useSearchParams();
  const set = useChange();
  const offered = heatFigures(choice);
  const { metric, unit } = offered.find((f) => f.metric === search.get('heat')) ?? offered[0]!;
  const days = heatDays(choice);
  const body = { metrics: [metric], interval: 'hour', ...scopeOf(choice, zone), ...momentsOf(days, zone) } as Request;
  const loaded = useReports(body, (ask) => ask(body));
  const weekday = new Intl.DateTimeFormat(tag(), { weekday: 'short', timeZone: 'UTC' });
  const figures = (
    <select className="in" aria-label={t('heatShows')} value={metric} onChange={(e) => set({ heat: e.target.value })}>
      {offered.map((f) => (
        <option key={f.metric} value={f.metric}>
          {list('figureNames')[f.metric]}
        </option>
      ))}
    </select>
  );
  return (
    <Part title={t('hoursOfWeek')} beside={figures} loaded={loaded}>
      {({ reports: [report] }) => {
        const cells = heatOf(report!.rows, unit, zone);
        const highest = Math.max(...cells.flat().map((value) => value ?? 0));
        if (highest === 0) return <p className="ov-note meta">{nothing}</p>;
        return (
          <>
            <div className="ov-scroll" role="group" aria-label={t('hoursOfWeek')} tabIndex={0}>
              <table className="ov-heat num">
                <thead>
                  <tr>
                    <td />
                    {HOURS.map((hour) => (
                      <th key={hour} scope="col">
                        {hour}
                      </th>
                    ))}
                  </tr>
                </thead>
                <tbody>
                  {cells.map(
                    (day, n) =>
                      day.some((value) => value !== undefined) && (
                        <tr key={n}>
                          {/* 1 January 2024 was a Monday. */}
                          <th scope="row">{weekday.format(Date.UTC(2024, 0, 1 + n))}</th>
                          {day.map((value, hour) => (
                            <td key={hour} data-shade={Math.ceil((SHADES * (value ?? 0)) / highest)}>
                              {value !== undefined &&
                                number(unit === 'share' ? 100 * value : value, {
                                  maximumFractionDigits: unit === 'count' && value < 1 ? 1 : 0,
                                })}
                            </td>
                          ))}
                        </tr>
                      ),
                  )}
                </tbody>
              </table>
            </div>
            <p className="ov-note meta">
              {t(unit === 'count' ? 'heatOfCounts' : 'heatOfShares', { days: daysText(days) })}
            </p>
          </>
        );
      }}
    </Part>
  );
}
