import {
  createElement,
  type FocusEvent,
  Fragment,
  memo,
  type PointerEvent,
  type ReactElement,
  Suspense,
  useEffect,
  useState,
} from 'react';
import { useSearchParams } from 'react-router';
import { splitCard } from '../../../client/articleCard';
import { BLOCK } from '../../../client/masked';
import type { Streamed } from '../../../client/streamed';
import { copyText } from '../../../kit/copy';
import { onlyEmoji } from '../../../kit/emoji';
import { markup } from '../../../kit/markup';
import { Translation } from '../../assistant/lazyAssistant';
import { ToolCall } from '../../assistant/lazyToolCall';
import { DeliveryState, MessageParts, WrittenAt } from '../../channels/lazyChannel';
import { isAutomatic } from '../../format/author';
import { day, time } from '../../format/clock';
import { count, t } from '../../i18n';
import { useLive, useLiveState, useNow } from '../../session/context';
import { masksContacts } from '../../session/role';
import { SideMessage, ThirdPartyFiles } from '../../side/lazySide';
import { Avatar } from '../../ui/Avatar';
import { Icon, iconOf } from '../../ui/Icon';
import { lazyComponent } from '../../ui/lazyComponent';
import { rich } from '../../ui/rich';
import { fullDateTooltip, When } from '../../ui/When';
import { Changed } from '../properties/lazyProperties';
import { rated } from '../rows';
import { type ActivityItem, CUSTOMER, type Part } from './activity';
import { ArticleLink } from './ArticleLink';
import { Files } from './Files';
import { MailPeople } from './MailPeople';
import { ShowOriginal } from './ShowOriginal';
import { type Line, type TimelineItem, translatable } from './timelineItems';

const LineActs = lazyComponent(
  'lists',
  () => import('./MessageActions'),
  (m) => m.MessageActions,
);

const RefusedAction = lazyComponent(
  'canned',
  () => import('../../canned/RefusedAction'),
  (m) => m.RefusedAction,
);

/** Texts with more characters or lines than this are collapsed; the reader can expand them. */
const LONG = 900;
const LINES = 12;

interface Props {
  item: TimelineItem;
  conv: string;
  customer: string;
  /** This is the newest own message, which shows its delivery state. */
  newest: boolean;
  /** A search has found this message. */
  found: boolean;
  last: boolean;
}

/** One row of the timeline. */
export const TimelineRow = memo(function TimelineRow({ item, conv, customer, newest, found, last }: Props) {
  return (
    <div
      className={`it k-${item.kind === 'line' ? item.side : item.kind} ${last ? 'last' : ''} ${found ? 'found' : ''}`}
    >
      {body(item, conv, customer, newest)}
    </div>
  );
});

function body(item: TimelineItem, conv: string, customer: string, newest: boolean) {
  switch (item.kind) {
    case 'day':
      return <Day at={item.at} />;
    case 'new':
      return (
        <div className="day new">
          <span>{t('newSince', { n: item.n })}</span>
        </div>
      );
    case 'started':
      return <Born item={item} />;
    case 'act':
      return <Activity act={item} />;
    case 'fold':
      return <Fold acts={item.acts} />;
    case 'tool':
      return (
        <Suspense>
          <ToolCall call={item} conv={conv} time={<Time at={item.at} />} />
        </Suspense>
      );
    case 'line':
      return item.side === 'note' ? (
        <Note line={item} conv={conv} />
      ) : (
        <Bubble line={item} conv={conv} customer={customer} newest={newest} />
      );
  }
}

function Day({ at }: { at: number }) {
  const now = useNow(60_000);
  return (
    <div className="day">
      <span>{day(at, now)}</span>
    </div>
  );
}

function Born({ item }: { item: Extract<TimelineItem, { kind: 'started' }> }) {
  return (
    <div className="born">
      {item.previous && <Before conv={item.previous} />}
      <div>
        {rich(t(item.page ? 'startedOn' : 'startedAt', { number: item.number }), {
          time: <Time at={item.at} />,
          page: <bdi>{item.page}</bdi>,
        })}
      </div>
      {item.imported && <div>{t('wasImported')}</div>}
      {(item.name || item.email || item.topic || item.consent) && (
        <dl>
          {item.name && (
            <>
              <dt>{t('name')}</dt>
              <dd dir="auto">{item.name}</dd>
            </>
          )}
          {item.email && (
            <>
              <dt>{t('email')}</dt>
              <dd dir="auto">{item.email}</dd>
            </>
          )}
          {item.topic && (
            <>
              <dt>{t('topicChosen')}</dt>
              <dd dir="auto">{item.topic}</dd>
            </>
          )}
          {item.consent && (
            <>
              <dt>{t('agreedTo')}</dt>
              <dd dir="auto">{item.consent}</dd>
            </>
          )}
        </dl>
      )}
      {item.proactive && <p>{rich(t('answersProactive'), { text: <bdi>{item.proactive}</bdi> })}</p>}
      {item.greeting && <p dir="auto">{item.greeting}</p>}
    </div>
  );
}

/** A link to the conversation that this one continues, which opens beside it. */
function Before({ conv }: { conv: string }) {
  const live = useLive();
  const row = useLiveState((s) => s.rows.get(conv));
  const [search, setSearch] = useSearchParams();
  useEffect(() => {
    if (!row) void live.view(conv).catch(() => {});
  }, [row, conv, live]);
  const look = () => {
    const next = new URLSearchParams(search);
    next.set('beside', conv);
    setSearch(next);
  };
  return (
    <button type="button" className="before" onClick={look}>
      <Icon name="hist" className="sm" />
      <span>
        {row ? (
          <>
            {rich(t('goesOnFrom', { number: row.number }), { when: <When at={row.ended_at ?? row.started_at} /> })}
            {row.score && ` · ${rated(row.score)}`}
          </>
        ) : (
          t('goesOnEarlier')
        )}
      </span>
    </button>
  );
}

function Time({ at }: { at: number }) {
  return (
    <time dateTime={new Date(at).toISOString()} onPointerEnter={fullDateTooltip(at)}>
      {time(at)}
    </time>
  );
}

function Activity({ act }: { act: ActivityItem }) {
  return (
    <div className={`act ${act.tone ?? ''}`}>
      <Icon name={iconOf(act.icon)} />
      <span>
        {act.event ? (
          <Suspense>
            {act.event.ev === 'action_refused' ? <RefusedAction event={act.event} /> : <Changed event={act.event} />}
          </Suspense>
        ) : (
          act.parts.map(part)
        )}
      </span>
      <Time at={act.at} />
    </div>
  );
}

function part(p: Part, i: number) {
  return typeof p === 'string' ? (
    <bdi key={i}>{p}</bdi>
  ) : (
    <b key={i}>
      <bdi>{p.b}</bdi>
    </b>
  );
}

function Fold({ acts }: { acts: ActivityItem[] }) {
  const [open, setOpen] = useState(false);
  if (open)
    return (
      <>
        {acts.map((a) => (
          <Activity key={a.key} act={a} />
        ))}
      </>
    );
  return (
    <div className="act">
      <Icon name="list" />
      <span>
        <button type="button" onClick={() => setOpen(true)}>
          <SumOf acts={acts} />
        </button>
      </span>
      <Time at={acts.at(-1)!.at} />
    </div>
  );
}

/** The number of changes, and who made them if it was one person. */
function SumOf({ acts }: { acts: ActivityItem[] }) {
  const self = useLive().session.agent.id;
  const changes = count('changes', acts.length);
  const hand = acts[0]!.hand;
  if (!hand || acts.some((a) => a.hand?.id !== hand.id)) return changes;
  if (hand.id === self) return t('changesByYou', { changes });
  return hand === CUSTOMER
    ? t('changesByCustomer', { changes })
    : rich(t('changesBy', { changes }), { name: <bdi>{hand.name}</bdi> });
}

function Words({ text }: { text: string }) {
  return createElement(Fragment, null, ...markup<ReactElement>(text, createElement));
}

/** The text of a message or note; long texts are collapsed. */
function Text({ text }: { text: string }) {
  const [open, setOpen] = useState(false);
  const long = text.length > LONG || text.split('\n').length > LINES;
  if (!long) return <Words text={text} />;
  return (
    <>
      <div className={open ? '' : 'fold'}>
        <Words text={text} />
      </div>
      <button type="button" className="more" onClick={() => setOpen(!open)}>
        {open ? t('showLess') : t('showAll')}
      </button>
    </>
  );
}

const Deleted = () => <i className="meta">{t('messageDeleted')} </i>;

const Masked = () => (
  <div className="ft" role="note">
    <Icon name="lock" />
    <span>{t('masked')}</span>
  </div>
);

const Quoted = ({ text }: { text: string }) => (
  <details>
    <summary>{t('quotedText')}</summary>
    <div className="txt">
      <Words text={text} />
    </div>
  </details>
);

/** Whether the actions of a message are shown: while the pointer or the focus is on it, and after a tap. */
function useNear() {
  const [near, set] = useState(false);
  return [
    near,
    {
      onPointerEnter: (e: PointerEvent) => e.pointerType !== 'touch' && set(true),
      onPointerLeave: (e: PointerEvent) => e.pointerType !== 'touch' && set(false),
      onFocus: () => set(true),
      onBlur: (e: FocusEvent) => e.currentTarget.contains(e.relatedTarget) || set(false),
    },
  ] as const;
}

function Bubble({ line, conv, customer, newest }: { line: Line; conv: string; customer: string; newest: boolean }) {
  const out = line.side === 'out';
  const colleague = out && !line.own;
  const inCopy = line.people?.in_copy ? line.people : undefined;
  const name = out ? line.who.name : inCopy?.from_name || inCopy?.from || customer;
  const { text, card } = splitCard(line.text, line.article);
  const large = line.text !== '' && line.files.length === 0 && !line.additions && onlyEmoji(line.text);
  const face = line.tail && (!out || colleague);
  const translating = useLiveState((s) => s.centre?.assistant && line.seq >= (s.translating[conv] ?? Infinity));
  const translated = translating && translatable(line) && !large;
  const foot =
    line.tail || line.delivery !== undefined || line.undelivered || line.state === 'failed' || line.state === 'sending';
  const [near, hands] = useNear();
  return (
    <div
      {...hands}
      tabIndex={-1}
      data-line={line.key}
      className={`m ${out ? 'out' : ''} ${colleague ? 'with' : ''} ${line.cont ? 'cont' : ''} ${line.state === 'failed' ? 'fail' : ''}`}
    >
      {!out && (face ? <Avatar id={inCopy?.from ?? line.who.id} name={name} size={28} /> : <span />)}
      <div className="bs">
        <span className="vh" dir="auto">
          {line.own ? t('you') : name || t('customer')}:{' '}
        </span>
        {line.people && <MailPeople people={line.people} />}
        {(text !== '' || line.files.length > 0 || line.deleted) && (
          <div className={`b ${large ? 'emoji' : ''}`} dir="auto">
            {line.deleted && <Deleted />}
            {line.additions ? (
              <Suspense fallback={<Text text={line.text} />}>
                <MessageParts text={line.text} additions={line.additions} Text={Text} />
              </Suspense>
            ) : (
              text !== '' && <Text text={text} />
            )}
            {line.originalText && (
              <div className="other-language">
                <span className="meta">{t('beforeTranslation')}</span>
                <div dir="auto">
                  <Text text={line.originalText} />
                </div>
              </div>
            )}
            {translated && (
              <Suspense>
                <Translation key={line.text} conv={conv} seq={line.seq} />
              </Suspense>
            )}
            {line.files.length > 0 && <Files conv={conv} files={line.files} />}
            {line.quoted && <Quoted text={line.quoted} />}
          </div>
        )}
        {card && <ArticleLink card={card} />}
        {line.text.includes(BLOCK) && <Masked />}
        {line.choices && (
          <ul className="choices" aria-label={t('buttonsOffered')}>
            {line.choices.map(({ label, value }) => (
              <li key={value} dir="auto">
                {label}
              </li>
            ))}
          </ul>
        )}
        {line.original && !masksContacts() && <ShowOriginal conv={conv} seq={line.seq} />}
        {line.doubt && (
          <div className="ft" role="note">
            <Icon name="oct" />
            <span>{t(line.doubt === 'forged' ? 'senderForged' : 'senderOther')}</span>
          </div>
        )}
        {near && (
          <Suspense>
            <LineActs line={line} conv={conv} />
          </Suspense>
        )}
      </div>
      {colleague && (face ? <Author who={line.who} /> : <span />)}
      {foot && <Foot line={line} conv={conv} newest={newest} colleague={colleague} />}
    </div>
  );
}

/** The picture of an agent, a program, a bot or the sender of an automatic message. */
function Author({ who }: { who: Line['who'] }) {
  if (!isAutomatic(who) && who.kind !== 'bot') return <Avatar id={who.id} name={(who.program ?? who).name} size={28} />;
  return (
    <span className="av a28 bot" aria-hidden="true">
      <Icon name="bot" />
    </span>
  );
}

function Foot({ line, conv, newest, colleague }: { line: Line; conv: string; newest: boolean; colleague: boolean }) {
  if (line.state === 'failed') return <Failed line={line} />;
  return (
    <div className="ft">
      {isAutomatic(line.who) && (
        <>
          <span>{t('automaticReply')}</span>
          <span aria-hidden="true">·</span>
        </>
      )}
      {colleague && (
        <>
          <bdi>{line.who.name}</bdi>
          <span aria-hidden="true">·</span>
        </>
      )}
      {line.own && line.side === 'out' && (
        <>
          <span>{t('you')}</span>
          <span aria-hidden="true">·</span>
        </>
      )}
      {line.via && (
        <>
          <span>{t('byEmail')}</span>
          <span aria-hidden="true">·</span>
        </>
      )}
      {line.mergedFrom !== undefined && (
        <>
          <span>{line.mergedFrom ? t('writtenIn', { number: line.mergedFrom }) : t('writtenInMerged')}</span>
          <span aria-hidden="true">·</span>
        </>
      )}
      {line.writtenAt !== undefined && (
        <Suspense>
          <WrittenAt at={line.writtenAt} />
        </Suspense>
      )}
      <Time at={line.at} />
      {line.delivery ? (
        <Suspense>
          <DeliveryState conv={conv} seq={line.seq} delivery={line.delivery} deleted={line.deleted === true} />
        </Suspense>
      ) : (
        line.side === 'out' && (newest || line.undelivered || line.state === 'sending') && <State state={line.state} />
      )}
    </div>
  );
}

/** One tick means stored, two mean delivered, and two in the accent colour mean seen. */
function State({ state }: { state: Line['state'] }) {
  switch (state) {
    case 'sending':
      return (
        <span className="st going">
          <Icon name="clock" />
          {t('sending')}
        </span>
      );
    case 'waiting':
      return (
        <span className="st" title={t('storedOnServer')}>
          <Icon name="clock" />
          {t('notDeliveredYet')}
        </span>
      );
    case 'mailed':
      return (
        <span className="st">
          <Icon name="mail" />
          {t('sentByEmail')}
        </span>
      );
    case 'undeliverable':
      return (
        <span className="st t-warn">
          <Icon name="warn" />
          {t('savedNotDelivered')}
        </span>
      );
    case 'delivered':
      return (
        <span className="st">
          <Icon name="checks" />
          {t('delivered')}
        </span>
      );
    case 'seen':
      return (
        <span className="st seen">
          <Icon name="checks" />
          {t('seen')}
        </span>
      );
    default:
      return (
        <span className="st" title={t('storedOnServer')}>
          <Icon name="check" />
          {t('sent')}
        </span>
      );
  }
}

function Failed({ line }: { line: Line }) {
  const live = useLive();
  const box = line.side === 'note' ? live.notes : live.outbox;
  return (
    <div className="ft" role="alert">
      <Icon name="oct" />
      <span title={line.error}>
        {line.error ? t('notSentWhy', { why: line.error.replace(/\.$/, '') }) : t('notSent')}
      </span>
      <button type="button" className="link" onClick={() => box.retry(line.key)}>
        {t('tryAgain')}
      </button>
      {line.hasActions && (
        <button type="button" className="link" onClick={() => box.retryWithoutActions(line.key)}>
          {t('sendWithoutActions')}
        </button>
      )}
      <button type="button" className="link" onClick={() => void copyText(line.text)}>
        {t('copy')}
      </button>
      <button type="button" className="link" onClick={() => box.discard(line.key)}>
        {t('discard')}
      </button>
    </div>
  );
}

function Note({ line, conv }: { line: Line; conv: string }) {
  const [near, hands] = useNear();
  // An e-mail of somebody in copy is a note if it did not go to the customer.
  const inCopy = line.people?.in_copy ? line.people : undefined;
  const sender = inCopy?.from_name || inCopy?.from;
  const FileList = inCopy || line.thread?.incoming ? ThirdPartyFiles : Files;
  const corner = (
    <>
      <Time at={line.at} />
      {near && (
        <Suspense>
          <LineActs line={line} conv={conv} />
        </Suspense>
      )}
    </>
  );
  const content = (
    <>
      {line.deleted && <Deleted />}
      {line.text !== '' && (
        <div className="txt" dir="auto">
          <Text text={line.text} />
        </div>
      )}
      {line.files.length > 0 && (
        <Suspense>
          <FileList conv={conv} files={line.files} />
        </Suspense>
      )}
      {line.quoted && <Quoted text={line.quoted} />}
      {line.original && !masksContacts() && <ShowOriginal conv={conv} seq={line.seq} />}
      {line.text.includes(BLOCK) && <Masked />}
    </>
  );
  if (line.thread)
    return (
      <Suspense>
        <SideMessage {...hands} line={line} conv={conv} corner={corner}>
          {content}
        </SideMessage>
      </Suspense>
    );
  return (
    <div
      {...hands}
      tabIndex={-1}
      data-line={line.key}
      className={`nt ${line.state === 'sending' ? 'sendin' : ''} ${line.state === 'failed' ? 'fail' : ''}`}
    >
      {sender ? <Avatar id={inCopy?.from ?? line.who.id} name={sender} size={28} /> : <Author who={line.who} />}
      <div>
        <div className="hd">
          <b className="cut" dir="auto">
            {line.own ? t('you') : (sender ?? line.who.name)}
          </b>
          <Icon name="lock" className="sm" />
          <span>{line.to ? t('onlyFor', { name: line.to.name }) : t('noteForTeam')}</span>
          {line.via && <span>· {t('byEmail')}</span>}
          {corner}
        </div>
        {inCopy && (inCopy.to || inCopy.cc) && <MailPeople people={inCopy} />}
        {content}
        {line.state === 'failed' && <Failed line={line} />}
        {line.state === 'sending' && <div className="ft">{t('sending')}</div>}
      </div>
    </div>
  );
}

/** What the customer is typing, if the inbox allows agents to see it. It has not been sent and is never stored. */
export function PeekBubble({ text }: { text: string }) {
  return (
    <div className="it last">
      <div className="m peek" aria-hidden="true">
        <span />
        <div className="b" dir="auto">
          {text}
        </div>
        <div className="ft">
          <Icon name="eye" />
          {t('typingNotSent')}
        </div>
      </div>
    </div>
  );
}

/** A message that a bot or a program is still writing. The customer sees it too. */
export function StreamBubble({ from, text }: Streamed) {
  return (
    <div className="it last">
      <div className="m out with" aria-busy="true">
        <div className="bs">
          <div className="b" dir="auto">
            <Words text={text} />
          </div>
        </div>
        <Author who={from} />
        <div className="ft">
          <span>{rich(t('isTyping'), { name: <bdi>{from.name}</bdi> })}</span>
        </div>
      </div>
    </div>
  );
}
