import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { mentionPath, toldOf } from '../conversation/mentions';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { When } from '../ui/When';
import { t } from './locales';

/** The mentions and other notices that the agent has read, the newest first. */
export function EarlierMentions() {
  const mentions = useLiveState((s) => s.me)?.mentions?.filter((m) => !m.unread) ?? [];
  const rows = useLiveState((s) => s.rows);
  const self = useLive().session.agent.id;
  if (mentions.length === 0) return null;
  return (
    <section aria-label={t('earlierMentions')}>
      <h2 className="lgroup">{t('earlierMentions')}</h2>
      {mentions.map(({ conv, number, seq, by, at, reason }) => {
        const said = rich(main(toldOf({ at, reason }, rows.get(conv), self)), { name: <bdi>{by.name}</bdi> });
        return (
          <Link key={conv} className="arow" to={mentionPath({ number, conv, seq })}>
            {reason && !by.name ? (
              <span className="av">
                <Icon name="mail" />
              </span>
            ) : (
              <Avatar id={by.id} name={by.name} />
            )}
            <span className="cut">{said}</span>
            <span className="sub cut">
              <span className="num">#{number}</span> <bdi>{rows.get(conv)?.name}</bdi>
            </span>
            <span className="who">
              <InboxTag id={rows.get(conv)?.inbox} />
            </span>
            <When at={at} className="sub num at" />
          </Link>
        );
      })}
    </section>
  );
}
