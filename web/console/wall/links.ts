import type { Metric } from '../reports/report';

type Filters = Record<string, string | undefined>;

const query = (filters: Filters) =>
  new URLSearchParams(Object.entries(filters).filter((filter): filter is [string, string] => Boolean(filter[1])));

/** The filters of the lists behind the numbers of the wall. */
export const LISTS = {
  waiting: { kind: 'live', status: 'new' },
  tickets: { kind: 'ticket', status: 'new' },
  withAgents: { kind: 'live', status: 'open' },
  breached: { sla: 'overdue' },
} as const;

export const listLink = (list: keyof typeof LISTS, filters: Filters): string =>
  `/all?${query({ ...LISTS[list], ...filters })}`;

/** The address of today's report on a metric. */
export const reportLink = (figure: Metric, filters: Filters): string =>
  `/reports?${query({ figure, period: 'today', by: 'queue', ...filters })}`;

/** The address of today's report of a queue or an inbox, with the list of the chats that it counts, or of those that missed its target. */
export const countedToday = (figure: Metric, { queue, inbox }: Filters, missed = false): string =>
  reportLink(figure, {
    by: queue ? 'queue' : 'inbox',
    queue,
    inbox,
    open: `of.${queue ?? inbox}`,
    missed: missed ? '1' : '',
  });

/** The list of a queue gets the number of waiting chats and its time, so that it can state both. */
export const waitingLink = (queue: string | undefined, inbox: string | undefined, n: number, now: number): string =>
  inbox
    ? listLink('waiting', { queue, inbox })
    : `/queues/${queue ?? 'all'}?n=${n}&at=${Math.floor(now / 1000) * 1000}`;
