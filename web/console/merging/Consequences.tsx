import { type ReactNode, useEffect, useRef } from 'react';
import { recipientOf } from '../conversation/rows';
import { moment } from '../format/clock';
import { Icon } from '../ui/Icon';
import { rich } from '../ui/rich';
import { type Direction, inChat, inheritedDue, lostCopies, reopensTarget } from './direction';
import { type Key, t } from './locales';

interface Props extends Direction {
  /** The customer has more than one record, so two people may have written. */
  severalRecords: boolean;
}

function replyDestination({ target }: Props): ReactNode {
  const { messaging, number } = target;
  if (target.unreachable) return t('mergeRepliesNowhere', { number });
  if (messaging) return rich(t('mergeRepliesChannel'), { channel: <bdi>{messaging.channel.name}</bdi> });
  if (target.mail) return rich(t('mergeRepliesEmail'), { address: <bdi>{recipientOf(target).email}</bdi> });
  return t('mergeRepliesChat', { number });
}

function warnings({ source, target, severalRecords }: Props): Key[] {
  const intoChat = target.kind !== 'ticket' && !target.messaging;
  const anonymousChat = intoChat && !target.verified;
  const keys: Key[] = [];
  if (inChat(source)) keys.push('mergeEndsChat');
  if (intoChat && source.kind === 'ticket' && source.mail) keys.push('mergeIntoChat');
  if (severalRecords && anonymousChat) keys.push('mergeUnverified');
  if (lostCopies({ source, target }).length > 0) keys.push('mergeDropsCopies');
  return keys;
}

/**
 * Says where replies go after a merge, who may not get them, and what changes in the target.
 * The focus starts here, so that a hasty Enter neither merges nor swaps.
 */
export function Consequences(props: Props) {
  const { source, target } = props;
  const numbers = { number: source.number, into: target.number };
  const replyDue = inheritedDue(props, 'reply_due');
  const resolveDue = inheritedDue(props, 'resolve_due');
  const lacking = Object.keys(source.attributes ?? {}).some((key) => !Object.hasOwn(target.attributes ?? {}, key));
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.focus(), []);
  return (
    <div ref={box} className="merge-consequences" aria-live="polite" tabIndex={-1} data-first>
      <p>
        <b>{replyDestination(props)}</b> {t('mergeExplained', numbers)}
      </p>
      {reopensTarget(props) && <p>{t('mergeReopens', numbers)}</p>}
      {(source.labels?.length || lacking) && (
        <p>
          {t('mergeInherits', numbers)} {lacking && props.severalRecords && t('mergeOnlyChoices')}
        </p>
      )}
      {replyDue && <p>{t('mergeReplyDue', { into: target.number, time: moment(replyDue) })}</p>}
      {resolveDue && <p>{t('mergeResolveDue', { into: target.number, time: moment(resolveDue) })}</p>}
      {warnings(props).map((key) => (
        <p key={key} className="bar warn">
          <Icon name="warn" className="sm" />
          <span>{t(key, numbers)}</span>
        </p>
      ))}
    </div>
  );
}
