import type { Named } from '@parley/client';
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
/** How often and at which interval "Send now" looks for its result. */
const LOOKS = 20;
const LOOK_MS = 500;
/** An attempt that is due within this time counts as being in progress, because clocks differ. */
const DUE_MS = 2_000;

async function unsent(live: Live, { inbox, queues }: Scope, after?: string) {
  const {
    rows,
    more,
    partial = false,
  } = await live.connection.request('list', {
    unsent: true,
    inbox,
    column: 'started',
    limit: PAGE,
    after,
  });
  return {
    rows: rows.filter((r) => !queues || queues.has(r.queue.id)),
    next: more ? rows.at(-1)?.cursor : undefined,
    partial,
  };
}

/** Loads the state. If a part of the cluster does not answer, the entries of `before` that are missing stay. */
export async function mailState(live: Live, scope: Scope, before?: MailState | null): Promise<MailState> {
  const [list, boxes] = await Promise.all([unsent(live, scope), live.connection.request('mailboxes', {})]);
  const rows = list.partial ? united(before?.unsent, list.rows, (r) => r.conv) : list.rows;
  const mailboxes = boxes.partial ? united(before?.mailboxes, boxes.mailboxes, (m) => m.inbox.id) : boxes.mailboxes;
  const within = (inbox: string, queue: string) =>
    (!scope.inbox || inbox === scope.inbox) && (!scope.queues || scope.queues.has(queue));
  return {
    unsent: rows.filter((r) => within(r.inbox, r.queue.id)),
    more: list.next !== undefined,
    mailboxes: mailboxes.filter((m) => within(m.inbox.id, m.queue)),
    partial: list.partial || boxes.partial === true,
  };
}

function united<T>(old: readonly T[] | undefined, fresh: readonly T[], key: (of: T) => string): T[] {
  return [...new Map([...(old ?? []), ...fresh].map((of) => [key(of), of])).values()];
}

/**
 * Waits for the attempts that "Send now" has begun, until one has failed. During an attempt, `mail_next` is not in the
 * future.
 */
async function result(live: Live, convs: readonly string[]) {
  let looks = 0;
  for (const conv of convs) {
    for (;;) {
      const { mail_next: next, mail_failed_at: failed } = (await live.connection.request('view', { conv })).row;
      if (failed !== undefined || (next !== undefined && next > live.connection.now() + DUE_MS)) return 'sendNowFailed';
      if (next === undefined) break;
      if (++looks > LOOKS) return 'sendNowUnknown';
      await new Promise((done) => setTimeout(done, LOOK_MS));
    }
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
  const all = async (scope: Scope) => {
    let after: string | undefined;
    do {
      const page = await unsent(live, scope, after);
      for (const { conv } of page.rows.filter(hasUnsentMail)) await send(conv);
      after = page.next;
      partial ||= page.partial;
    } while (after);
  };
  await ('conv' in what ? send(what.conv) : all(what).catch(refused));
  if (refusals.length > 0) return live.toast(errorText(refusals[0]), { bad: true });
  const said = await result(live, begun).catch(() => 'sendNowUnknown' as const);
  if (said === 'sendNowDone' && !partial) live.toast(t(said));
  else live.toast(t(said === 'sendNowDone' ? 'mailPartial' : said), { bad: true });
}
