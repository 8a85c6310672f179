import { type BodyOf, Refusal } from '@parley/client';
import { Fragment, type ReactNode, useEffect, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { clock } from '../format/clock';
import { csv, saveCsv } from '../files/csv';
import { wallTime } from '../format/snooze';
import { durationText } from '../format/units';
import { number, tag } from '../i18n';
import { useLive, useLiveState, useNow, useZone } from '../session/context';
import { refusal } from '../session/errorText';
import type { Live } from '../session/live';
import { useTeams } from '../session/useTeams';
import { Strips } from '../shell/Strips';
import { DayField } from '../ui/DayField';
import { useAgentSearch } from '../ui/FindAgent';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Empty, Skeleton, UNKNOWN } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { DrillDown } from './DrillDown';
import { list, t } from './locales';
import { Overview } from './Overview';
import {
  ALL_ABANDONED,
  behind,
  type Choice,
  choiceOf,
  CLOSED,
  filtersByAgent,
  filtersByTeam,
  ofBots,
  heightOf,
  INTERVALS,
  LIMITS,
  metricOf,
  METRICS,
  newestFirst,
  openedOf,
  PERIODS,
  type Query,
  queryOf,
  type Report,
  type ReportRow,
  rowId,
  shortOf,
  shownOf,
  TIMED,
  wholeOf,
} from './report';
import type { States } from './states';
import { saveStates, StatesOfAgents } from './StatesOfAgents';
import { valueText } from './valueText';
import './reports.css';

/** The overview, or one figure over time or by group, as a chart and as a table. What is chosen stands in the address. */
export function Reports() {
  const live = useLive();
  const zone = useZone();
  const [search] = useSearchParams();
  const choice = choiceOf(search, useNow(60_000), zone);
  const query = JSON.stringify(queryOf(choice, zone));
  const [answer, setAnswer] = useState<{ query: string; report?: Report; whole?: Report; why?: string } | null>(null);
  const [states, setStates] = useState<States>();
  const online = useLiveState((s) => s.net.kind === 'online');
  const ofAgents = choice.metric === 'states';
  const overview = choice.metric === 'overview';
  useEffect(() => {
    if (!online || ofAgents || overview) return undefined;
    let outdated = false;
    const show = (next: { report?: Report; whole?: Report; why?: string }) => outdated || setAnswer({ query, ...next });
    const ask = (of: Query) => live.connection.request('report', of as BodyOf<'report'>);
    const of = JSON.parse(query) as Query;
    Promise.all([ask(of), ask(wholeOf(of))]).then(
      ([report, whole]) => show({ report, whole }),
      (error: unknown) => show({ why: whyNot(error, of.by !== undefined) }),
    );
    return () => {
      outdated = true;
    };
  }, [live, online, query, ofAgents, overview]);
  const set = useChange();
  // The figure is that of the browser's address: the page may not have drawn the previous choice yet.
  const choose: typeof set = (change) =>
    set({ figure: metricOf(new URLSearchParams(location.search)), ...change, ...CLOSED });
  const report = answer?.query === query ? answer.report : undefined;
  return (
    <>
      <div className="top">
        <h1 className="grow">{t('reports')}</h1>
        {!overview && (
          <Link className="btn sm ghost rep-home" to={`/reports?${overviewOf(search)}`}>
            {list('figureNames')['overview']}
          </Link>
        )}
        <Link className="btn sm ghost" to="/reports/staffing">
          {t('staffing')}
        </Link>
        {!overview && (
          <button
            type="button"
            className="btn sm"
            disabled={!(ofAgents ? states?.agents : report?.rows)?.length}
            onClick={() => (ofAgents ? saveStates(live, states!, choice, zone) : saveReport(live, report!, choice))}
          >
            <Icon name="down" className="sm" />
            {t('saveReport')}
          </button>
        )}
      </div>
      <Strips />
      <div className="rep" role="region" aria-label={t('reports')} tabIndex={0}>
        <Choose choice={choice} set={choose} />
        {overview ? (
          <Overview choice={choice} zone={zone} whyNot={whyNot} />
        ) : ofAgents ? (
          <StatesOfAgents choice={choice} zone={zone} got={setStates} whyNot={whyNot} />
        ) : answer?.query !== query ? (
          <Skeleton rows={4} height={60} />
        ) : report ? (
          <Figure
            key={query}
            report={report}
            whole={answer.whole?.rows[0]}
            choice={choice}
            query={JSON.parse(query) as Query}
          />
        ) : (
          <Empty icon="warn" title={answer.why!} />
        )}
      </div>
    </>
  );
}

/** The parameters of an address that the overview has too. */
const overviewOf = (search: URLSearchParams) =>
  new URLSearchParams([...search].filter(([name]) => ['period', 'first', 'last', 'queue', 'team'].includes(name)));

/** The text of a refusal. `grouped`: the rows are groups, so longer intervals would not help. */
function whyNot(error: unknown, grouped = false): string {
  const { rows, most, field } = error instanceof Refusal ? error.details : {};
  if (typeof rows === 'number')
    return grouped ? t('tooManyGroups') : t('tooManyRows', { n: number(rows), most: number(Number(most)) });
  return field === 'until' ? t('endsBefore') : refusal(error).said;
}

const groupNames = ({ metric }: Choice) =>
  metric === 'rule_runs' || ofBots(metric)
    ? { ...list('groupNames'), agent: t(ofBots(metric) ? 'byBot' : 'byRule') }
    : list('groupNames');

function Choose({ choice, set }: { choice: Choice; set: ReturnType<typeof useChange> }) {
  const centre = useLiveState((s) => s.centre);
  const former = useLiveState((s) => s.former);
  const finder = useAgentSearch(choice.agent, (agent) => set({ agent }), { deactivated: true });
  const teams = useTeams();
  const groups = shownOf(choice.metric).filter((by) => by !== 'team' || teams.length > 0 || by === choice.by);
  const shorts = shortOf(choice.metric);
  const names = (of: readonly string[], texts: Readonly<Record<string, string>>) =>
    of.map((id) => (
      <option key={id} value={id}>
        {texts[id]}
      </option>
    ));
  const people = (of: readonly { id: string; name: string }[]) =>
    of.map(({ id, name }) => (
      <option key={id} value={id} dir="auto">
        {name}
      </option>
    ));
  const select = (
    label: string,
    name: string,
    value: string,
    options: ReactNode,
    change = (to: string) => set({ [name]: to }),
  ) => (
    <label>
      <span>{label}</span>
      <select className="in" value={value} onChange={(e) => change(e.target.value)}>
        {options}
      </select>
    </label>
  );
  return (
    <div className="card rep-choice">
      {select(t('figure'), 'figure', choice.metric, names(METRICS, list('figureNames')))}
      <label>
        <span>{t('period')}</span>
        <select
          className="in"
          value={choice.period}
          onChange={(e) =>
            set({
              period: e.target.value,
              by: '',
              ...(e.target.value === 'days' && { first: choice.first, last: choice.last }),
            })
          }
        >
          {names(PERIODS, list('periods'))}
        </select>
      </label>
      {choice.period === 'days' &&
        (['first', 'last'] as const).map((day) => (
          <label key={day}>
            <span>{day === 'first' ? t('firstDay') : t('lastDay')}</span>
            <DayField required value={choice[day]} onDay={(chosen) => set({ [day]: chosen })} />
          </label>
        ))}
      {choice.metric !== 'states' &&
        choice.metric !== 'overview' &&
        select(t('groupedBy'), 'by', choice.by, names(groups, groupNames(choice)))}
      {choice.metric === 'service_level' &&
        select(
          t('limitOfLevel'),
          'within',
          String(choice.within || ''),
          <>
            <option value="">{t('limitOfQueue')}</option>
            {LIMITS.map((s) => (
              <option key={s} value={s}>
                {durationText(s * 1000)}
              </option>
            ))}
          </>,
        )}
      {shorts.length > 0 &&
        select(
          t('abandonedChats'),
          'short',
          String(choice.short || ''),
          <>
            <option value="">{t('allAbandonedCount')}</option>
            {shorts.map((s) => (
              <option key={s} value={s}>
                {s === ALL_ABANDONED ? t('noAbandonedCount') : t('abandonedFrom', { time: durationText(s * 1000) })}
              </option>
            ))}
          </>,
        )}
      {TIMED.includes(choice.metric) &&
        select(
          t('hoursCounted'),
          'hours',
          choice.business ? 'business' : '',
          <>
            <option value="">{t('allHours')}</option>
            <option value="business">{t('businessHoursOnly')}</option>
          </>,
        )}
      {select(
        t('queue'),
        'queue',
        choice.queue,
        <>
          <option value="">{t('allQueues')}</option>
          {people(centre?.queues ?? [])}
        </>,
      )}
      {filtersByTeam(choice.metric) &&
        (teams.length > 0 || choice.team !== '') &&
        select(
          list('groupNames')['team']!,
          'team',
          choice.team,
          <>
            <option value="">{t('allTeams')}</option>
            {people(teams)}
            {choice.team && !teams.some(({ id }) => id === choice.team) && (
              <option value={choice.team}>{t('archivedTeam')}</option>
            )}
          </>,
        )}
      {filtersByAgent(choice.metric) &&
        select(
          list('groupNames')['agent']!,
          'agent',
          choice.agent,
          <>
            <option value="">{t('everyAgent')}</option>
            {people([...finder.search, ...(centre?.agents ?? []), ...former])}
          </>,
          finder.change,
        )}
      {finder.sheet}
    </div>
  );
}

const shownValue = (row: ReportRow, unit: Report['definition']['unit']) => valueText(heightOf(row, unit), unit);

/** The name of a row: its interval by the clocks of the centre, or its group. */
function nameOf(row: ReportRow, { by }: Choice, zone: string): string {
  const time = (options: Intl.DateTimeFormatOptions) =>
    new Intl.DateTimeFormat(tag(), { timeZone: zone, ...options }).format(row.from);
  switch (by) {
    case '15m':
    case 'hour':
      return time({ weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
    case 'day':
      return time({ weekday: 'short', day: 'numeric', month: 'short', year: 'numeric' });
    case 'week':
      return time({ day: 'numeric', month: 'short', year: 'numeric' });
    case 'month':
      return time({ month: 'long', year: 'numeric' });
    case 'hours':
      return `${row.key}:00`;
    case 'reason':
      return list('reasonNames')[row.key ?? ''] ?? t('noGroup');
    case 'style':
      return list('styleNames')[row.key ?? ''] ?? t('noGroup');
    default:
      return row.name || (by === 'topic' && row.key) || t('noGroup');
  }
}

const SPREAD = ['median', 'mean', 'p90', 'longest', 'count'] as const;
const COLUMNS = { count: ['count'], share: ['share', 'count', 'of'], duration: SPREAD, messages: SPREAD } as const;
type Column = (typeof COLUMNS)[keyof typeof COLUMNS][number];

/** The top of a chart is at least 100 %, or a second: a bar of a few milliseconds would fill it and read 0:00. */
const LEAST_SCALE = { count: 0, messages: 0, share: 1, duration: 1_000 } as const;

/** The figures with a target. Their tables also count the conversations that missed it, and name both columns so. */
const TARGETS: Partial<Record<Choice['metric'], { count: string; missed: string }>> = {
  service_level: { count: 'inTime', missed: 'notInTime' },
  satisfaction: { count: 'good', missed: 'notGood' },
  bot_satisfaction: { count: 'good', missed: 'notGood' },
  first_reply_target: { count: 'targetMet', missed: 'targetMissed' },
  next_reply_target: { count: 'targetMet', missed: 'targetMissed' },
  resolution_target: { count: 'targetMet', missed: 'targetMissed' },
};
const WITH_MISSED = ['share', 'count', 'missed', 'of'] as const;

/** The columns of occupancy, which counts milliseconds and no conversations. */
const TIMES: Partial<Record<string, string>> = { count: 'busyHours', of: 'workHours' };
const hours = (ms = 0) => Math.round(ms / 36_000) / 100;

const missedOf = (row: ReportRow) => (row.of ?? 0) - row.count;

function cell(row: ReportRow, column: Column | 'missed'): string {
  if (column === 'missed') return number(missedOf(row));
  if (column === 'count') return number(row.count);
  if (column === 'of') return number(row.of ?? 0);
  if (column === 'share') return shownValue(row, 'share');
  if (row.messages) return number(row.messages[column], { maximumFractionDigits: 1 });
  return row.count ? clock(row[`${column}_ms`] ?? 0) : UNKNOWN;
}

/** A page has the quarter hours of a day. */
const PAGE = 100;

function Figure({
  report: { definition, rows, partial },
  whole,
  choice,
  query,
}: {
  report: Report;
  whole: ReportRow | undefined;
  choice: Choice;
  query: Query;
}) {
  const opened = openedOf(useSearchParams()[0]);
  const set = useChange();
  const { unit, zone } = definition;
  const target = TARGETS[choice.metric];
  const times = choice.metric === 'occupancy';
  const columns = target ? WITH_MISSED : COLUMNS[unit];
  const heading = (c: Column | 'missed') =>
    list('columnNames')[target && (c === 'count' || c === 'missed') ? target[c] : (times && TIMES[c]) || c]!;
  const missed = opened.missed && target !== undefined;
  const figure = (row: ReportRow, id: string, c: Column | 'missed') => {
    if (times && (c === 'count' || c === 'of'))
      return number(hours(row[c]), { minimumFractionDigits: 1, maximumFractionDigits: 1 });
    const opens = c === 'missed' ? missedOf(row) > 0 : c === 'count' && row.count > 0 && choice.metric !== 'deflected';
    if (!opens) return cell(row, c);
    const open = opened.row === id && missed === (c === 'missed');
    return (
      <button
        type="button"
        className="rep-n"
        aria-expanded={open}
        onClick={() => set(open ? CLOSED : { ...CLOSED, open: id, missed: c === 'missed' ? '1' : '' })}
      >
        {cell(row, c)}
      </button>
    );
  };
  const names = rows.map((row) => nameOf(row, choice, zone));
  const sum = (of: 'count' | 'of') => rows.reduce((all, row) => all + (row[of] ?? 0), 0);
  const timed = (INTERVALS as readonly string[]).includes(choice.by);
  const grouped = !timed && choice.by !== 'hours';
  const order = timed ? newestFirst(rows) : rows.map((_, i) => i);
  const first = Math.max(
    0,
    order.findIndex((i) => rowId(query, rows[i]!) === opened.row),
  );
  const page = usePaged(order, PAGE, groupNames(choice)[choice.by]!, { first });
  const shown = page.shown.map((i) => ({ row: rows[i]!, i, name: names[i]!, next: rows[i + 1], of: query }));
  // The rows of agents and teams count a first response from the assignment, so even a single one differs from the total.
  const differs =
    choice.metric === 'first_response' && ['agent', 'team'].includes(choice.by) && !choice.agent && !choice.team;
  if (whole && rows.length > (differs ? 0 : 1))
    shown.unshift({ row: whole, i: -1, name: t('wholeTime'), next: undefined, of: wholeOf(query) });
  const highest = Math.max(...rows.map((row) => heightOf(row, unit) ?? 0), LEAST_SCALE[unit]);
  return (
    <>
      <div className="card rep-figure">
        <h2>{list('figureNames')[choice.metric]}</h2>
        {whole && rows.length > 0 && (
          <span className="total">
            {shownValue(whole, unit)}
            {COLUMNS[unit] === SPREAD && <small> {list('columnNames')['median']}</small>}
          </span>
        )}
        <p>{list('figureMeans')[choice.metric]}</p>
        {choice.metric === 'deflected' && (
          <p>
            {t('solvedHasNoConversation')} <Link to="/settings/articles">{t('countsOfArticles')}</Link>
          </p>
        )}
        {differs && <p>{t('totalFromQueue')}</p>}
        <p className="meta">
          {t('zoneOfReport', { zone })}
          {partial && ` ${t('partialReport')}`}
        </p>
        {!grouped && rows.length > 1 && sum('count') > 0 && (
          <Bars rows={rows} names={names} unit={unit} highest={highest} timed={timed} />
        )}
      </div>
      {rows.length === 0 || sum('count') + sum('of') === 0 ? (
        <Empty icon="chart" title={t('nothingCounted')} />
      ) : (
        <section className="card rep-table" aria-label={list('figureNames')[choice.metric]} tabIndex={0}>
          {page.pager}
          <table className="tbl blocks">
            <thead>
              <tr>
                <th>{groupNames(choice)[choice.by]}</th>
                {columns.map((c) => (
                  <th key={c} className="r">
                    {heading(c)}
                  </th>
                ))}
                {grouped && <th aria-hidden="true" />}
              </tr>
            </thead>
            <tbody>
              {shown.map(({ row, i, name, next, of }) => {
                const id = rowId(of, row);
                const body =
                  opened.row === id &&
                  choice.metric !== 'deflected' &&
                  JSON.stringify({ ...behind(of, row, next), ...(missed && { missed }) });
                return (
                  <Fragment key={id}>
                    <tr className={i < 0 ? 'whole' : undefined}>
                      <td>
                        <bdi>{name}</bdi>
                        {timed && i >= 0 && row.incomplete && (
                          <>
                            {' '}
                            <span className="chip">{t('notOver')}</span>
                          </>
                        )}
                      </td>
                      {columns.map((c) => (
                        <td key={c} className="r num" data-of={heading(c)}>
                          {figure(row, id, c)}
                        </td>
                      ))}
                      {grouped && (
                        <td aria-hidden="true">
                          {i >= 0 && (
                            <span className="rep-share">
                              <i style={{ width: `${(100 * (heightOf(row, unit) ?? 0)) / (highest || 1)}%` }} />
                            </span>
                          )}
                        </td>
                      )}
                    </tr>
                    {body && (
                      <tr>
                        <td colSpan={columns.length + (grouped ? 2 : 1)}>
                          <DrillDown
                            key={body}
                            body={body}
                            title={target && heading(missed ? 'missed' : 'count')}
                            all={missed ? missedOf(row) : row.count}
                            zone={zone}
                            pages={opened.pages}
                            show={(pages) => set({ pages: String(pages) })}
                            whyNot={whyNot}
                          />
                        </td>
                      </tr>
                    )}
                  </Fragment>
                );
              })}
            </tbody>
          </table>
        </section>
      )}
    </>
  );
}

/** A bar for each interval. The table below has the same values, so the drawing is hidden from screen readers. */
function Bars({
  rows,
  names,
  unit,
  highest,
  timed,
}: {
  rows: readonly ReportRow[];
  names: readonly string[];
  unit: Report['definition']['unit'];
  highest: number;
  timed: boolean;
}) {
  return (
    <div className="rep-chart" aria-hidden="true">
      <span className="meta num">{valueText(highest, unit)}</span>
      <svg className="rep-bars" viewBox={`0 0 ${rows.length} 100`} preserveAspectRatio="none">
        {rows.map((row, i) => {
          const height = (100 * (heightOf(row, unit) ?? 0)) / (highest || 1);
          return (
            <g key={row.from + (row.key ?? '')}>
              <title>{`${names[i]}: ${shownValue(row, unit)}`}</title>
              <rect className="hit" x={i} y={0} width={1} height={100} />
              <rect
                className={timed && row.incomplete ? 'part' : ''}
                x={i + 0.1}
                y={100 - height}
                width={0.8}
                height={height}
              />
            </g>
          );
        })}
      </svg>
      <div className="rep-axis">
        <span>{names[0]}</span>
        <span>{names.at(-1)}</span>
      </div>
    </div>
  );
}

/**
 * Saves the rows as CSV. Times are those of the centre, durations are in seconds. The last column of intervals is 1 for
 * one that is not over.
 */
function saveReport(live: Live, { definition: { metric, unit, zone }, rows }: Report, choice: Choice): void {
  const time = (INTERVALS as readonly string[]).includes(choice.by);
  const times = metric === 'occupancy';
  const value = (row: ReportRow, column: Column) => {
    if (column === 'count' || column === 'of') return times ? hours(row[column]) : (row[column] ?? 0);
    if (column === 'share') {
      const rounded = heightOf(row, unit)?.toFixed(4);
      return rounded ? Number(rounded) : '';
    }
    if (row.messages) return Math.round(row.messages[column] * 100) / 100;
    return row.count ? Math.floor((row[`${column}_ms`] ?? 0) / 1000) : '';
  };
  const table = [
    [
      groupNames(choice)[choice.by]!,
      ...COLUMNS[unit].map(
        (c) => list('columnNames')[(times && TIMES[c]) || c]! + (unit === 'duration' && c !== 'count' ? ' (s)' : ''),
      ),
      ...(time ? [t('notOver')] : []),
    ],
    ...rows.map((row) => [
      time ? wallTime(row.from, zone).replace('T', ' ') : nameOf(row, choice, zone),
      ...COLUMNS[unit].map((c) => value(row, c)),
      ...(time ? [row.incomplete ? 1 : 0] : []),
    ]),
  ];
  saveCsv(live, `${metric}${choice.business ? ' business hours' : ''} ${choice.first} ${choice.last}.csv`, csv(table));
}
