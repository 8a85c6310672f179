import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { Empty } from '../ui/Placeholders';
import { rich } from '../ui/rich';
import { usePages } from '../ui/usePages';
import { When } from '../ui/When';
import { t } from './locales';
import { Paged } from './Paged';

/** The senders whose e-mails are not set aside. */
export function AcceptedSenders() {
  const live = useLive();
  const list = usePages('accepted_senders', {});
  const senders = list.pages?.flatMap((page) => page.senders) ?? [];
  const remove = (id: string) =>
    void live
      .command('remove_accepted_senders', { ids: [id] })
      .catch((error: unknown) => live.toast(errorText(error), { bad: true }))
      .then(list.refresh);
  const none = senders.length === 0 && (
    <Empty icon="mail" title={t('acceptedSendersNone')}>
      {t('acceptedSendersNoneWhy')}
    </Empty>
  );
  return (
    <Paged label={t('acceptedSenders')} list={list} none={none}>
      {senders.map((sender) => (
        <section key={sender.id} className="card">
          <header>
            <h2>
              <bdi>{sender.email}</bdi>
            </h2>
            <button
              type="button"
              className="btn sm"
              title={t('removeAcceptedSender', { email: sender.email })}
              onClick={() => remove(sender.id)}
            >
              {t('remove')}
            </button>
          </header>
          <p className="meta">
            <bdi>{sender.inbox.name}</bdi> · {rich(t('acceptedSenderBy'), { name: <bdi>{sender.by.name}</bdi> })} ·{' '}
            <When at={sender.at} />
          </p>
        </section>
      ))}
    </Paged>
  );
}
