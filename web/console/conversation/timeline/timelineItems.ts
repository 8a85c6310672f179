import { type Event, type EventOf, type Item as Waiting, Refusal, type Row, type Who } from '@parley/client';
import { deliveries, PENDING } from '../../channels/delivery';
import { authorName } from '../../format/author';
import { type Day, dayOf } from '../../format/clock';
import { t } from '../../i18n';
import { refusal } from '../../session/errorText';
import { withNames } from '../mentions';
import { activity, type ActivityItem, Routing } from './activity';
import { mailedReplies, missesEmail } from './mailedReplies';
import type { Line, SendState } from './line';
import { joinToolCalls, type ToolCallItem } from './toolCalls';

export type { Line, SendState };

/** Whether the assistant can translate a message for the agent. A model gets no notes. */
export const translatable = (line: Line) =>
  line.side !== 'note' && !line.own && !line.deleted && line.text !== '' && !line.originalText;

export type TimelineItem =
  | Line
  | ActivityItem
  | ToolCallItem
  | { kind: 'fold'; key: string; acts: ActivityItem[] }
  | { kind: 'day'; key: string; at: number }
  | { kind: 'merged'; key: string; conv: string; number: number }
  | { kind: 'new'; key: string; n: number }
  | {
      kind: 'started';
      key: string;
      at: number;
      number: number;
      page?: string;
      name?: string;
      email?: string;
      greeting?: string;
      previous?: string;
      proactive?: string;
      topic?: string;
      consent?: string;
      imported?: boolean;
    };

export interface Look {
  self: string;
  /** Supervisors still see the text of deleted messages. */
  leads?: boolean;
  row: Row | undefined;
  /** Customer messages after this seq are unread; Infinity = no divider. */
  divider: number;
  outbox: readonly Waiting[];
  notes: readonly Waiting[];
  name: string;
}

/** Events whose lines do not name the rule that has caused them. */
const UNNAMED = new Set(['message', 'action_refused', 'mail', 'targets_set']);

const UNDELIVERED = { undelivered: true, state: 'undeliverable' } as const;

const GROUP_MS = 120_000;
/** A message that took longer to arrive shows when it was written. */
const LATE_MS = 60_000;

/** The items of a timeline for events in the order of seq and messages that are being sent. */
export function timeline(all: readonly Event[], look: Look): TimelineItem[] {
  const events = all.filter((event) => !hasLeftWithSource(event, look.row));
  const items: TimelineItem[] = [];
  const routing = new Routing(look.self);
  const keys = new Set<string>();
  let day: Day | undefined;
  let fresh = 0;
  for (const event of events) if (isCustomers(event) && event.seq > look.divider) fresh++;
  const masked = new Set<number>();
  for (const event of events) if (event.ev === 'message_redacted') masked.add(event.body.seq);
  let divided = fresh === 0;
  for (const [i, event] of events.entries()) {
    if (event.ev === 'original_kept' && !event.body.messages.some((seq) => masked.has(seq)))
      markOriginal(items, event.body.messages);
    if (event.ev === 'mail' && event.body.seq) addMailReport(items, event.body);
    const made = itemOrNotice(event, events[i + 1], look, routing, keys);
    if (made.length === 0) continue;
    if (!day || event.at < day.from || event.at >= day.to) {
      day = dayOf(event.at);
      items.push({ kind: 'day', key: `day-${new Date(event.at).toDateString()}`, at: event.at });
    }
    if (!divided && event.seq > look.divider && isCustomers(event)) {
      divided = true;
      items.push({ kind: 'new', key: `new-${look.divider}`, n: fresh });
    }
    // The first line about an action of a rule names the rule, and so replaces the line that says only that it has acted.
    const last = items.at(-1);
    if (last?.kind === 'act' && last.rule && last.rule === event.by?.rule?.id && !UNNAMED.has(event.ev)) items.pop();
    items.push(...made);
    if (event.ev === 'merged' && showsSource(event, events, look.row))
      items.push({ kind: 'merged', key: `m${event.seq}`, conv: event.body.conv, number: event.body.number });
  }
  const still = routing.still(look.row?.queue?.name);
  if (still) items.push(still);
  items.push(...waiting(look, keys));
  group(items);
  states(items, look.row, events);
  return fold(joinToolCalls(items));
}

/** Whether an event shows the message of a conversation whose merge is undone. It may be another customer's. */
function hasLeftWithSource(event: Event, row: Pick<Row, 'merged'> | undefined): boolean {
  const source = event.ev === 'message' ? event.body.merged_through : undefined;
  return source !== undefined && !row?.merged?.some(({ conv }) => conv === source);
}

/** Whether a merge brought another conversation into this one, and was not undone. */
function showsSource({ seq, body }: EventOf<'merged'>, events: readonly Event[], row: Row | undefined): boolean {
  const undone = events.some((e) => e.seq > seq && e.ev === 'unmerged' && e.body.conv === body.conv);
  return body.into === row?.conv && !undone;
}

/** Offers the original at the first message of its e-mail. It is removed when any of these messages is deleted. */
function markOriginal(items: TimelineItem[], seqs: readonly number[]): void {
  let first: Line | undefined;
  for (let i = items.length - 1; i >= 0; i--) {
    const item = items[i]!;
    if (item.kind !== 'line') continue;
    if (item.seq < seqs[0]!) break;
    if (!seqs.includes(item.seq)) continue;
    if (item.deleted) return;
    first = item;
  }
  if (first) first.original = true;
}

function addMailReport(items: TimelineItem[], report: EventOf<'mail'>['body']): void {
  const line = items.findLast((item): item is Line => item.kind === 'line' && item.seq === report.seq);
  line?.mailReports?.push(report);
}

function isCustomers(event: Event): boolean {
  return event.ev === 'message' && event.body.from.kind === 'customer';
}

/** An event that cannot be described becomes a notice, so that the rest of the conversation stays readable. */
function itemOrNotice(...given: Parameters<typeof itemOf>): TimelineItem[] {
  try {
    return itemOf(...given);
  } catch (error) {
    console.error(error);
    const [{ seq, at }] = given;
    return [{ kind: 'act', key: `e${seq}`, at, icon: 'oct', tone: 'bad', parts: [t('rowFailed')] }];
  }
}

function itemOf(
  event: Event,
  next: Event | undefined,
  look: Look,
  routing: Routing,
  keys: Set<string>,
): TimelineItem[] {
  const { ev, seq, at, body, imported } = event;
  if (ev === 'message') {
    const { from, files, choices, note, to, deleted, via, quoted, doubt, people } = body;
    const hidden = deleted && !look.leads;
    const text = hidden ? '' : withNames(body.text, body.mentions);
    if (body.key) keys.add(body.key);
    // What a customer writes to a merged conversation may be stored as a note, but needs an answer.
    const mergedFrom = sourceNumber(body, look.row);
    if (mergedFrom && isWithheld(body)) {
      const parts = [t(from.kind === 'customer' ? 'writtenInHidden' : 'answeredInHidden', { number: mergedFrom })];
      if (look.row?.merged && !body.notice) parts.push(` ${t('hiddenGoesBack')}`);
      return [{ kind: 'act', key: `e${seq}`, at, icon: 'lock', apart: true, parts }];
    }
    const passedOn = mergedFrom !== undefined && from.kind === 'customer' && !people?.in_copy;
    const side = note && !passedOn ? 'note' : from.kind === 'customer' ? 'in' : 'out';
    const own = from.kind === 'agent' && from.id === look.self;
    // It keeps the key that it had while it was being sent, so that its element is reused.
    const key = own && body.key ? body.key : `e${seq}`;
    const name = body.sent_by ? t('bulkReplyNamed', { name: body.sent_by.name }) : authorName(from);
    return [
      {
        kind: 'line',
        key,
        seq,
        at,
        side,
        who: from.kind === 'system' || from.kind === 'bot' ? { ...from, name } : from,
        own,
        text,
        files: files ?? [],
        article: deleted ? undefined : body.article,
        choices: hidden ? undefined : choices,
        deleted,
        to,
        via: via === 'email' ? via : undefined,
        originalText: hidden ? undefined : body.original_text,
        quoted: hidden ? undefined : quoted,
        doubt,
        ...(body.tool && { tool: body.tool }),
        ...(body.side && { thread: body.side, mailReports: body.side.incoming || imported ? undefined : [] }),
        people: hidden && !people?.in_copy ? undefined : people,
        ...(!hidden && body.additions && { additions: body.additions }),
        ...(mergedFrom !== undefined && { mergedFrom, mergedFromConv: body.merged_from_conv }),
        ...(body.failed && UNDELIVERED),
        ...(look.row?.messaging && !note && { inChannel: true }),
        ...(body.sent_at !== undefined && at - body.sent_at > LATE_MS && { writtenAt: body.sent_at }),
        cont: false,
        tail: true,
      },
    ];
  }
  if (ev === 'started') {
    const { number, page, name, email, greeting, previous, proactive, topic, consent } = body;
    return [
      {
        kind: 'started',
        key: `e${seq}`,
        at,
        number,
        page,
        name,
        email,
        greeting,
        previous,
        proactive,
        topic,
        consent,
        imported,
      },
    ];
  }
  // An import does not know who set these, or when.
  if (imported && (ev === 'labelled' || ev === 'attributes_set')) return [];
  if (ev === 'unassigned' && (routing.moving || next?.ev === 'bot_assigned')) return [];
  // A ticket that is created for an agent begins on hold, which its creator has not chosen.
  if (ev === 'status_set' && !imported && at === look.row?.started_at && next?.ev === 'assigned') return [];
  const named =
    event.by?.kind === 'system' || event.by?.kind === 'bot'
      ? { ...event, by: { ...event.by, name: authorName(event.by) } }
      : event;
  const act = routing.take(named) ?? activity(named, look.self, routing.owner, look.row?.channel);
  return act ? [act] : [];
}

/** Messages without an answer are at the end, in the order of writing. */
function waiting(look: Look, keys: Set<string>): Line[] {
  const lines: Line[] = [];
  const who: Who = { kind: 'agent', id: look.self, name: look.name };
  for (const [list, side] of [
    [look.outbox, 'out'],
    [look.notes, 'note'],
  ] as const) {
    for (const { key, at, text, files, to, cc, bcc, original, actions, state, error } of list) {
      if (keys.has(key)) continue;
      lines.push({
        kind: 'line',
        key,
        seq: 0,
        at,
        side,
        who,
        own: true,
        text,
        files: files ?? [],
        to,
        cont: false,
        tail: true,
        state: state === 'failed' ? 'failed' : 'sending',
        error: error && refusal(new Refusal(error)).said,
        ...(original && { originalText: original }),
        ...((cc || bcc) && { people: { cc, bcc } }),
        ...(actions && { hasActions: true }),
      });
    }
  }
  return lines.sort((a, b) => a.at - b.at);
}

function group(items: TimelineItem[]): void {
  let before: Line | null = null;
  for (const item of items) {
    if (item.kind !== 'line' || item.side === 'note') {
      before = null;
      continue;
    }
    if (
      before &&
      before.side === item.side &&
      before.who.id === item.who.id &&
      (item.who.kind !== 'system' || before.who.name === item.who.name) &&
      before.people?.from === item.people?.from &&
      before.mergedFrom === item.mergedFrom &&
      item.at - before.at < GROUP_MS &&
      before.writtenAt === undefined &&
      before.state !== 'failed'
    ) {
      item.cont = true;
      before.tail = false;
    }
    before = item;
  }
}

/** Adds the state to each own message; the view has the texts. */
function states(items: TimelineItem[], row: Row | undefined, events: readonly Event[]): void {
  const inChannel = row?.messaging && deliveries(events);
  // parley has not sent the imported replies, so nothing is reported about them.
  const imported = events.findLast((e) => e.imported)?.seq ?? 0;
  const mailed = mailedReplies(events);
  const missed = missesEmail(events);
  const reached = row?.unreachable
    ? (events.findLast((e) => e.imported || (e.ev === 'mail' && !e.body.side))?.seq ?? 0)
    : Infinity;
  for (const item of items) {
    if (item.kind !== 'line' || item.side !== 'out' || item.state) continue;
    const seen = item.seq <= (row?.seen ?? 0);
    if (inChannel && item.seq > imported) item.delivery = inChannel.get(item.seq) ?? PENDING;
    else if (mailed.get(item.seq) === 'failed' && (missed || !seen)) Object.assign(item, UNDELIVERED);
    else if (seen) item.state = 'seen';
    else if (item.seq <= (row?.delivered ?? 0)) item.state = 'delivered';
    else if (mailed.get(item.seq) === 'mailed') item.state = 'mailed';
    else if (item.seq > reached) item.state = 'undeliverable';
    else item.state = item.seq <= imported || row?.customer_online ? 'stored' : 'waiting';
  }
}

/** Three or more activity lines in a row are folded into one, except at the end, where they show the current state. */
function fold(items: TimelineItem[]): TimelineItem[] {
  const out: TimelineItem[] = [];
  let run: ActivityItem[] = [];
  const flush = () => {
    if (run.length >= 3) out.push({ kind: 'fold', key: `f${run[0]!.key}`, acts: run });
    else out.push(...run);
    run = [];
  };
  for (const item of items) {
    if (item.kind === 'act' && item.icon !== 'rated' && !item.tone && !item.apart) run.push(item);
    else {
      flush();
      out.push(item);
    }
  }
  return [...out, ...run];
}

/** An import gives conversations new numbers, so its messages name their source only by its id. */
function sourceNumber(body: EventOf<'message'>['body'], row: Row | undefined): number | undefined {
  if (!body.merged_from_conv) return undefined;
  return body.merged_from ?? row?.merged?.find(({ conv }) => conv === body.merged_from_conv)?.number ?? 0;
}

/** Whether a message stands for one in a merged conversation that the reader does not get. */
export function isWithheld(body: EventOf<'message'>['body']): boolean {
  const { merged_from_conv, deleted, text, quoted, files } = body;
  return merged_from_conv !== undefined && !deleted && !text && !quoted && !files?.length;
}
