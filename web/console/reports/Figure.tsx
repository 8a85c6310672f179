import { Link, useSearchParams } from 'react-router';
import { usePaged } from '../ui/Pager';
import { Empty } from '../ui/Placeholders';
import { useChange } from '../ui/useTyped';
import { useNothingText } from './Access';
import { Chart } from './Chart';
import { cellText, type Column, columnsOf, groupNames, namer, TARGETS } from './columns';
import { DrillDown } from './DrillDown';
import { goalText } from './goalText';
import { list, t } from './locales';
import {
  behind,
  type Choice,
  CLOSED,
  heightOf,
  isInterval,
  newestFirst,
  openedOf,
  type Query,
  type Report,
  type ReportRow,
  rowId,
  wholeOf,
} from './report';
import { SortHeading, useSort } from './SortHeading';
import { NAME, sorted } from './sorting';
import { valueText } from './valueText';

/** A page has the quarter hours of a day. */
const PAGE = 100;
/** A chart of groups has the first rows of the table. */
const MOST_GROUPS = 12;

const PRIORITIES = ['urgent', 'high', 'normal', 'low'];

interface Props {
  report: Report;
  /** The metric of the whole period. */
  whole: ReportRow | undefined;
  choice: Choice;
  query: Query;
}

/** One metric over time or by group: its total and definition, a chart and a table. */
export function Figure({ report: { definition, rows, partial }, whole, choice, query }: Props) {
  const opened = openedOf(useSearchParams()[0]);
  const nothing = useNothingText(choice);
  const { unit, zone } = definition;
  const timed = isInterval(choice.by);
  const grouped = !timed && choice.by !== 'hours';
  const columns = columnsOf(choice, unit);
  const sort = useSort(
    'sort',
    columns.map((c) => c.id),
    { column: NAME, descending: timed },
  );
  const [nameOf, labelOf] = [namer(choice.by, zone), namer(choice.by, zone, 'label')];
  const placeOf = (row: ReportRow) => {
    if (!grouped) return timed ? row.from : Number(row.key);
    if (!row.key) return undefined;
    return choice.by === 'priority' ? PRIORITIES.indexOf(row.key) : nameOf(row);
  };
  const valueOf = columns.find((c) => c.id === sort.column)?.valueOf ?? placeOf;
  const order = sorted(timed ? newestFirst(rows) : [...rows.keys()], sort, (i) => valueOf(rows[i]!));
  const first = Math.max(
    0,
    order.findIndex((i) => rowId(query, rows[i]!) === opened.row),
  );
  const reset = `${sort.column} ${sort.descending}`;
  const page = usePaged(order, PAGE, groupNames(choice)[choice.by]!, { first, reset });
  // The rows of agents and teams count a first response from the assignment, so even a single one differs from the total.
  const differs =
    choice.metric === 'first_response' && ['agent', 'team'].includes(choice.by) && !choice.agent && !choice.team;
  const counted = rows.some((row) => row.count > 0 || row.of);
  const bars = (grouped ? order.slice(0, MOST_GROUPS).map((i) => rows[i]!) : rows).map((row) => {
    const goal = row.goal ?? definition.goal;
    const incomplete = timed && row.incomplete === true;
    return { name: nameOf(row), label: labelOf(row), value: heightOf(row, unit), goal: goal && goal / 100, incomplete };
  });
  const title = list('figureNames')[choice.metric];
  return (
    <>
      <div className="card rep-figure">
        <h2>{title}</h2>
        {whole && rows.length > 0 && (
          <p>
            <span className="total">{valueText(heightOf(whole, unit), unit)}</span>{' '}
            <span className="meta">{columns[0]!.id === 'median' ? columns[0]!.heading : goalText(definition)}</span>
          </p>
        )}
        <p>{list('figureMeans')[choice.metric]}</p>
        {choice.metric === 'deflected' && (
          <p>
            {t('solvedHasNoConversation')} <Link to="/settings/articles">{t('countsOfArticles')}</Link>
          </p>
        )}
        {differs && <p>{t('totalFromQueue')}</p>}
        {partial && <p className="t-warn">{t('partialReport')}</p>}
        {counted && bars.length > 1 && <Chart {...{ bars, unit, grouped }} />}
        <p className="meta">
          {bars.length < rows.length && `${t('chartOfFirst', { n: bars.length })} `}
          {t('zoneOfReport', { zone })}
        </p>
      </div>
      {!counted ? (
        <Empty icon="chart" title={nothing} />
      ) : (
        <section className="card rep-table" aria-label={title} tabIndex={0}>
          {page.pager}
          <table className="tbl blocks">
            <thead>
              <tr>
                <SortHeading sort={sort} column={NAME}>
                  {groupNames(choice)[choice.by]}
                </SortHeading>
                {columns.map((c) => (
                  <SortHeading key={c.id} sort={sort} column={c.id}>
                    {c.heading}
                  </SortHeading>
                ))}
              </tr>
            </thead>
            <tbody>
              {whole && rows.length > (differs ? 0 : 1) && (
                <Row row={whole} name={t('wholeTime')} query={wholeOf(query)} {...{ columns, zone }} />
              )}
              {page.shown.map((i) => (
                <Row
                  key={rowId(query, rows[i]!)}
                  row={rows[i]!}
                  next={rows[i + 1]}
                  name={nameOf(rows[i]!)}
                  {...{ query, columns, zone }}
                />
              ))}
            </tbody>
          </table>
        </section>
      )}
    </>
  );
}

interface RowProps {
  row: ReportRow;
  /** The row of the following interval. */
  next?: ReportRow;
  name: string;
  query: Query;
  columns: readonly Column[];
  zone: string;
}

/** A row whose counts open the conversations behind them. */
function Row({ row, next, name, query, columns, zone }: RowProps) {
  const opened = openedOf(useSearchParams()[0]);
  const set = useChange();
  const id = rowId(query, row);
  const target = TARGETS[query.metric] !== undefined;
  const missed = opened.missed && target;
  const lists = query.metric === 'deflected' ? [] : columns.filter((c) => c.id === 'count' || c.id === 'missed');
  const open = opened.row === id ? lists.find((c) => c.id === (missed ? 'missed' : 'count')) : undefined;
  const body = JSON.stringify({ ...behind(query, row, next), ...(missed && { missed }) });
  return (
    <>
      <tr className={id === 'total' ? 'whole' : undefined}>
        <td>
          <bdi>{name}</bdi>
          {query.interval && row.incomplete && (
            <>
              {' '}
              <span className="chip">{t('notOver')}</span>
            </>
          )}
        </td>
        {columns.map((c) => (
          <td key={c.id} className="r num" data-of={c.heading}>
            {lists.includes(c) && c.valueOf(row) ? (
              <button
                type="button"
                className="rep-n"
                aria-expanded={c === open}
                onClick={() => set(c === open ? CLOSED : { ...CLOSED, open: id, missed: c.id === 'missed' ? '1' : '' })}
              >
                {cellText(c, row)}
              </button>
            ) : (
              cellText(c, row)
            )}
          </td>
        ))}
      </tr>
      {open && (
        <tr>
          <td colSpan={columns.length + 1}>
            <DrillDown
              key={body}
              body={body}
              title={target ? open.heading : undefined}
              all={open.valueOf(row)!}
              zone={zone}
              pages={opened.pages}
              show={(pages) => set({ pages: String(pages) })}
            />
          </td>
        </tr>
      )}
    </>
  );
}
