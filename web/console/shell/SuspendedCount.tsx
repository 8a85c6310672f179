import { t } from '../i18n';
import { opens } from '../session/role';
import { useSubscription } from '../session/useSubscription';

/** The number of suspended e-mails, for those who can release them. Only their first page is counted. */
export function SuspendedCount() {
  const { value } = useSubscription('set_aside_mails', opens('/set-aside') ? {} : null, { pollMs: 60_000 });
  if (!value?.mails.length) return null;
  return (
    <span className="count t-warn" title={t('setAsideMail')}>
      {value.mails.length}
      {value.after && '+'}
    </span>
  );
}
