import type { ReactNode } from 'react';
import { Link, useSearchParams } from 'react-router';
import type { Attribute } from '../settings/model/config';
import { useChange } from '../ui/useTyped';
import { useAttribute, valuesOf } from './attributes';
import { cellText, type Column, columnsOf, groupHeading, longestIn, namer, TARGETS } from './columns';
import type { Compared, ComparedRow } from './comparison';
import { DrillDown } from './DrillDown';
import { t } from './locales';
import {
  addressOf,
  behind,
  type Choice,
  CLOSED,
  isInterval,
  newestFirst,
  openedOf,
  type Query,
  type ReportRow,
  rowId,
  wholeOf,
} from './report';
import { SortHeading, type Sorting, useSort } from './SortHeading';
import { NAME, sorted, type SortName } from './sorting';
import { tablePage } from './tablePage';

const PRIORITIES = ['urgent', 'high', 'normal', 'low'];

/** The columns of a report's table and the order of its rows. */
export interface Layout {
  columns: readonly Column[];
  sort: Sorting;
  /** Indexes of the report's rows. */
  order: readonly number[];
  /** That by which the report is grouped. */
  attribute: Attribute | undefined;
}

/** Returns the layout of a table whose order is kept in the address under this name. */
export function useLayout(name: SortName, { definition: { unit, zone }, rows }: Compared, choice: Choice): Layout {
  const attribute = useAttribute(choice.attribute);
  const timed = isInterval(choice.by);
  const columns = columnsOf(choice, unit, rows);
  const sort = useSort(
    name,
    columns.map((c) => c.id),
    choice.by === 'attribute' ? { column: columns[0]!.id, descending: true } : { column: NAME, descending: timed },
  );
  const nameOf = namer(choice, zone, attribute);
  const placeOf = (row: ReportRow) => {
    if (timed) return row.from;
    if (choice.by === 'hours') return Number(row.key);
    if (!row.key) return undefined;
    return choice.by === 'priority' ? PRIORITIES.indexOf(row.key) : nameOf(row);
  };
  const valueOf = columns.find((c) => c.id === sort.column)?.valueOf ?? placeOf;
  const order = sorted(timed ? newestFirst(rows) : [...rows.keys()], sort, (i) => valueOf(rows[i]!));
  return { columns, sort, order, attribute };
}

interface Props {
  report: Compared;
  /** The row of the total, if the table has one. */
  whole?: ComparedRow;
  choice: Choice;
  query: Query;
  layout: Layout;
  /** The number of rows on a page. */
  size: number;
}

/** The rows of one metric, a page at a time. */
export function ReportTable({ report: { definition, rows }, whole, choice, query, layout, size }: Props) {
  const opened = openedOf(useSearchParams()[0]);
  const { columns, sort, order, attribute } = layout;
  const { zone } = definition;
  const heading = groupHeading(choice, attribute);
  const nameOf = namer(choice, zone, attribute);
  const first = Math.max(
    0,
    order.findIndex((i) => rowId(query, rows[i]!) === opened.row),
  );
  const { page, shown, pager } = tablePage(order, sort, { size, label: heading, first });
  const set = useChange();
  const show = (list: Record<string, string>) => {
    set(list);
    // The page may be that of the list which was open until now.
    if (page > 0) sort.turn(page);
  };
  const common = { show, columns, zone, longest: longestIn(columns, whole ? [whole, ...rows] : rows) };
  const nameCell = (row: ReportRow) =>
    attribute ? <Value {...{ choice, attribute, row }} name={nameOf(row)} /> : <bdi>{nameOf(row)}</bdi>;
  return (
    <>
      {pager}
      <table className="tbl blocks">
        <thead>
          <tr>
            <SortHeading sort={sort} column={NAME}>
              <bdi>{heading}</bdi>
            </SortHeading>
            {columns.map((c) => (
              <SortHeading key={c.id} sort={sort} column={c.id}>
                {c.heading}
              </SortHeading>
            ))}
          </tr>
        </thead>
        <tbody>
          {whole && <Row row={whole} name={t('wholeTime')} query={wholeOf(query)} {...common} />}
          {shown.map((i) => (
            <Row
              key={rowId(query, rows[i]!)}
              row={rows[i]!}
              next={rows[i + 1]}
              name={nameCell(rows[i]!)}
              query={query}
              {...common}
            />
          ))}
        </tbody>
      </table>
    </>
  );
}

/** A value of an attribute, as a link to its metric over time. */
function Value({
  choice,
  attribute,
  row,
  name,
}: {
  choice: Choice;
  attribute: Attribute;
  row: ReportRow;
  name: string;
}) {
  return (
    <>
      <Link className="rep-value" to={addressOf(choice, choice.metric, { where: `${attribute.key}:${row.key ?? ''}` })}>
        <bdi>{name}</bdi>
      </Link>
      {row.key && !valuesOf(attribute).includes(row.key) && (
        <>
          {' '}
          <span className="chip">{t('formerChoice')}</span>
        </>
      )}
    </>
  );
}

interface RowProps {
  row: ComparedRow;
  /** The row of the following interval. */
  next?: ReportRow;
  name: ReactNode;
  query: Query;
  columns: readonly Column[];
  zone: string;
  /** The longest duration of the table. */
  longest: number;
  /** Opens or closes a list of conversations, with these parameters of the address. */
  show: (list: Record<string, string>) => void;
}

/** A row whose counts open the conversations behind them. */
function Row({ row, next, name, query, columns, zone, longest, show }: RowProps) {
  const opened = openedOf(useSearchParams()[0]);
  const id = rowId(query, row);
  const target = TARGETS[query.metric] !== undefined;
  const missed = opened.missed && target;
  const lists = query.metric === 'deflected' ? [] : columns.filter((c) => c.id === 'count' || c.id === 'missed');
  const open =
    opened.row === id ? lists.find((c) => c.id === (missed ? 'missed' : 'count') && c.valueOf(row)) : undefined;
  const body = JSON.stringify({ ...behind(query, row, next), ...(missed && { missed }) });
  return (
    <>
      <tr className={id === 'total' ? 'whole' : undefined}>
        <td>
          {name}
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
                onClick={() =>
                  show(c === open ? CLOSED : { ...CLOSED, open: id, missed: c.id === 'missed' ? '1' : '' })
                }
              >
                {cellText(c, row, longest)}
              </button>
            ) : (
              <bdi>{cellText(c, row, longest)}</bdi>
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
              show={(pages) => show({ pages: String(pages) })}
            />
          </td>
        </tr>
      )}
    </>
  );
}
