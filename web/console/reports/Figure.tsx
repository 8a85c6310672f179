import { Link } from 'react-router';
import { Empty } from '../ui/Placeholders';
import { useNothingText } from './Access';
import { Chart } from './Chart';
import { namer } from './columns';
import type { Compared, ComparedRow } from './comparison';
import { comparisonText } from './comparisonText';
import { goalText } from './goalText';
import { list, t } from './locales';
import { type Choice, heightOf, isInterval, type Query } from './report';
import { ReportTable, useLayout } from './ReportTable';
import { valueText } from './valueText';

/** A page has the quarter hours of a day. */
const PAGE = 100;
/** A chart of groups has the first rows of the table. */
const MOST_GROUPS = 12;
/** A further conversation within this time is a repeat contact. */
const REPEAT_MS = 7 * 86_400_000;

interface Props {
  report: Compared;
  /** The metric of the whole period. */
  whole: ComparedRow | undefined;
  choice: Choice;
  query: Query;
  /** The time at which the report was requested. */
  at: number;
}

/** One metric over time or by group: its total and definition, a chart and a table. */
export function Figure({ report, whole, choice, query, at }: Props) {
  const nothing = useNothingText(choice);
  const { definition, rows, partial } = report;
  const { unit, zone } = definition;
  const timed = isInterval(choice.by);
  const grouped = !timed && choice.by !== 'hours';
  const layout = useLayout('sort', report, choice);
  const { columns, order, attribute } = layout;
  const [nameOf, labelOf] = [namer(choice, zone, attribute), namer(choice, zone, attribute, 'label')];
  // The rows of agents and teams count a first response from the assignment, so even a single one differs from the total.
  const differs =
    choice.metric === 'first_response' && ['agent', 'team'].includes(choice.by) && !choice.agent && !choice.team;
  const counted = rows.some((row) => row.count > 0 || row.of || row.before?.count);
  const drawn = grouped ? order.slice(0, MOST_GROUPS).map((i) => rows[i]!) : rows;
  const bars = drawn.map((row) => {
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
        {choice.metric === 'repeat_contacts' && query.until > at - REPEAT_MS && (
          <p className="t-warn">{t('repeatsNotFinal')}</p>
        )}
        {partial && <p className="t-warn">{t('partialReport')}</p>}
        {counted && bars.length > 1 && <Chart {...{ bars, unit, grouped }} />}
        <p className="meta">
          {bars.length < rows.length && `${t('chartOfFirst', { n: bars.length })} `}
          {!timed && `${comparisonText(choice, at, zone)} `}
          {t('zoneOfReport', { zone })}
        </p>
      </div>
      {!counted ? (
        <Empty icon="chart" title={nothing} />
      ) : (
        <section className="card rep-table" aria-label={title} tabIndex={0}>
          <ReportTable
            {...{ report, choice, query, layout }}
            whole={rows.length > (differs ? 0 : 1) ? whole : undefined}
            size={PAGE}
          />
        </section>
      )}
    </>
  );
}
