import type { AnswerOf, BodyOf } from '@parley/client';
import { type Compared, compared, type ComparedRow } from './comparison';
import { type Query, wholeOf } from './report';

export type Request = BodyOf<'reports'>;
export type Answer = AnswerOf<'reports'>;

/** Sends the command `reports`. */
export type Ask = (body: Request) => Promise<Answer>;

/** A page has at most so many rows, in all its reports together. */
const MOST_ROWS = 10_000;

/**
 * Reads all groups, page by page, and returns them as one answer in the order of their names. Unlike an order by
 * value, that order does not change while the pages are read. A new group moves others to the next page, so a group
 * may come twice, and is kept once.
 */
export async function loadGroups(ask: Ask, body: Request): Promise<Answer> {
  const limit = Math.floor(MOST_ROWS / (body.metrics.length * (body.previous ? 2 : 1)));
  const pages: Answer[] = [];
  do pages.push(await ask({ ...body, sort: 'name', ascending: true, limit, offset: pages.length * limit }));
  while (pages.length * limit < (pages.at(-1)!.total ?? 0));
  const once = <T extends { key?: string }>(rows: T[]) => [...new Map(rows.map((row) => [row.key, row])).values()];
  const joined = (period: 'reports' | 'previous') =>
    pages[0]![period]?.map((report, i) => ({
      ...report,
      partial: pages.some((page) => page[period]![i]!.partial),
      rows: once(pages.flatMap((page) => page[period]![i]!.rows)),
    }));
  const groups = once(pages.flatMap((page) => page.groups ?? []));
  return { reports: joined('reports')!, previous: joined('previous'), groups, total: groups.length };
}

/** Loads one metric. With `previous`, each row has that of the earlier time. */
export async function loadReport(
  ask: Ask,
  { metric, ...query }: Query,
  previous: Request['previous'],
): Promise<Compared> {
  const body = { ...query, metrics: [metric], previous } as Request;
  const answer = await (query.by ? loadGroups(ask, body) : ask(body));
  const report = compared(answer.reports[0]!, answer.previous?.[0]);
  // By name, the hour 10 comes before the hour 2.
  if (query.by === 'hour') report.rows.sort((a, b) => Number(a.key) - Number(b.key));
  return report;
}

/** Loads one metric with its total. Only groups are compared with the previous time. */
export async function loadWithTotal(
  ask: Ask,
  query: Query,
  previous: Request['previous'],
): Promise<{ report: Compared; whole: ComparedRow | undefined }> {
  const before = query.by ? previous : undefined;
  const [report, whole] = await Promise.all([loadReport(ask, query, before), loadReport(ask, wholeOf(query), before)]);
  return { report, whole: whole.rows[0] };
}
