import { t } from '../../i18n';
import type { Line } from './timelineItems';

/** The addresses of an e-mail, and those that get a copy of a reply. */
export function MailPeople({ people }: { people: NonNullable<Line['people']> }) {
  const { from, from_name: name, in_copy: inCopy, to, cc, bcc, reply_to: replyTo } = people;
  const rows = [
    [inCopy ? t('mailFromInCopy') : t('mailSentBy'), from ? [name ? `${name} <${from}>` : from] : []],
    [t('mailHeaderTo'), to ?? []],
    [t('mailHeaderCc'), cc ?? []],
    [t('mailHeaderBcc'), bcc ?? []],
    [t('mailHeaderReplyTo'), replyTo ? [replyTo] : []],
  ] as const;
  return (
    <dl className="mailpeople">
      {rows.map(
        ([label, addresses]) =>
          addresses.length > 0 && (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                <bdi>{addresses.join(', ')}</bdi>
              </dd>
            </div>
          ),
      )}
    </dl>
  );
}
