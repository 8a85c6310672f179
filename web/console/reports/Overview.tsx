import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import { csv, saveCsv } from '../files/csv';
import { number, tag } from '../i18n';
import { useLive } from '../session/context';
import { useInboxes, useInboxName } from '../session/useInboxes';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Skeleton } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { useNothingText } from './Access';
import { goalText } from './goalText';
import { list, t } from './locales';
import {
  changeOf,
  COLUMNS,
  daysBefore,
  groupsOf,
  HEAT,
  heatDays,
  heatOf,
  MAIN,
  type MainFigure,
  OF_AGENTS,
  previousOf,
} from './overviewFigures';
import {
  addressOf,
  type Choice,
  fileName,
  filtersByInbox,
  filtersOf,
  heightOf,
  momentsOf,
  type Report,
} from './report';
import { SortHeading, useSort } from './SortHeading';
import { NAME, sorted } from './sorting';
import { isInvalid, type Loaded, useReports } from './useReports';
import { valueText } from './valueText';
import { whyNot } from './whyNot';
import './overview.css';

interface Props {
  choice: Choice;
  zone: string;
}

/** The main metrics against the previous period, a heat map of the hours, and tables of inboxes, queues and agents. */
export function Overview(props: Props) {
  const inboxes = useInboxes();
  return (
    <>
      <MainFigures {...props} />
      {heatFigures(props.choice).length > 0 && <HeatMap {...props} />}
      {inboxes.length > 0 && !props.choice.inbox && <Groups by="inbox" {...props} />}
      <Groups by="queue" {...props} />
      <Groups by="agent" {...props} />
    </>
  );
}

/** Leaves out the metrics that the chosen inbox cannot filter. */
const ofInbox = (figures: readonly MainFigure[], { inbox }: Choice) =>
  figures.filter((f) => !inbox || filtersByInbox(f.metric));

const mainFigures = (choice: Choice) => ofInbox(choice.team ? OF_AGENTS : MAIN, choice);

const heatFigures = (choice: Choice) => HEAT.filter((f) => mainFigures(choice).includes(f));

const daysText = ({ first, last }: Pick<Choice, 'first' | 'last'>) =>
  new Intl.DateTimeFormat(tag(), { dateStyle: 'medium', timeZone: 'UTC' }).formatRange(
    Date.parse(first),
    Math.max(Date.parse(first), Date.parse(last)),
  );

/**
 * A card that loads by itself, so that a slow or refused report does not hold up the others. If some of its
 * reports fail, it shows the rest.
 */
function Part({
  title,
  beside,
  loaded: { answer, again },
  grouped,
  children,
}: {
  title: string;
  beside?: ReactNode;
  loaded: Loaded;
  /** Its rows are groups. */
  grouped?: boolean;
  children: (reports: (Report | undefined)[], at: number) => ReactNode;
}) {
  return (
    <section className="card ov" aria-label={title}>
      <div className="hd2">
        <h2 className="grow">{title}</h2>
        {beside}
      </div>
      {answer?.reports.some((r) => r?.partial) && <p className="ov-note t-warn">{t('partialReport')}</p>}
      {answer?.error !== undefined && (
        <p className="ov-note row t-warn" role="alert">
          {whyNot(answer.error, grouped)}
          {!isInvalid(answer.error) && (
            <button type="button" className="btn sm" onClick={again}>
              {t('tryAgain')}
            </button>
          )}
        </p>
      )}
      {answer ? answer.reports.some(Boolean) && children(answer.reports, answer.at) : <Skeleton rows={2} height={60} />}
    </section>
  );
}

function MainFigures({ choice, zone }: Props) {
  const figures = mainFigures(choice);
  const period = momentsOf(choice, zone);
  const loaded = useReports((now) =>
    [period, previousOf(choice, now, zone)].flatMap((time) =>
      figures.map(({ metric }) => ({ metric, ...time, ...filtersOf(choice) })),
    ),
  );
  return (
    <Part title={daysText(choice)} loaded={loaded}>
      {(reports, now) => {
        const value = (i: number, { unit }: MainFigure) => reports[i]?.rows[0] && heightOf(reports[i]!.rows[0], unit);
        return (
          <>
            <ul className="ov-main">
              {figures.map((f, i) => (
                <li key={f.metric}>
                  <Link className="kpi" to={addressOf(choice, f.metric)} title={list('figureMeans')[f.metric]}>
                    <span className="k">{list('figureNames')[f.metric]}</span>
                    <span className="v">{valueText(value(i, f), f.unit)}</span>
                    <Change of={f} now={value(i, f)} before={value(i + figures.length, f)} />
                    {reports[i] && <Goal report={reports[i]} />}
                  </Link>
                </li>
              ))}
            </ul>
            <p className="ov-note meta">
              {t(now < period.until ? 'comparedUntilNow' : 'comparedWith', { days: daysText(daysBefore(choice)) })}{' '}
              {t('durationsAreMedians')} {t('zoneOfReport', { zone })}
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

function Change({ of, now, before }: { of: MainFigure; now: number | undefined; before: number | undefined }) {
  const change = changeOf(now, before, of.unit);
  const good = Math.sign(change ?? 0) * of.better;
  return (
    <span className="w q">
      {change !== undefined && (
        <b className={good > 0 ? 't-ok' : good < 0 ? 't-bad' : ''}>
          <bdi>
            {of.unit === 'share'
              ? t('changeInPoints', { n: number(change, { signDisplay: 'exceptZero' }) })
              : number(change, { style: 'percent', signDisplay: 'exceptZero' })}
          </bdi>
          {good !== 0 && <span className="vh"> {t(good > 0 ? 'changeIsBetter' : 'changeIsWorse')}</span>}
        </b>
      )}
      <span>{t('valueBefore', { value: valueText(before, of.unit) })}</span>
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
  const loaded = useReports(() => [{ metric, interval: 'hour', ...momentsOf(days, zone), ...filtersOf(choice) }]);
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
      {([report]) => {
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

const PAGE = 15;
const TITLES = { inbox: 'inboxesOfReport', queue: 'queues', agent: 'agents' } as const;

/** Both counts of conversations are sorted as volume. */
const idOf = (c: MainFigure) => (c.unit === 'count' ? 'volume' : c.metric);

function Groups({ by, choice, zone }: Props & { by: keyof typeof COLUMNS }) {
  const live = useLive();
  const nothing = useNothingText(choice);
  const inbox = useInboxName(choice.inbox);
  const ofAgents = COLUMNS.agent.filter((c) => by !== 'inbox' || filtersByInbox(c.metric));
  const columns = ofInbox(choice.team ? ofAgents : COLUMNS[by], choice);
  const sort = useSort(`sort_${by}`, columns.map(idOf), { column: 'volume', descending: true });
  const loaded = useReports(() =>
    columns.map(({ metric }) => ({ metric, by, ...momentsOf(choice, zone), ...filtersOf(choice) })),
  );
  // A table without one of its columns would have wrong counts and a wrong order.
  const complete = loaded.answer?.reports.every(Boolean);
  const joined = complete
    ? groupsOf(
        columns,
        loaded.answer!.reports.map((r) => r!.rows),
      )
    : [];
  const column = columns.findIndex((c) => idOf(c) === sort.column);
  const groups = sorted(joined, sort, (g) => (column < 0 ? g.name : g.values[column]));
  const title = t(TITLES[by]);
  const { shown, pager } = usePaged(groups, PAGE, title, { reset: JSON.stringify([choice, sort]) });
  const heading = (c: MainFigure) => (idOf(c) === c.metric ? list('figureNames')[c.metric]! : t('handledCount'));
  const save = () => {
    const head = columns.map((c) => heading(c) + (c.unit === 'duration' ? ' (s)' : ''));
    const cell = (value: number | undefined, i: number) =>
      value === undefined ? '' : columns[i]!.unit === 'duration' ? Math.floor(value / 1000) : Number(value.toFixed(4));
    const rows = groups.map((g) => [g.name, ...g.values.map(cell)]);
    saveCsv(
      live,
      fileName(by === 'inbox' ? 'inboxes' : `${by}s`, choice, inbox),
      csv([[list('groupNames')[by]!, ...head], ...rows]),
    );
  };
  const button = (
    <button type="button" className="btn sm" disabled={groups.length === 0} onClick={save}>
      <Icon name="down" className="sm" />
      {t('saveReport')}
    </button>
  );
  return (
    <Part title={title} beside={button} loaded={loaded} grouped>
      {() =>
        groups.length === 0 ? (
          complete && <p className="ov-note meta">{nothing}</p>
        ) : (
          <div className="rep-table">
            <table className="tbl blocks">
              <thead>
                <tr>
                  <SortHeading sort={sort} column={NAME}>
                    {list('groupNames')[by]}
                  </SortHeading>
                  {columns.map((c) => (
                    <SortHeading key={idOf(c)} sort={sort} column={idOf(c)}>
                      {heading(c)}
                    </SortHeading>
                  ))}
                </tr>
              </thead>
              <tbody>
                {shown.map((g) => (
                  <tr key={g.key}>
                    <td>
                      <bdi>{g.name}</bdi>
                    </td>
                    {columns.map((c, i) => (
                      <td key={i} className="r num" data-of={heading(c)}>
                        <Link to={addressOf(choice, c.metric, { [by]: g.key })}>{valueText(g.values[i], c.unit)}</Link>
                      </td>
                    ))}
                  </tr>
                ))}
              </tbody>
            </table>
            {pager}
          </div>
        )
      }
    </Part>
  );
}
