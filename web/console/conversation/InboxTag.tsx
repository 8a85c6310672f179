import { t } from '../i18n';
import { useInboxName } from '../session/useInboxes';
import { Icon } from '../ui/Icon';

/** The inbox of a conversation. Nothing is shown in a centre with only one. */
export function InboxTag({ id }: { id: string | undefined }) {
  const name = useInboxName(id);
  if (name === undefined) return null;
  return (
    <span className="inbox-tag" title={`${t('convInbox')}: ${name}`}>
      <Icon name="inbox" />
      <span className="vh">{t('convInbox')}: </span>
      <bdi className="cut">{name}</bdi>{' '}
    </span>
  );
}
