import type { Counted } from './report';

/** The conversations behind a figure, as the address of one of them describes them. */
export interface DrillDownList {
  /** Of the command `report`, as JSON. */
  body: string;
  /** Which conversations these are, if the row has two lists. */
  title: string | undefined;
  /** How many the figure has counted. */
  all: number;
  /** How many pages are loaded. */
  pages: number;
  /** The query string of the report's page. */
  from: string;
}

/** The address of a conversation beside its list. */
export function drillDownPath({ body, title, all, pages, from }: DrillDownList, { conv, number }: Counted): string {
  const search = new URLSearchParams({ id: conv, in: 'report', report: body, all: `${all}`, pages: `${pages}`, from });
  if (title !== undefined) search.set('title', title);
  return `/c/${number}?${search}`;
}

/** Reads what drillDownPath has written. */
export function drillDownIn(search: URLSearchParams): DrillDownList {
  return {
    body: search.get('report') ?? '{}',
    title: search.get('title') ?? undefined,
    all: Number(search.get('all')) || 0,
    pages: Number(search.get('pages')) || 1,
    from: search.get('from') ?? '',
  };
}

/** Identifies an entry. A figure can count a conversation several times. */
export const keyOf = (c: Counted): string => `${c.conv} ${c.at} ${c.took_ms ?? c.messages ?? 0}`;

/** The body and the key of the entry that was opened last. Back in the report it gets the focus. */
export const lastOpened = { key: '' };
