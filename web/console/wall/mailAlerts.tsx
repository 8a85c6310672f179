import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { hasUnsentMail, type MailState } from '../conversation/mailState';
import { SendNow } from '../conversation/SendNow';
import { time } from '../format/clock';
import { convPath } from '../lists/buckets';
import type { Alert } from './alerts';
import { t } from './locales';
import type { Scope } from './useScope';

/** A problem with e-mail, with the address of its conversation and its button. */
interface MailNeed extends Alert {
  to?: string;
  act?: ReactNode;
}

/** Conversations that are named; one entry stands for the others. */
const UNSENT_MOST = 5;

/** The page formats the name. */
const name = '{name}';

/** Accounts that cannot send, cannot be read, check no senders or hold messages, then unsent replies. */
export function mailAlerts(state: MailState | null, scope: Scope | undefined, administrator: boolean): MailNeed[] {
  const out: MailNeed[] = [];
  if (!state) return out;
  for (const { inbox, failing_since: since, not_sending_since: paused, held, unchecked } of state.mailboxes) {
    const act = administrator && (
      <Link className="btn sm" to={`/settings/inboxes/${inbox.id}/mail`}>
        {t('mailSettings')}
        <span className="vh">
          : <bdi>{inbox.name}</bdi>
        </span>
      </Link>
    );
    const mailbox = { icon: 'mail', about: inbox.name, lasts: true, act };
    if (paused !== undefined)
      out.push({
        ...mailbox,
        key: `sending-${inbox.id}`,
        tone: 'bad',
        words: t('needSending', { name }),
        since: paused,
      });
    if (since !== undefined)
      out.push({ ...mailbox, key: `mailbox-${inbox.id}`, tone: 'bad', words: t('needMailbox', { name }), since });
    if (unchecked)
      out.push({ ...mailbox, key: `unchecked-${inbox.id}`, tone: 'warn', words: t('needSenderCheck', { name }) });
    if (held)
      out.push({
        ...mailbox,
        key: `held-${inbox.id}`,
        tone: 'warn',
        words: t('needHeld', { name, n: held.length }),
        since: held[0]!.at,
      });
  }
  // E-mails come first, because somebody can still send them.
  const rows = state.unsent.toSorted((a, b) => Number(hasUnsentMail(b)) - Number(hasUnsentMail(a)));
  for (const row of rows.slice(0, UNSENT_MOST)) {
    const { conv, number, mail_next: next, mail_failed_at: since } = row;
    const about = row.name || row.email || `#${number}`;
    const unsent = {
      key: `unsent-${conv}`,
      icon: 'mail',
      about,
      to: convPath(number, undefined, undefined, conv),
      act: <SendNow what={{ conv }} about={about} />,
    };
    if (!hasUnsentMail(row)) {
      out.push({ ...unsent, icon: 'oct', act: undefined, tone: 'bad', words: t('needReplyFailed', { name }) });
      continue;
    }
    out.push(
      next === undefined
        ? { ...unsent, tone: 'bad', words: t('needMailFailed', { name }), since }
        : { ...unsent, tone: 'warn', words: t('needMailLate', { name, time: time(next) }) },
    );
  }
  if (state.more || state.unsent.length > UNSENT_MOST) {
    out.push({
      key: 'unsent',
      tone: 'warn',
      icon: 'mail',
      about: '',
      words: t('moreUnsent'),
      act: state.unsent.some(hasUnsentMail) && <SendNow what={{ queues: scope?.queues }} />,
    });
  }
  if (state.partial) out.push({ key: 'mail-partial', tone: 'warn', icon: 'mail', about: '', words: t('mailPartial') });
  return out;
}
