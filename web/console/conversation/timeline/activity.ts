import type { Event, EventOf, Named } from '@parley/client';
import { clock, moment } from '../../format/clock';
import { type Key, t } from '../../i18n';
import { overflowText } from '../overflow';
import { rated as ratedText } from '../rows';
import { ratingRequestText } from './ratingRequest';

export interface ActivityItem {
  kind: 'act';
  key: string;
  at: number;
  icon: string;
  /** The person who caused it; undefined if there is none or it is not known. */
  hand?: Named;
  parts: Part[];
  tone?: 'bad';
  /** The line is never folded, because it explains the messages around it, such as those of a bot. */
  apart?: true;
  /** The id of the rule of which the line says only that it has acted. */
  rule?: string;
  /** The view describes it with the names of labels, attributes and actions, instead of parts. */
  event?: EventOf<'labelled' | 'attributes_set' | 'priority_set' | 'skills_set' | 'action_refused'>;
}

/** A part of an activity line; `b` is a name. */
export type Part = string | { b: string };

/** A sentence whose {places} contain names as separate parts. */
function said(key: Key, names: Record<string, string> = {}): Part[] {
  return t(key)
    .split(/\{(\w+)\}/)
    .flatMap((piece, i): Part[] => (i % 2 === 1 ? [{ b: names[piece]! }] : piece === '' ? [] : [piece]));
}

/** The same about a person who may be the reader, because languages use different sentences for the two. */
function did(who: Named | undefined, self: string, you: Key, name: Key, names: Record<string, string> = {}): Part[] {
  return who?.id === self ? said(you, names) : said(name, { name: who?.name ?? t('somebody'), ...names });
}

/** The outcome of an offer that did not lead to the conversation: for the reader, for another agent. */
const ENDED: Record<string, [Key, Key]> = {
  declined: ['youDeclined', 'nameDeclined'],
  lapsed: ['youLapsed', 'nameLapsed'],
  agent_gone: ['youLost', 'nameLost'],
  removed: ['youRemoved', 'nameRemoved'],
  withdrawn: ['youWereNotFree', 'nameWasNotFree'],
};
const ASKED: [Key, Key] = ['youAsked', 'nameAsked'];
const INVITED: [Key, Key] = ['youInvited', 'nameInvited'];
const OFFERED: [Key, Key] = ['youWereOffered', 'nameWasOffered'];

interface Wait {
  key: string;
  at: number;
  queue: string;
  head: boolean;
  offered?: Named;
  ended: { agent: Named; why: string }[];
}

/**
 * Describes the way through a queue in one line: "Waited 0:38. Jonas let the offer lapse, you accepted." Separate lines for
 * its steps (queued, offered, offer_ended, seeking) would distract from the messages.
 */
export class Routing {
  #self: string;
  #wait: Wait | null = null;
  /** The last owner. */
  owner: Named | undefined;

  constructor(self: string) {
    this.#self = self;
  }

  /** A transfer to a queue also writes unassigned and queued, which have no lines of their own then. */
  moving = false;

  /** The line that an event completes; undefined if it only adds to one or is not of this kind. */
  take(event: Event): ActivityItem | undefined {
    const { ev, seq, at, by, body } = event;
    if (ev === 'transferred') {
      this.moving = true;
      return {
        kind: 'act',
        key: `e${seq}`,
        at,
        icon: 'swap',
        hand: by,
        parts: did(by, this.#self, 'youMoved', 'nameMoved', { queue: body.queue.name }),
      };
    }
    if (ev === 'queued') {
      const queue = body.queue.name;
      const moved = this.#wait && this.#wait.queue !== queue && !this.moving;
      this.moving = false;
      this.#wait ??= { key: `w${seq}`, at, queue, head: body.head === true, ended: [] };
      this.#wait.queue = queue;
      if (body.overflow) {
        const parts = said(overflowText(body.overflow), { from: body.overflow.from.name, queue });
        return { kind: 'act', key: `e${seq}`, at, icon: 'swap', parts };
      }
      if (moved)
        return {
          kind: 'act',
          key: `e${seq}`,
          at,
          icon: 'swap',
          hand: by,
          parts: by ? did(by, this.#self, 'youMoved', 'nameMoved', { queue }) : said('movedTo', { queue }),
        };
    } else if (ev === 'offered' && this.#wait) {
      this.#wait.offered = body.agent;
    } else if (ev === 'offer_ended' && this.#wait) {
      this.#wait.offered = undefined;
      // The accepted offer ends as well, but the line describes that differently.
      if (body.why !== 'superseded') this.#wait.ended.push(body);
    } else if (ev === 'resolved' || ev === 'closed' || (ev === 'status_set' && event.imported)) {
      this.#wait = null;
    } else if (ev === 'bot_assigned') {
      this.owner = undefined;
    } else if (ev === 'assigned') {
      return this.#assigned(event);
    }
    return undefined;
  }

  /** For a customer who still waits, at the end of the timeline. The queue may have been renamed since the wait began. */
  still(presentQueue: string | undefined): ActivityItem | undefined {
    const w = this.#wait;
    if (!w) return undefined;
    const queue = presentQueue || w.queue || t('theQueue');
    const sentences = [said(w.head ? 'waitsAtHead' : 'waitsIn', { queue }), ...this.#misses(w)];
    if (w.offered) sentences.push(did(w.offered, this.#self, 'offeredToYou', 'offeredToName'));
    return { kind: 'act', key: w.key, at: w.at, icon: 'clock', parts: together(sentences) };
  }

  #assigned({ seq, at, by, body }: EventOf<'assigned'>): ActivityItem {
    const { agent } = body;
    const w = this.#wait;
    // Passed directly from one agent to another, without waiting.
    const from = w || this.owner?.id === agent.id ? undefined : this.owner;
    this.owner = agent;
    this.#wait = null;
    const sentences: Part[][] = [];
    if (w && at - w.at >= 1_000) sentences.push([t('waited', { time: clock(at - w.at) })]);
    if (w) sentences.push(...this.#misses(w));
    const giver = by ?? body.by;
    if (body.automatic) sentences.push(did(agent, this.#self, 'autoAcceptedYou', 'autoAcceptedName'));
    else if (body.how === 'by_hand' && giver?.id !== agent.id) sentences.push(this.#gave(giver, agent));
    else sentences.push(this.#came(agent, body.how, from));
    return { kind: 'act', key: `e${seq}`, at, icon: 'arrow', hand: giver ?? agent, parts: together(sentences) };
  }

  #gave(giver: Named | undefined, agent: Named): Part[] {
    if (!giver) return did(agent, this.#self, 'autoAcceptedYou', 'autoAcceptedName');
    if (agent.id === this.#self) return said('nameAssignedYou', { name: giver.name ?? t('somebody') });
    return did(giver, this.#self, 'youAssigned', 'nameAssigned', { agent: agent.name });
  }

  /** How it came to an agent without an assignment by a person; from: the previous owner. */
  #came(agent: Named, how: string, from: Named | undefined): Part[] {
    const one = (you: Key, name: Key) => did(agent, this.#self, you, name);
    if (how === 'returned') return one('backWithYou', 'backWithName');
    if (how === 'reopened') return one('youReopened', 'nameReopened');
    if (how !== 'picked' && how !== 'by_hand' && how !== 'relieved') return one('youAccepted', 'nameAccepted');
    if (!from) return one('youPicked', 'namePicked');
    return from.id === this.#self
      ? said('nameTookFromYou', { name: agent.name })
      : did(agent, this.#self, 'youTookFrom', 'nameTookFrom', { from: from.name });
  }

  /** An outcome that recurs with the same agent is said once. */
  #misses(w: Wait): Part[][] {
    const once = new Map(w.ended.map((end) => [`${end.agent.id} ${end.why}`, end]));
    return [...once.values()].map(({ agent, why }) => did(agent, this.#self, ...(ENDED[why] ?? OFFERED)));
  }
}

/** Several sentences in a row. */
const together = (sentences: Part[][]): Part[] => sentences.flatMap((s, i) => (i === 0 ? s : [' ', ...s]));

export const STATUS = { pending: 'statusPending', on_hold: 'statusOnHold', snoozed: 'statusSnoozed' } as const;

const CLOSED: Record<string, Key> = {
  timer: 'closedByTimer',
  abandoned: 'closedAbandoned',
  max_wait: 'closedMaxWait',
};

const MISSED = {
  first_reply: 'firstReplyMissed',
  next_reply: 'nextReplyMissed',
  resolution: 'resolutionMissed',
} as const;

/** Why a bot has lost a conversation, unless somebody took it. */
const HANDED_OVER: Record<string, Key> = {
  bot: 'botHandedOver',
  customer: 'botPersonAsked',
  timeout: 'botTimedOut',
  failed: 'botFailed',
  disabled: 'botWasDisabled',
  limit: 'botReachedLimit',
};

/** The customer's actions in a timeline. */
export const CUSTOMER: Named = { id: 'customer', name: '' };

/** The line for all other events that are shown; connections of the customer are not. owner: the last owner. */
export function activity(
  event: Event,
  self: string,
  owner: Named | undefined,
  channel?: string,
): ActivityItem | undefined {
  const { ev, seq, at, by, body } = event;
  const act = (icon: string, hand: Named | undefined, parts: Part[]): ActivityItem => ({
    kind: 'act',
    key: `e${seq}`,
    at,
    icon,
    hand,
    parts,
  });
  switch (ev) {
    case 'unassigned':
      if (body.why === 'agent_gone')
        return act('cutoff', undefined, did(owner, self, 'yourConnectionLost', 'connectionLost'));
      if (body.why === 'removed')
        return act(
          'swap',
          undefined,
          together([did(owner, self, 'youRemoved', 'nameRemoved'), said('backInItsQueue')]),
        );
      return act('swap', by, by ? did(by, self, 'youGaveBack', 'nameGaveBack') : said('backInItsQueue'));
    case 'bot_assigned':
      return body.returned
        ? { ...act('bot', by, did(by, self, 'youGaveToBot', 'nameGaveToBot')), apart: true }
        : act('bot', undefined, said('botAnswers', { bot: body.bot.name }));
    case 'handed_over': {
      const why = HANDED_OVER[body.why ?? ''];
      return why
        ? act('bot', undefined, said(why, { bot: body.bot.name }))
        : { ...act('bot', by, did(by, self, 'youTookFromBot', 'nameTookFromBot')), apart: true };
    }
    case 'invited':
      if (body.unattended) return act('clock', body.unattended, late(body.unattended, body.agent, self));
      return act('user', by, did(by, self, ...(body.transfer ? ASKED : INVITED), { agent: body.agent.name }));
    case 'invitation_ended':
      if (body.why === 'withdrawn' && !by) return undefined; // the queue had asked, and the owner has replied
      return act(
        'user',
        body.agent,
        body.why === 'withdrawn'
          ? did(by, self, 'youTookBack', 'nameTookBack')
          : [...did(body.agent, self, ...(ENDED[body.why] ?? OFFERED)), ...(body.reason ? [` “${body.reason}”`] : [])],
      );
    case 'joined':
      return act('user', body.agent, did(body.agent, self, 'youJoined', 'nameJoined'));
    case 'left':
      return act('user', body.agent, did(body.agent, self, 'youLeft', 'nameLeft'));
    case 'resolved': {
      if (body.unmerged) return undefined;
      if (body.by === 'customer') return act('stResolved', CUSTOMER, said('customerEnded'));
      if (body.by === 'timer') return act('stResolved', undefined, said('botUnanswered'));
      const done = by ? did(by, self, 'youResolved', 'nameResolved') : said('resolvedPlain');
      const sawForm = body.survey && channel !== 'email';
      return act('stResolved', by, sawForm ? together([done, said('ratingAsked')]) : done);
    }
    case 'reopened':
      if (body.side_reply) return act('refresh', undefined, said('sideReopened'));
      if (body.snooze_over) return act('stSnoozed', undefined, said('snoozeOver'));
      if (by?.program) return act('refresh', by, said('nameReopened', { name: by.name }));
      return body.by_customer ? act('refresh', CUSTOMER, said('customerWroteAgain')) : undefined;
    case 'status_set': {
      if (body.inactive) return act('clock', undefined, said('customerSilent'));
      if (event.imported && !by)
        return act('clock', undefined, said('importedWithStatus', { status: t(STATUS[body.status]) }));
      const names = { status: t(STATUS[body.status]) };
      const set = by ? did(by, self, 'youSetStatus', 'nameSetStatus', names) : said('statusWasSet', names);
      return act('clock', by, body.until ? together([set, said('comesBack', { time: moment(body.until) })]) : set);
    }
    case 'reply_failed':
      return { ...act('warn', undefined, said(body.deleted ? 'replyDeletedUnsent' : 'replyNeededAgain')), tone: 'bad' };
    case 'deleted':
      return act('x', by, did(by, self, 'youDeletedConv', 'nameDeletedConv'));
    case 'restored':
      return act('refresh', by, did(by, self, 'youRestoredConv', 'nameRestoredConv'));
    case 'muted':
      return body.off
        ? act('chat', by, did(by, self, 'youUnmuted', 'nameUnmuted'))
        : act('moon', by, did(by, self, 'youMuted', 'nameMuted'));
    case 'banned':
      return act(
        'ban',
        by,
        body.lifted ? said('banOver') : [...did(by, self, 'youBanned', 'nameBanned'), ` “${body.reason}”`],
      );
    case 'merged':
    case 'unmerged': {
      const numbers = { number: `#${body.number}`, into: `#${body.into_number}` };
      if (ev === 'unmerged' && !by) return { ...act('merge', by, said('autoUnmerged', numbers)), apart: true };
      const [you, name]: [Key, Key] = ev === 'merged' ? ['youMerged', 'nameMerged'] : ['youUnmerged', 'nameUnmerged'];
      return { ...act('merge', by, did(by, self, you, name, numbers)), apart: true };
    }
    case 'closed':
      if (body.reason === 'banned' || body.reason === 'merged') return undefined;
      // Nobody closes a conversation by hand: the conversation type does so at the resolution, or a ban or deletion.
      return body.reason === 'trigger' && by
        ? act('stClosed', by, said('nameClosed', { name: by.name }))
        : act('stClosed', undefined, said(CLOSED[body.reason] ?? 'closedPlain'));
    case 'rated': {
      const source = by?.program ? [' · ', ...said('ratingSubmittedBy', { name: by.program.name })] : [];
      return rated(body.score, body.comment ?? '', (icon, parts) => act(icon, undefined, [...parts, ...source]));
    }
    case 'rating_request': {
      const text = ratingRequestText(body);
      return text ? act(body.via === 'email' ? 'mail' : 'chat', undefined, [text]) : undefined;
    }
    case 'labelled':
    case 'attributes_set':
    case 'priority_set':
      return { ...act('tag', !by || by.kind === 'customer' ? CUSTOMER : by, []), event };
    case 'skills_set':
      return { ...act('tag', by, []), event };
    case 'rule_acted':
      return { ...act('bot', by ?? body.rule, said('ruleHasActed', { name: body.rule.name })), rule: body.rule.id };
    case 'targets_set': {
      const missed = (body.results ?? [])
        .filter(({ result }) => result === 'missed')
        .map(({ target }) => said(MISSED[target]));
      return missed.length > 0 ? { ...act('oct', undefined, together(missed)), tone: 'bad' } : undefined;
    }
    case 'action_refused':
      return { ...act('warn', undefined, []), tone: 'bad', event };
    case 'policy_skipped':
      return { ...act('warn', undefined, said('policySkipped', { name: body.policy.name })), tone: 'bad' };
    case 'message_redacted':
      return act('lock', by, by ? did(by, self, 'youMasked', 'nameMasked') : said('masked'));
    case 'message_deleted':
      return act(
        'x',
        by,
        by?.kind === 'customer'
          ? said('customerDeletedMessage')
          : did(by, self, 'youDeletedMessage', 'nameDeletedMessage'),
      );
    case 'customer_left':
      return act('user', CUSTOMER, said('customerLeft'));
    case 'contact_set':
      return body.verified ? act('shield', CUSTOMER, said('customerSignedIn')) : undefined;
    case 'mail':
      return mailed(body, (icon, parts) => act(icon, by, parts));
    case 'kind_set':
      return body.kind === 'live' ? act('chat', CUSTOMER, said('becameLive')) : act('note', by, said('becameTicket'));
    case 'linked':
      return by && body.kind === 'ticket'
        ? act('note', by, did(by, self, 'youCreatedTicket', 'nameCreatedTicket', { number: `#${body.number}` }))
        : undefined;
    case 'return_waits':
      return act('clock', undefined, did(owner, self, 'returnWaitsForYou', 'returnWaits'));
  }
  return undefined;
}

/** The queue asks another agent to take over, because the owner has not replied in time (T20). */
function late(owner: Named, asked: Named, self: string): Part[] {
  const names = { from: owner.name, name: asked.name };
  return said(owner.id === self ? 'lateAskedYours' : asked.id === self ? 'lateAskedYou' : 'lateAsked', names);
}

const WHY_FAILED: Record<string, Key> = {
  mail_refused: 'mailRefused',
  mail_returned: 'mailReturned',
  mail_rejected: 'mailRejected',
  mail_given_up: 'mailGivenUp',
  mail_off: 'mailOff',
  mail_no_file: 'mailNoFile',
  mail_no_url: 'mailNoUrl',
  mail_withheld: 'mailWithheld',
};

function mailed(
  { kind, state, to = '', why, detail }: EventOf<'mail'>['body'],
  act: (icon: string, parts: Part[]) => ActivityItem,
): ActivityItem | undefined {
  if (state === 'failed') {
    const parts = said('mailFailed', { to, why: t(WHY_FAILED[why ?? ''] ?? 'mailRejected') });
    return { ...act('mail', detail ? [...parts, ` (${detail})`] : parts), tone: 'bad' };
  }
  if (state === 'delayed')
    return detail ? { ...act('mail', [...said('mailDelayed', { to }), ` (${detail})`]), tone: 'bad' } : undefined;
  if (state === 'sent' && kind === 'rating') return act('mail', said('ratingMailed', { to }));
  if (state === 'sent' && kind === 'code') return act('mail', said('codeMailed', { to }));
  if (kind === 'side') return undefined; // its message shows that it was sent
  if (state === 'requested' && kind === 'transcript') return act('mail', said('transcriptAsked', { to }));
  return state === 'sent'
    ? act('mail', said(kind === 'transcript' ? 'transcriptSent' : 'unreadMailed', { to }))
    : undefined;
}

function rated(score: string, comment: string, act: (icon: string, parts: Part[]) => ActivityItem): ActivityItem {
  const icon = { bad: 'sad', fine: 'meh', good: 'smile' }[score] ?? 'smile';
  const line = act(icon, [{ b: ratedText(score) }, comment === '' ? '' : `: “${comment}”`]);
  return score === 'bad' ? { ...line, tone: 'bad' } : line;
}
