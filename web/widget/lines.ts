import type { ArticleCard, Choice, Conv, Event, FileRef, Item, Named, Sent, Who } from '@parley/client';
import type { Streamed } from '../client/streamed';
import { conversationText } from './conversationTexts';
import { daysBetween, format } from './format';
import { t, errorText } from './i18n';
import { mergedText } from './mergedTexts';

/** Messages of one sender within this time are grouped. */
const GROUP_MS = 120_000;

export type Progress = 'sending' | 'offline' | 'failed' | 'kept' | 'sent' | 'delivered' | 'seen';

export interface Line {
  kind: 'line';
  /**
   * The sender's key. It does not change when the server has stored the message, so the bubble stays the same element.
   */
  key: string;
  mine: boolean;
  from: Who | null;
  text: string;
  files: FileRef[];
  article?: ArticleCard;
  /** The buttons of the message, and its seq, by which a press names it. */
  offer?: { seq: number; choices: Choice[] };
  /** It is still being written. */
  streamed?: boolean;
  at: number;
  /** Whether the message is the first or the last of its group. */
  first: boolean;
  last: boolean;
  /** Delivery state of an own message. Only the newest one and failed ones show it. */
  progress?: Progress;
  newest?: boolean;
  /** Why the message failed, in words for the customer. */
  fault?: string;
}

export interface Note {
  kind: 'note';
  key: string;
  text: string;
  at: number;
}

/** The question for the e-mail address. */
export interface Question {
  kind: 'ask';
  key: string;
}

interface Given {
  events: readonly Event[];
  echoes: Sent[];
  items: readonly Item[];
  conv: Conv | null;
  online: boolean;
  /** Public name of the inbox or the centre, used where no person is named. */
  centre?: string;
  /** The greeting of a chat without a form, which is a message because it was shown as one before the chat began. */
  greeting?: string;
  /** The message that is still being written. */
  stream?: Streamed | null;
  /** Current time of the server. */
  now: number;
}

/**
 * Returns what the log shows, in order: stored events, messages that were accepted but whose events have not arrived,
 * and messages being sent.
 */
export function lines({
  events,
  echoes,
  items,
  conv,
  online,
  centre,
  greeting,
  stream,
  now,
}: Given): (Line | Note | Question)[] {
  const out: (Line | Note | Question)[] = [];
  let asks = false;
  let today = '';
  let agent: Named | undefined;
  let over = false;
  let merged = false;
  let here = ''; // id of the agent whom the customer was last told about
  const date = (at: number) => {
    const word = day(at, now);
    if (word !== today) out.push({ kind: 'note', key: `day ${word}`, text: word, at: 0 });
    today = word;
  };
  const greet = (text: string, at: number) => {
    date(at);
    out.push(
      line({
        key: 'greeting',
        mine: false,
        from: { kind: 'agent', id: '', name: centre ?? t('we') },
        text,
        files: [],
        at,
      }),
    );
  };
  const first = echoes[0]?.item ?? items[0];
  if (greeting && events.length === 0 && first?.start && !('subject' in first.start)) greet(greeting, first.at);
  for (const event of events) {
    if (event.ev === 'message') {
      date(event.at);
      const { from, text, files, key, choices, article, deleted } = event.body;
      const mine = from.kind === 'customer';
      out.push(
        line({
          key: key ?? `seq ${event.seq}`,
          mine,
          from,
          text: deleted ? conversationText('messageDeleted') : text,
          files: files ?? [],
          article: deleted ? undefined : article,
          offer: choices && !deleted ? { seq: event.seq, choices } : undefined,
          at: event.at,
          progress: mine ? reached(event.seq, conv) : undefined,
        }),
      );
      if (asks) out.push({ kind: 'ask', key: 'ask' });
      asks = false;
      continue;
    }
    if (event.ev === 'started') asks = event.body.ask_email === true;
    if (event.ev === 'started' && event.body.proactive) {
      const { proactive, proactive_agent: by } = event.body;
      date(event.at);
      out.push(
        line({
          key: 'proactive',
          mine: false,
          from: { kind: 'agent', id: by?.id ?? '', name: by?.name ?? centre ?? t('we') },
          text: proactive,
          files: [],
          at: event.at,
        }),
      );
    }
    if (event.ev === 'started' && event.body.greeting && greeting) {
      greet(event.body.greeting, event.at);
      continue;
    }
    if ((event.ev === 'reopened' || event.ev === 'resolved') && merged) {
      date(event.at);
      out.push({ kind: 'note', key: `note ${event.seq}`, text: mergedText('undone'), at: event.at });
      merged = false;
    }
    if (event.ev === 'closed') merged = event.body.reason === 'merged';
    if (event.ev === 'resolved' || event.ev === 'reopened') over = event.ev === 'resolved';
    if (event.ev === 'resolved' || event.ev === 'unassigned' || merged) here = '';
    const former = agent;
    const passedOn = here !== '';
    if (event.ev === 'assigned') {
      if (over) continue; // only decides who gets the conversation if the customer writes again
      if (event.body.agent.id === here) continue; // the agent had parked the conversation, which is not shown to customers
      here = event.body.agent.id;
      agent = event.body.agent;
    }
    if (event.ev === 'bot_assigned') {
      here = '';
      agent = { ...event.body.bot, name: t('botName', { ...event.body.bot }) };
    }
    if (event.ev === 'unassigned' || event.ev === 'handed_over') agent = undefined; // an agent who resolves a waiting conversation is not named
    if (event.ev === 'unassigned' && events[events.indexOf(event) + 1]?.ev === 'bot_assigned') continue; // the customer does not wait
    for (const text of said(event, agent, former, passedOn)) {
      date(event.at);
      // A greeting is shown without a time; other notes include it.
      out.push({ kind: 'note', key: `note ${event.seq}`, text, at: event.ev === 'started' ? 0 : event.at });
    }
  }
  for (const { item, seq, at } of echoes) {
    date(at);
    out.push(
      line({
        key: item.key,
        mine: true,
        from: null,
        text: item.text,
        files: item.files ?? [],
        at,
        progress: reached(seq, conv),
      }),
    );
  }
  for (const item of items) {
    date(item.at);
    const progress = item.state === 'failed' ? 'failed' : online ? 'sending' : 'offline';
    out.push(
      line({
        key: item.key,
        mine: true,
        from: null,
        text: item.text,
        files: item.files ?? [],
        at: item.at,
        progress,
        fault: item.error && errorText(item.error.code, item.error.message),
      }),
    );
  }
  if (stream) out.push(line({ key: 'stream', mine: false, ...stream, files: [], streamed: true, at: now }));
  return grouped(out);
}

/**
 * Returns since when an agent who has received the customer's messages has not answered them: since the first of them,
 * or since the agent has the conversation. It is undefined if there are none, or if one has not reached the agent.
 */
export function unanswered(shown: readonly (Line | Note | Question)[]): number | undefined {
  let [since, from] = [Infinity, 0];
  for (let i = shown.length - 1; i >= 0; i--) {
    const item = shown[i]!;
    if (item.kind === 'ask') continue;
    if (item.kind === 'note') from ||= item.at;
    else if (!item.mine) break;
    else if (item.progress === 'delivered' || item.progress === 'seen') since = item.at;
    else return undefined;
  }
  return since === Infinity ? undefined : Math.max(since, from);
}

function line(part: Omit<Line, 'kind' | 'first' | 'last'>): Line {
  return { kind: 'line', first: true, last: true, ...part };
}

function reached(seq: number, conv: Conv | null): Progress {
  if ((conv?.seen ?? 0) >= seq) return 'seen';
  if ((conv?.delivered ?? 0) >= seq) return 'delivered';
  return conv?.status === 'new' || !conv ? 'kept' : 'sent';
}

function grouped(out: (Line | Note | Question)[]): (Line | Note | Question)[] {
  let before: Line | null = null;
  let newest: Line | null = null;
  for (const item of out) {
    if (item.kind !== 'line') {
      before = null;
      continue;
    }
    const together =
      before && before.mine === item.mine && before.from?.id === item.from?.id && item.at - before.at < GROUP_MS;
    if (before && (together || (item.mine && before.mine && item.at - before.at < GROUP_MS))) {
      before.last = false;
      item.first = false;
    }
    before = item;
    if (item.mine) newest = item;
  }
  if (newest) newest.newest = true;
  return out;
}

/**
 * Returns the texts that tell a customer about an event; empty if the event does not affect them. passedOn: an agent
 * had the conversation until this event.
 */
function said({ ev, body }: Event, agent: Named | undefined, former: Named | undefined, passedOn: boolean): string[] {
  const name = agent?.name ?? t('we');
  switch (ev) {
    case 'started':
      return body.greeting ? [body.greeting] : [];
    case 'assigned': {
      // A supervisor who reopens the conversation of a colleague is new to the customer.
      const back = body.how === 'returned' || (body.how === 'reopened' && body.agent.id === former?.id);
      return [t(back ? 'backWithYou' : passedOn ? 'transferredTo' : 'talkingTo', { name })];
    }
    case 'bot_assigned':
      return [t('talkingTo', { name })];
    case 'handed_over':
      return [t('handedOver')];
    case 'joined':
    case 'left':
      return [t(ev, { name: body.agent.name })];
    case 'unassigned':
      return [t(body.transferred ? 'transferred' : 'somebodyElse')];
    case 'kind_set':
      return [t(body.kind === 'live' ? 'becameChat' : 'becameMessage')];
    case 'resolved':
      if (body.unmerged) return [];
      if (body.by === 'timer') return [t('hasEnded')];
      if (body.by === 'customer') return [t('youEnded')];
      if (body.program) return [t('markedSolved', body.program)];
      // A colleague or an administrator can resolve it too, and the customer has not met them.
      if (agent && (body.by === 'bot' || body.agent_id === agent.id)) return [t('markedSolved', { name })];
      return [conversationText('solved')];
    case 'closed':
      if (body.reason === 'merged') return [mergedText(body.by_email ? 'byEmail' : 'elsewhere')];
      return [t(CLOSED[body.reason] ?? 'closed')];
    case 'rated':
      return [t('youRated', { score: t(body.score) })];
    default:
      return [];
  }
}

const CLOSED: Record<string, 'youEnded' | 'maxWait' | 'abandoned'> = {
  customer: 'youEnded',
  max_wait: 'maxWait',
  abandoned: 'abandoned',
};

/** Returns "Today", "Yesterday" or the date, for dividers. */
function day(at: number, now: number): string {
  const days = daysBetween(at, now);
  return days <= 0 ? t('today') : days === 1 ? t('yesterday') : format({ day: 'numeric', month: 'short' }).format(at);
}
