import { useEffect, useState } from 'react';
import { useSubscription } from '../session/useSubscription';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { type Key as Text, t } from './locales';
import type { MailFinding } from './model/config';

export const FINDINGS: Record<MailFinding['code'], Text> = {
  sent: 'mail_sent',
  unreachable: 'mail_unreachable',
  host_unknown: 'mail_host_unknown',
  timeout: 'mail_timeout',
  cert_expired: 'mail_cert_expired',
  cert_name: 'mail_cert_name',
  cert_unknown: 'mail_cert_unknown',
  no_encryption: 'mail_no_encryption',
  sign_in_wrong: 'mail_sign_in_wrong',
  sign_in_clear: 'mail_sign_in_clear',
  sender_refused: 'mail_sender_refused',
  recipient_refused: 'mail_recipient_refused',
  content_refused: 'mail_content_refused',
  mail_off: 'mail_mail_off',
  dns_failed: 'mail_dns_failed',
  spf_missing: 'mail_spf_missing',
  spf_several: 'mail_spf_several',
  spf_found: 'mail_spf_found',
  dkim_off: 'mail_dkim_off',
  dkim_missing: 'mail_dkim_missing',
  dkim_key: 'mail_dkim_key',
  dkim_other: 'mail_dkim_other',
  dkim_found: 'mail_dkim_found',
  dmarc_missing: 'mail_dmarc_missing',
  dmarc_found: 'mail_dmarc_found',
  mailbox_ready: 'mail_mailbox_ready',
  folder_unknown: 'mail_folder_unknown',
  account_refused: 'mail_account_refused',
  token_refused: 'mail_token_refused',
  token_not_accepted: 'mail_token_not_accepted',
  reply_arrived: 'mail_reply_arrived',
  reply_refused: 'mail_reply_refused',
  reply_waiting: 'mail_reply_waiting',
};

/** The e-mail to the reply address counts as missing after this time. */
const REPLY_WAIT_MS = 3 * 60_000;

/** The results of the test of an account. */
export function MailFindings({ inbox, found }: { inbox: string; found: readonly MailFinding[] }) {
  const status = useScrollIntoView<HTMLDivElement>(found[0]);
  return (
    <div ref={status} className="wide" role="status">
      {found.length > 0 && (
        <ul className="mailfound">
          {found.map((f) =>
            f.code === 'reply_waiting' ? (
              <AwaitedReply key={f.check} inbox={inbox} />
            ) : (
              <Finding key={f.check} check={f.check} bad={!f.ok} text={FINDINGS[f.code]} detail={f.detail} />
            ),
          )}
        </ul>
      )}
    </div>
  );
}

interface Result {
  bad: boolean;
  text: Text;
  detail?: string;
}

function Finding({ check, bad, text, detail }: Result & Pick<MailFinding, 'check'>) {
  return (
    <li className={bad ? 'fault' : 'hint'}>
      <b>{check === 'reply' ? t('mailReplyAddress') : check.toUpperCase()}</b>: {t(text)}
      {detail && (
        <small dir="ltr">
          <br />
          {detail}
        </small>
      )}
    </li>
  );
}

/** Waits for an e-mail to the reply address that was still on its way when the test ended. */
function AwaitedReply({ inbox }: { inbox: string }) {
  const [result, setResult] = useState<Result>();
  const [late, setLate] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLate(true), REPLY_WAIT_MS);
    return () => clearTimeout(timer);
  }, []);
  // Its fields make this a new subscription. The one that the page has may still show an earlier test.
  const { value } = useSubscription('mailboxes', result ? null : {}, { fields: ['mailboxes'] });
  const test = value?.mailboxes.find((m) => m.inbox.id === inbox)?.reply_test;
  if (test?.arrived) setResult({ bad: false, text: 'mail_reply_arrived' });
  else if (test?.failure) setResult({ bad: true, text: 'mail_reply_refused', detail: test.failure });
  return (
    <Finding check="reply" {...(result ?? { bad: late, text: late ? 'mailReplyMissing' : 'mail_reply_waiting' })} />
  );
}
