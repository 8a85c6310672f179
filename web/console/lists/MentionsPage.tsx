import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { mentionPath, toldOf } from '../conversation/mentions';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Empty } from '../ui/Placeholders';
import { rich } from '../ui/rich';
import { When } from '../ui/When';
import { t } from './locales';

/** The notes that mention this agent and other notices, the newest first. */
export function MentionsPage() {
  const mentions = useLiveState((s) => s.me)?.mentions ?? [];
  const rows = useLiveState((s) => s.rows);
  const self = useLive().session.agent.id;
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{main('mentions')}</h1>
      </div>
      <div className="grow" style={{ overflow: 'auto' }} role="region" aria-label={main('mentions')} tabIndex={0}>
        {mentions.length === 0 && (
          <Empty icon="note" title={t('noMentions')}>
            {t('mentionsMean')}
          </Empty>
        )}
        {mentions.map(({ conv, number, seq, by, at, unread, reason }) => {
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
              <span className="cut">{unread ? <b>{said}</b> : said}</span>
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
      </div>
    </>
  );
}
