import { t as main } from '../i18n';
import { useLive } from '../session/context';
import { errorText } from '../session/errorText';
import { allows } from '../session/role';
import { Icon, type IconName } from '../ui/Icon';
import { type Delivery, undelivered } from './delivery';
import { type Key, t } from './locales';

const WHY_FAILED: Record<string, Key> = {
  refused: 'replyRefused',
  unreachable: 'replyUnreachable',
  deleted: 'replyDeleted',
  banned: 'replyBanned',
  cancelled: 'replyCancelled',
  channel_gone: 'replyChannelGone',
  reply_window_closed: 'replyOutsideWindow',
  text_too_long: 'replyTooLong',
};

function look({ status, retrying, code = '', reason }: Delivery): [icon: IconName, words: string, style: string] {
  switch (status) {
    case 'pending':
      return ['clock', main('sending'), ''];
    case 'unknown':
      return ['help', t(retrying ? 'replyLate' : 'replyUnknown'), 't-warn'];
    case 'failed': {
      const why = code === 'refused' && reason ? reason : t(WHY_FAILED[code] ?? 'replyRefused');
      return ['oct', main('notSentWhy', { why: why.replace(/\.$/, '') }), 't-bad'];
    }
    case 'delivered':
      return ['checks', main('delivered'), ''];
    case 'read':
      return ['checks', main('seen'), 'seen'];
    default:
      return ['check', main('sent'), ''];
  }
}

interface Props {
  conv: string;
  seq: number;
  delivery: Delivery;
  /** A deleted reply cannot be sent again. */
  deleted: boolean;
}

/** What has become of a reply in a messaging channel, with the button that sends it again. */
export function DeliveryState({ conv, seq, delivery, deleted }: Props) {
  const live = useLive();
  const [icon, words, style] = look(delivery);
  const resend = () =>
    void live.connection
      .call('resend', { conv, seq })
      .catch((refusal: unknown) => live.toast(errorText(refusal), { bad: true }));
  return (
    <>
      <span className={`st ${style}`} title={delivery.reason} role={undelivered(delivery) ? 'status' : undefined}>
        <Icon name={icon} />
        <bdi>{words}</bdi>
      </span>
      {undelivered(delivery) && !deleted && delivery.code !== 'cancelled' && allows('conversation.reply') && (
        <button type="button" className="link" onClick={resend}>
          {t('sendReplyAgain')}
        </button>
      )}
    </>
  );
}
