import type { HTMLAttributes, KeyboardEvent, ReactNode } from 'react';
import { Link } from 'react-router';
import { MailPeople } from '../conversation/timeline/MailPeople';
import type { Line } from '../conversation/timeline/timelineItems';
import { useLive } from '../session/context';
import { Icon } from '../ui/Icon';
import { MAC } from '../ui/Keys';
import { deliveryOf, type SideDelivery } from './delivery';
import { t } from './locales';
import { Question, QuotedMessages } from './QuotedMessages';
import { useCanForward } from './useCanForward';
import './side.css';

interface Props extends HTMLAttributes<HTMLDivElement> {
  line: Line;
  conv: string;
  /** The time and the actions of the message. */
  corner: ReactNode;
}

/** An e-mail to or from a third party in the timeline. Its children are its text and files. */
export function SideMessage({ line, conv, corner, children, ...handlers }: Props) {
  const { store, keymap } = useLive();
  const thread = line.thread!;
  // The side conversation of a merged conversation continues there.
  const source = thread.merged_id ? line.mergedFrom : undefined;
  const canForward = useCanForward(conv) && source === undefined;
  const delivery = line.mailReports && deliveryOf(line.mailReports);
  const write = (again?: number) => store.set({ forwarding: { conv, side: thread.id, again } });
  // On this message, the key for replying must not lead to the customer's composer.
  const onKeyDown = (e: KeyboardEvent) => {
    const id = keymap.find(keymap.stroke(e.nativeEvent, MAC) ?? '', '').command?.id;
    if (!canForward || (id !== 'reply' && id !== 'sideReply') || (e.target as Element).closest('dialog')) return;
    e.preventDefault();
    write();
  };
  const author = line.own ? t('you') : line.who.name;
  return (
    <div
      {...handlers}
      tabIndex={-1}
      data-line={line.key}
      className={`nt side-message ${thread.incoming ? 'incoming' : ''}`}
      onKeyDown={onKeyDown}
    >
      <div className="hd">
        <Icon name={thread.incoming ? 'mail' : 'forward'} className="sm" />
        <span className="cut">{t(thread.incoming ? 'sideFrom' : 'sideTo')}</span>
        {corner}
      </div>
      <b className="side-subject">
        <bdi>{thread.subject}</bdi>
      </b>
      {line.people && <MailPeople people={thread.incoming ? line.people : { ...line.people, from: author }} />}
      {thread.customer_in_copy && <Warning text={t('sideCustomerInCopy')} />}
      {line.doubt && <Warning text={t(line.doubt === 'forged' ? 'sideForged' : 'sideStranger')} />}
      {thread.question && <Question {...thread.question} />}
      {children}
      {!line.deleted && (
        <QuotedMessages conv={conv} seqs={thread.messages ?? []} merged={thread.merged_messages ?? []} />
      )}
      <div className="side-foot">
        {delivery && <Delivery {...delivery} />}
        {thread.automatic && <span className="chip">{t('automaticReply')}</span>}
        {!thread.customer_in_copy && (
          <span>
            <Icon name="lock" className="sm" />
            {t('sideHidden')}
          </span>
        )}
        {source !== undefined && (
          <Link className="btn sm" to={`/c/${source}?id=${line.mergedFromConv}`}>
            {t('sideReplyIn', { number: source })}
          </Link>
        )}
        {canForward &&
          (delivery?.state === 'failed' && !line.deleted ? (
            <button type="button" className="btn sm" onClick={() => write(line.seq)}>
              {t('sideAgain')}
            </button>
          ) : (
            <button type="button" className="btn sm" onClick={() => write()}>
              {t(thread.incoming ? 'cmdSideReply' : 'sideFollowUp')}
            </button>
          ))}
      </div>
    </div>
  );
}

function Warning({ text }: { text: string }) {
  return (
    <div className="bar warn" role="note">
      <Icon name="warn" className="sm" />
      <span>{text}</span>
    </div>
  );
}

const DELIVERY = {
  sending: { icon: 'clock', tone: '', text: 'sending' },
  delayed: { icon: 'warn', tone: 't-warn', text: 'sideDelayed' },
  sent: { icon: 'check', tone: '', text: 'sent' },
  needless: { icon: 'x', tone: '', text: 'notSent' },
  failed: { icon: 'oct', tone: 't-bad', text: 'notSent' },
} as const;

function Delivery({ state, refused }: SideDelivery) {
  const { icon, tone, text } = DELIVERY[state];
  return (
    <span className={tone}>
      <Icon name={icon} className="sm" />
      {refused.length > 0 ? t('sideNotDelivered', { to: refused.join(', ') }) : t(text)}
    </span>
  );
}
