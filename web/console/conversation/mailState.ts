import type { AnswerOf, BodyOf, Named } from '@parley/client';
import { t } from '../i18n';
import type { ListRow } from '../lists/listTypes';
import { errorText } from '../session/errorText';
import type { Live } from '../session/live';

/** A message of a mailbox that is in no conversation. Only administrators get the reason. */
export interface Untaken {
  uid: number;
  at: number;
  why?: string;
}

/** The state of a mailbox, as returned by the command `mailboxes`. */
export interface Mailbox {
  inbox: Named;
  queue: string;
  failing_since?: number;
  why?: string;
  not_sending_since?: number;
  not_sending_why?: string;
  /** Nobody has said who checks its senders. Only administrators get it. */
  unchecked?: boolean;
  held?: Untaken[];
  left_out?: Untaken[];
}

/** The conversations of an inbox or of some queues; all if it is empty. */
export interface Scope {
  inbox?: string;
  queues?: ReadonlySet<string>;
}

type UnsentRow = ListRow & { inbox: string };

/** Whether an unsent conversation has e-mails to send, and not only failed replies in a messaging channel. */
export const hasUnsentMail = (row: Pick<ListRow, 'undelivered' | 'mail_next' | 'mail_failed_at'>): boolean =>
  !row.undelivered || (row.mail_next ?? row.mail_failed_at) !== undefined;

/**
 * What is wrong with e-mail: conversations with e-mails that are late or have failed, the oldest first, and the
 * mailboxes. Conversations with failed replies in a messaging channel are among them.
 */
export interface MailState {
  unsent: readonly UnsentRow[];
  /** There are more than those of `unsent`. */
  more: boolean;
  mailboxes: readonly Mailbox[];
  /** A part of the cluster did not answer. */
  partial: boolean;
}

const PAGE = 200;
/** How long "Send now" waits for the result of an attempt. */
const RESULT_MS = 10_000;
/** An attempt that is due within this time counts as being in progress, because clocks differ. */
const DUE_MS = 2_000;

/** Returns the request for the conversations with unsent replies. */
export const unsentQuery = (inbox?: string): BodyOf<'list'> => ({
  unsent: true,
  inbox,
  column: 'started',
  limit: PAGE,
});

/** Combines two answers. If a part of the cluster does not answer, the entries of `before` that are missing stay. */
export function mailState(
  list: Pick<AnswerOf<'list'>, 'rows' | 'more' | 'partial'>,
  boxes: AnswerOf<'mailboxes'>,
  scope: Scope,
  before?: MailState | null,
): MailState {
  const rows = list.partial ? united(before?.unsent, list.rows, (r) => r.conv) : list.rows;
  const mailboxes = boxes.partial ? united(before?.mailboxes, boxes.mailboxes, (m) => m.inbox.id) : boxes.mailboxes;
  const within = (inbox: string, queue: string) =>
    (!scope.inbox || inbox === scope.inbox) && (!scope.queues || scope.queues.has(queue));
  return {
    unsent: rows.filter((r) => within(r.inbox, r.queue.id)),
    more: list.more,
    mailboxes: mailboxes.filter((m) => within(m.inbox.id, m.queue)),
    partial: list.partial === true || boxes.partial === true,
  };
}

function united<T>(old: readonly T[] | undefined, fresh: readonly T[], key: (of: T) => string): T[] {
  return [...new Map([...(old ?? []), ...fresh].map((of) => [key(of), of])).values()];
}

type Outcome = 'sendNowDone' | 'sendNowFailed' | 'sendNowUnknown';

/** Waits for the attempt that "Send now" has begun. During an attempt, `mail_next` is not in the future. */
function attempt({ subscriptions, connection }: Live, conv: string): Promise<Outcome> {
  return new Promise((resolve) => {
    const end = (outcome: Outcome) => (clearTimeout(timer), close(), resolve(outcome));
    const timer = setTimeout(() => end('sendNowUnknown'), RESULT_MS);
    // With `fields`, it does not share the subscription of a row on the page, whose value is older than the attempt.
    const { close } = subscriptions.subscribe(
      'view',
      { conv },
      ({ value }) => {
        if (!value) return end('sendNowUnknown');
        const { mail_next: next, mail_failed_at: failed } = value.row;
        if (failed !== undefined || (next !== undefined && next > connection.now() + DUE_MS)) end('sendNowFailed');
        else if (next === undefined) end('sendNowDone');
      },
      { fields: ['row'], pollMs: 500, whileHidden: true },
    );
  });
}

/** Waits for the attempts until one does not succeed. */
async function result(live: Live, convs: readonly string[]): Promise<Outcome> {
  for (const conv of convs) {
    const outcome = await attempt(live, conv);
    if (outcome !== 'sendNowDone') return outcome;
  }
  return 'sendNowDone';
}

/**
 * Has the e-mails of one conversation, or of all in a scope, sent now. A refusal does not stop the others; a toast has
 * the first one, or the result.
 */
export async function sendNow(live: Live, what: { conv: string } | Scope): Promise<void> {
  const refusals: unknown[] = [];
  const refused = (error: unknown) => void refusals.push(error);
  const begun: string[] = [];
  let partial = false;
  const send = (conv: string) => live.connection.call('send_mail', { conv }).then(() => void begun.push(conv), refused);
  const all = async ({ inbox, queues }: Scope) => {
    let after: string | undefined;
    do {
      const page = await live.connection.request('list', { ...unsentQuery(inbox), after });
      for (const { conv, queue } of page.rows.filter(hasUnsentMail))
        if (!queues || queues.has(queue.id)) await send(conv);
      after = page.more ? page.rows.at(-1)?.cursor : undefined;
      partial ||= page.partial === true;
    } while (after);
  };
  await ('conv' in what ? send(what.conv) : all(what).catch(refused));
  if (refusals.length > 0) return live.toast(errorText(refusals[0]), { bad: true });
  const said = await result(live, begun);
  if (said === 'sendNowDone' && !partial) live.toast(t(said));
  else live.toast(t(said === 'sendNowDone' ? 'mailPartial' : said), { bad: true });
}
