import { type BodyOf, Refusal } from '@parley/client';
import { PRIORITIES } from '../conversation/properties/Labels';
import { rated } from '../conversation/rows';
import { statusWord } from '../conversation/StatusMark';
import { wallTime } from '../format/snooze';
import { CHANNELS } from '../lists/channels';
import type { ListQuery, ListRow } from '../lists/listTypes';
import { t as lists } from '../lists/locales';
import { inboxName, shownInboxes } from '../session/inboxes';
import type { Live } from '../session/live';
import type { Attribute } from '../settings/model/config';
import { type Cells, MOST_ROWS, type Page } from './exportPages';
import { list, t } from './locales';

/** A list of conversations: by filters, the results of a search, or those behind the figure of a report. */
export type Source = { list: ListQuery } | { search: string } | { report: BodyOf<'report'>; total: number };

type Column = [heading: string, cell: (row: ListRow) => Cells[number]];

const ratingText = (score: ListRow['score']) => (score ? rated(score) : '');

export interface Table {
  /** It is final after the first page. */
  head: string[];
  /** The column by which the rows are grouped. */
  groupBy?: number;
  load: (after: string | undefined) => Promise<Page>;
}

/** Returns the columns of a list and reads its pages. Times are those of the zone, and durations are in seconds. */
export function tableOf(source: Source, live: Live, zone: string): Table {
  const { connection, store } = live;
  const names = list('exportColumns');
  const time = (at: number | undefined) => (at ? wallTime(at, zone).replace('T', ' ') : '');
  const withInbox = shownInboxes(store.state).length > 0;
  const inboxOf = (of: { inbox?: string }) => inboxName(store.state, of.inbox) ?? '';
  if ('search' in source)
    return {
      head: [
        names['number']!,
        names['customer']!,
        t('queue'),
        names['status']!,
        names['time']!,
        names['text']!,
        ...(withInbox ? [t('convInbox')] : []),
      ],
      async load(after) {
        const { hits, total, next, partial } = await connection.call('search', {
          query: source.search,
          after,
          limit: 100,
        });
        const rows = hits.map((h) => ({
          key: h.conv,
          cells: [
            h.number,
            h.name,
            h.queue.name,
            statusWord({ ...h, route: 'queued' }),
            time(h.at),
            h.snippet,
            ...(withInbox ? [inboxOf(h)] : []),
          ],
        }));
        return { rows, total, next, partial };
      },
    };
  if ('report' in source) {
    const { metric, missed } = source.report;
    // A chat that missed the service level has a wait, and was either answered or abandoned.
    const waits = metric === 'service_level' && missed;
    const ratings = metric?.endsWith('satisfaction') || metric === 'rating_response';
    return {
      head: [
        'number',
        'customer',
        'time',
        metric === 'messages' ? 'messages' : 'seconds',
        ...(waits ? ['abandoned'] : []),
      ]
        .map((c) => names[c]!)
        .concat(withInbox ? t('convInbox') : [], ratings ? [t('rating'), names['comment']!] : []),
      async load(after) {
        const {
          conversations = [],
          definition,
          next,
          partial,
        } = await connection.call('report', { ...source.report, after });
        const timed = waits || definition.unit === 'duration';
        const rows = conversations.map((c) => ({
          key: `${c.conv} ${c.at}`,
          cells: [
            c.number,
            c.name,
            time(c.at),
            timed ? Math.floor((c.took_ms ?? 0) / 1000) : (c.messages ?? ''),
            ...(waits ? [c.abandoned ? 1 : 0] : []),
            ...(withInbox ? [inboxOf(c)] : []),
            ...(ratings ? [ratingText(c.score), c.comment ?? ''] : []),
          ],
        }));
        return { rows, total: source.total, next, partial };
      },
    };
  }
  const labels = new Map(store.state.properties?.labels.map((l) => [l.id, l.name]));
  const columns: Column[] = [
    [names['number']!, (r) => r.number],
    [names['customer']!, (r) => r.name],
    [t('email'), (r) => r.email ?? ''],
    [names['kind']!, (r) => (r.kind === 'ticket' ? t('ticket') : names['chat']!)],
    [names['status']!, statusWord],
    [t('queue'), (r) => r.queue.name],
    [names['agent']!, (r) => r.owner?.name ?? ''],
    [names['labels']!, (r) => r.labels?.flatMap((id) => labels.get(id) ?? []).join(', ') ?? ''],
    [names['start']!, (r) => time(r.started_at)],
    [names['end']!, (r) => time(r.ended_at)],
    [names['seconds']!, (r) => (r.ended_at ? Math.floor((r.ended_at - r.started_at) / 1000) : '')],
    [t('rating'), (r) => ratingText(r.score)],
    [names['comment']!, (r) => r.comment ?? ''],
    [names['subject']!, (r) => r.subject ?? ''],
    [names['last']!, (r) => (r.last?.deleted ? '' : (r.last?.text ?? ''))],
    [lists('convChannel'), (r) => (r.channel ? lists(CHANNELS[r.channel]) : '')],
    [lists('convPriority'), (r) => lists(PRIORITIES[r.priority ?? 'normal'])],
    [lists('slaBreached'), (r) => (r.breached ? 1 : 0)],
  ];
  if (withInbox) columns.push([t('convInbox'), inboxOf]);
  // In any other order a conversation that changes meanwhile could move to a page that was read before.
  const { column, descending: _, ...filters } = source.list;
  const page = (after: string | undefined, details: true | undefined) =>
    connection.call('list', {
      ...filters,
      ...live.countLimit(after === undefined ? MOST_ROWS + 1 : 1),
      details,
      sort: 'started',
      limit: 200,
      after,
    });
  const detailed = [...columns, ...detailColumns(store.state.properties?.attributes ?? [])];
  let saved = detailed;
  return {
    get head() {
      return saved.map(([name]) => name);
    },
    groupBy: withInbox && column === 'inbox' ? columns.length - 1 : undefined,
    async load(after) {
      const { rows, total, more, partial } = await page(after, saved === detailed || undefined).catch(
        (error: unknown) => {
          if (after !== undefined || !lacksDetails(error)) throw error;
          saved = columns;
          return page(after, undefined);
        },
      );
      return {
        rows: rows.map((row) => ({ key: row.conv, cells: saved.map(([, cell]) => cell(row)) })),
        total,
        next: more ? rows.at(-1)?.cursor : undefined,
        partial,
      };
    },
  };
}

/** Whether a cluster has refused `details` because it is not upgraded yet. The file then has the other columns. */
function lacksDetails(error: unknown): boolean {
  return error instanceof Refusal && (error.code === 'cluster_version' || error.code === 'unknown_field');
}

/** The durations of the reports, the topic, each attribute of conversations (also archived ones), and later columns. */
function detailColumns(attributes: readonly Attribute[]): Column[] {
  const names = list('exportColumns');
  const seconds = (ms: number | undefined) => (ms === undefined ? '' : Math.floor(ms / 1000));
  const ofAttribute = ({ key, name }: Attribute): Column => [
    name,
    ({ details }) => {
      const values = details?.attributes ?? {};
      const value = Object.hasOwn(values, key) ? (values[key] as string | number | boolean) : '';
      return typeof value === 'boolean' ? Number(value) : value;
    },
  ];
  return [
    [names['wait']!, (r) => seconds(r.details?.waiting_ms)],
    [names['abandonedAfter']!, (r) => seconds(r.details?.abandoned_ms)],
    [names['firstReply']!, (r) => seconds(r.details?.first_response_ms)],
    [names['handling']!, (r) => seconds(r.details?.handling_ms)],
    [names['topic']!, (r) => r.details?.topic ?? ''],
    ...attributes.filter((a) => a.subject === 'conversation').map(ofAttribute),
    [names['mergedInto']!, (r) => r.merged_into_number ?? ''],
    [names['ticketReply']!, (r) => seconds(r.details?.ticket_reply_ms)],
    [names['ticketReplyBusiness']!, (r) => seconds(r.details?.ticket_reply_business_ms)],
  ];
}
