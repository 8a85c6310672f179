import type { Named } from '@parley/client';
import { t } from '../speech';
import type { ListRow } from './listing';
import type { Live } from './live';
import { words } from './words';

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
  held?: Untaken[];
  left_out?: Untaken[];
}

/** The conversations of an inbox or of some queues; all if it is empty. */
export interface Scope {
  inbox?: string;
  queues?: ReadonlySet<string>;
}

/** What is wrong with e-mail: conversations with e-mails that are late or have failed, the oldest first, and the mailboxes. */
export interface MailState {
  unsent: readonly ListRow[];
  /** There are more than those of `unsent`. */
  more: boolean;
  mailboxes: readonly Mailbox[];
}

const PAGE = 200;

async function unsent(live: Live, { inbox, queues }: Scope, after?: string) {
  const { rows, more } = await live.connection.request<{ rows: ListRow[]; more: boolean }>('list', { unsent: true, inbox, column: 'started', limit: PAGE, after });
  return { rows: rows.filter((r) => !queues || queues.has(r.queue.id)), next: more ? rows.at(-1)?.cursor : undefined };
}

export async function mailState(live: Live, scope: Scope): Promise<MailState> {
  const [{ rows, next }, { mailboxes }] = await Promise.all([unsent(live, scope), live.connection.request<{ mailboxes: Mailbox[] }>('mailboxes', {})]);
  return { unsent: rows, more: next !== undefined, mailboxes: mailboxes.filter((m) => (!scope.inbox || m.inbox.id === scope.inbox) && (!scope.queues || scope.queues.has(m.queue))) };
}

/** Has the e-mails of one conversation, or of all in a scope, sent now. A refusal does not stop the others; a toast has the first one. */
export async function sendNow(live: Live, what: { conv: string } | Scope): Promise<void> {
  const refusals: unknown[] = [];
  const refused = (error: unknown) => void refusals.push(error);
  const send = (conv: string) => live.connection.call('send_mail', { conv }).catch(refused);
  const all = async (scope: Scope) => {
    let after: string | undefined;
    do {
      const page = await unsent(live, scope, after);
      for (const { conv } of page.rows) await send(conv);
      after = page.next;
    } while (after);
  };
  await ('conv' in what ? send(what.conv) : all(what).catch(refused));
  if (refusals.length > 0) live.toast(words(refusals[0]), { bad: true });
  else live.toast(t('sendingNow'));
}
