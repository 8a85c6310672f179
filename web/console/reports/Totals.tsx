import { Link, useSearchParams } from 'react-router';
import type { Request } from './load';
import { list } from './locales';
import { pageOf, PAGES, searchFor, useReportLink } from './pages';
import { type Choice, choiceOf, heightOf, type Metric, queryOf } from './report';
import { useReports } from './useReports';
import { valueText } from './valueText';

/** A cluster that is not upgraded yet refuses a request with this metric. */
const NEWEST = 'ticket_first_reply';

/** The period, filters and options of a report, without its metric and grouping. */
function filtersOf(choice: Choice, zone: string) {
  const { metric: _, by: _by, interval: _interval, attribute: _attribute, ...filters } = queryOf(choice, zone);
  return filters;
}

/** The metrics of a page with their totals. One that cannot have the chosen filters has no total. */
export function Totals({ choice, zone, now }: { choice: Choice; zone: string; now: number }) {
  const [search] = useSearchParams();
  const linkTo = useReportLink();
  const page = pageOf(choice.metric);
  const all: Metric[] = PAGES[page];
  const filters = filtersOf(choice, zone);
  const hasFilters = (metric: Metric) =>
    metric === choice.metric ||
    JSON.stringify(filtersOf(choiceOf(searchFor(metric, search), now, zone), zone)) === JSON.stringify(filters);
  const body = { metrics: all.filter((metric) => metric !== 'states' && hasFilters(metric)), ...filters } as Request;
  const { result } = useReports(body, async (ask) => {
    if (body.metrics.length === 0) return undefined;
    return ask(body).catch((error: unknown) => {
      if (!body.metrics.includes(NEWEST)) throw error;
      return ask({ ...body, metrics: body.metrics.filter((metric) => metric !== NEWEST) });
    });
  });
  const total = (metric: Metric) => {
    const report = result?.value?.reports.find(({ definition }) => definition.metric === metric);
    if (!report) return '';
    const { unit } = report.definition;
    return valueText(report.rows[0] && heightOf(report.rows[0], unit), unit);
  };
  return (
    <nav className="card rep-totals" aria-label={list('reportQuestions')[page]}>
      {all.map((metric) => (
        <Link key={metric} className="kpi" {...linkTo(metric)} aria-current={metric === choice.metric || undefined}>
          <span className="k">{list('figureNames')[metric]}</span> <span className="v">{total(metric)}</span>
        </Link>
      ))}
    </nav>
  );
}
