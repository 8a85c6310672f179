import type { Answer } from './load';
import { heightOf, type Metric } from './report';

/** The columns of the overview's table of ratings. `name` is a key of `columnNames`. */
export const RATING_COLUMNS = [
  { name: 'asked', metric: 'rating_response', field: 'of' },
  { name: 'answered', metric: 'rating_response', field: 'count' },
  { name: 'responseRate', metric: 'rating_response', field: 'share' },
  { name: 'allRatings', metric: 'satisfaction', field: 'of' },
  { name: 'satisfaction', metric: 'satisfaction', field: 'share' },
] as const satisfies { name: string; metric: Metric; field: string }[];

export interface RatingRow {
  /** It is empty for conversations whose channel is not known. */
  channel: string;
  /** One for each column. A share of nothing is undefined. */
  values: (number | undefined)[];
}

/** Returns the rows for an answer that has both metrics by channel. */
export function ratingRows({ reports, groups = [] }: Answer): RatingRow[] {
  return groups.map(({ key: channel = '' }) => ({
    channel,
    values: RATING_COLUMNS.map(({ metric, field }) => {
      const report = reports.find((r) => r.definition.metric === metric);
      const row = report?.rows.find(({ key = '' }) => key === channel);
      return field === 'share' ? row && heightOf(row, 'share') : (row?.[field] ?? 0);
    }),
  }));
}
