import { ended, NEW, type Who } from '@parley/client';
import { Component, h } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { splitCard } from '../client/articleCard';
import { takesChoice, withdraws } from '../client/choices';
import { BLOCK } from '../client/masked';
import { onlyEmoji } from '../kit/emoji';
import { bot, checks, clock, down } from '../kit/conversationIcons';
import { check, oct } from '../kit/icons';
import { markup } from '../kit/markup';
import { ArticleLink } from './articleLink';
import { Ask, ChangeEmail } from './ask';
import { Attachment } from './attachment';
import { Choices } from './choices';
import { conversationText } from './conversationTexts';
import { stamp, when } from './format';
import { Avatar, Icon } from './icon';
import { later } from './later';
import { useCalm, useClock } from './hooks';
import { type Line, type Note, type Progress, lines, unanswered } from './lines';
import type { Session } from './session';
import { authorName, count as counted, t } from './i18n';
import { useEscape } from './useEscape';
import { useStream } from './useStream';
import { waitStatus } from './wait';
import { chatOffer, Waiting, waitsForAgent } from './waiting';

const Instead = later(() => import('./instead').then((m) => m.Instead));
const Chat = later(() => import('./instead').then((m) => m.Chat));

/** Within this distance of the end, the visitor counts as reading the newest message. */
const END_PX = 60;
/** Older messages are loaded when the first one is this close to the visible area. */
const AHEAD_PX = 300;
/** After this time without an answer, the customer is told that the agent has the message. */
const PATIENCE_MS = 60_000;

/**
 * The messages of the conversation. It stays at the end while the visitor is there, and does not move while they read
 * further up.
 */
export function Log({ session }: { session: Session }) {
  const box = useRef<HTMLDivElement>(null);
  const { view } = session;
  const held = useRef({ atEnd: view.below === 0, first: 0, height: 0, count: 0 });
  /** The scroll position on the previous page, until it is restored. */
  const wanted = useRef(view.below);
  const [below, setBelow] = useState(0);
  const [instead, setInstead] = useState(false);
  const { conv, thread } = session;
  const { items, echoes } = session.pending.of(session.current, thread?.events);
  const stream = useStream(session);
  const shown = lines({
    events: thread?.events ?? [],
    items,
    echoes,
    conv,
    online: session.connection.online,
    centre: session.inbox?.centre,
    greeting: (session.inbox?.greeting_translated && session.translatedGreeting) || session.inbox?.greeting,
    stream,
    now: session.connection.now(),
  });
  const waiting = waitsForAgent(session);
  // Nobody is available, so the question for the e-mail address is asked once more, below the reason (F34).
  const again = useRef('');
  if (conv && waiting && session.place?.unstaffed && !session.customer.identity.email) again.current = conv.conv;
  // The question does not move while somebody types the address, because its field would lose the focus.
  const moved = useRef(false);
  if (!box.current?.querySelector('.b.ask')?.contains(document.activeElement))
    moved.current = waiting && conv?.conv === again.current;
  const asksAgain = moved.current;
  const since = conv?.agent && conv.status === 'open' && !session.ticket ? unanswered(shown) : undefined;
  useClock(5_000, since !== undefined);
  const silent = since !== undefined && session.connection.now() - since >= PATIENCE_MS;
  const calm = useCalm(instead);
  useEscape(instead && !session.ticket, () => setInstead(false));
  // An agent has accepted, or another conversation is shown: whoever waits again is not asked in the middle of a word.
  useEffect(() => setInstead(false), [waiting, conv?.conv]);
  const messages = shown.filter((s): s is Line => s.kind === 'line' && !s.streamed);
  const count = messages.length;
  const latest = messages.filter((m) => m.progress !== 'failed').at(-1);
  const offering =
    conv && latest?.from && !stream && takesChoice(conv, latest.from, latest.offer?.choices) ? latest : undefined;
  const withdrawal = conv?.awaits_approval ? messages.filter((m) => withdraws(m.offer?.choices)).at(-1) : undefined;
  const typing = session.typing ?? answeringBot(session, latest);

  // oxlint-disable-next-line react/exhaustive-deps -- any render can change the height; state changes only with count
  useLayoutEffect(() => {
    const el = box.current!;
    const was = held.current;
    const first = thread?.first ?? 0;
    // Scroll to the end when the visitor sends a message.
    if (count > was.count && items.length > 0 && items.at(-1)!.state !== 'failed') was.atEnd = true;
    if (wanted.current > 0 && thread?.loaded) {
      const room = el.scrollHeight - el.clientHeight;
      el.scrollTop = room - wanted.current;
      if (room < wanted.current && thread.more) loadOlder(session);
      else wanted.current = 0;
    } else if (was.atEnd) el.scrollTop = el.scrollHeight;
    else if (first < was.first) el.scrollTop += el.scrollHeight - was.height;
    else if (count > was.count) setBelow((n) => n + count - was.count);
    held.current = { ...was, first, height: el.scrollHeight, count };
  });
  // The newest message stays visible when images load, the text field grows or a keyboard opens.
  useEffect(() => {
    const el = box.current!;
    const watch = new ResizeObserver(() => {
      if (held.current.atEnd) el.scrollTop = el.scrollHeight;
    });
    watch.observe(el);
    return () => watch.disconnect();
  }, []);

  function scrolled(): void {
    const el = box.current!;
    const distance = el.scrollHeight - el.scrollTop - el.clientHeight;
    held.current.atEnd = distance < END_PX;
    if (wanted.current === 0) view.below = held.current.atEnd ? 0 : distance;
    if (held.current.atEnd) setBelow(0);
    if (el.scrollTop < AHEAD_PX) loadOlder(session);
  }

  function toEnd(): void {
    held.current.atEnd = true;
    box.current!.scrollTop = box.current!.scrollHeight;
    setBelow(0);
  }

  return (
    <div class="logbox">
      {/* The log itself is not a live region: screen readers would read out each page of history that is loaded. */}
      <div ref={box} class="wb" role="log" aria-live="off" aria-label={t('messages')} tabIndex={0} onScroll={scrolled}>
        {thread && !thread.loaded && shown.length === 0 && <Skeleton />}
        {shown.map((item) => {
          if (item.kind === 'ask') return !asksAgain && <Ask key={item.key} session={session} />;
          return (
            <RowBoundary key={item.key} item={item}>
              {item.kind === 'note' ? (
                <Centre note={item} />
              ) : (
                <Bubble line={item} session={session} offers={item === offering || item === withdrawal} />
              )}
            </RowBoundary>
          );
        })}
        {(waiting || (conv && session.ticket && !ended(conv))) && (
          <Waiting place={session.place} words={waitStatus(session)}>
            {conv && !session.ticket && (
              <div style={calm}>
                {instead ? (
                  <Instead session={session} stay={() => setInstead(false)} />
                ) : (
                  <button type="button" class="btn" onClick={() => setInstead(true)}>
                    {t(session.inbox?.mail ? 'mailInstead' : 'leaveMessage')}
                  </button>
                )}
              </div>
            )}
            {conv && session.ticket && session.inbox?.mail && <ChangeEmail key={conv.conv} session={session} />}
            {chatOffer(session) === 'instead' && (
              <div style={calm}>
                <Chat session={session} />
              </div>
            )}
            {chatOffer(session) === 'beside' && (
              <button type="button" class="btn" onClick={() => session.show(NEW)}>
                {conversationText('startChat')}
              </button>
            )}
          </Waiting>
        )}
        {asksAgain && shown.some((item) => item.kind === 'ask') && <Ask session={session} />}
        {silent && !typing && (
          <p class="sys" role="status">
            {session.remembered
              ? conversationText('patience', { ...conv!.agent! })
              : conversationText('patienceHere', { ...conv!.agent! })}
          </p>
        )}
        {typing && !stream && (
          <div class="wm">
            <Face from={typing} />
            <div class="b">
              <span class="dots" role="img" aria-label={t('isWriting', { name: typing.name })}>
                <i />
                <i />
                <i />
              </span>
            </div>
          </div>
        )}
      </div>
      {below > 0 && (
        <button type="button" class="pill" onClick={toEnd}>
          <Icon of={down} small />
          {counted('newMessages', below)}
        </button>
      )}
    </div>
  );
}

function Centre({ note }: { note: Note }) {
  return (
    <p class="sys">
      <bdi>{note.text}</bdi>
      {note.at > 0 && (
        <>
          {', '}
          <Time at={note.at} />
        </>
      )}
    </p>
  );
}

function Bubble({ line, session, offers }: { line: Line; session: Session; offers: boolean }) {
  const { mine, from, files, at } = line;
  const { text, card } = splitCard(line.text, line.article);
  const big = text !== '' && onlyEmoji(text);
  const content = (
    <>
      {text && (
        <div class={big ? 'b big' : 'b'} dir="auto">
          {markup(text, h)}
        </div>
      )}
      {card && <ArticleLink session={session} card={card} />}
      {text.includes(BLOCK) && <div class="ft">{conversationText('masked')}</div>}
      {files.map((file) => (
        <Attachment key={file.hash} session={session} file={file} />
      ))}
    </>
  );
  if (mine) {
    return (
      <div class={line.first ? 'wo' : 'wo c'}>
        <span class="vh">{t('youSay')} </span>
        {content}
        {line.progress === 'failed' ? (
          <Failed line={line} session={session} />
        ) : (
          <Foot line={line} kept={session.keepsUnsent} />
        )}
      </div>
    );
  }
  return (
    <div class={line.first ? 'wm' : 'wm c'}>
      {line.first && (
        <span class="nm">
          <bdi>{from && authorName(from)}</bdi>
        </span>
      )}
      {line.last ? <Face from={from} /> : <span />}
      <div class="body" aria-busy={line.streamed}>
        {content}
      </div>
      {offers && line.offer && <Choices session={session} question={text} {...line.offer} />}
      {line.last && !line.streamed && (
        <div class="ft">
          <Time at={at} />
        </div>
      )}
    </div>
  );
}

/** Returns the bot that has to answer the latest message. Bots send no typing signs. */
function answeringBot({ conv, connection }: Session, latest: Line | undefined): Who | null {
  if (conv?.status !== 'bot' || !conv.bot || !connection.online) return null;
  return latest?.mine && latest.progress !== 'sending' ? { ...conv.bot, kind: 'bot' } : null;
}

function Face({ from }: { from: Who | null }) {
  if (from?.kind !== 'bot') return <Avatar id={from?.id ?? ''} name={from?.name || t('we')} size={28} />;
  return (
    <span class="av a28 bot" aria-hidden="true">
      <Icon of={bot} small />
    </span>
  );
}

const WORDS = {
  sending: ['sending', clock],
  offline: ['goesOut', clock],
  failed: ['notSent', oct],
  kept: ['kept', check],
  sent: ['sent', check],
  delivered: ['delivered', checks],
  seen: ['seen', checks],
} as const satisfies Record<Progress, readonly [string, string]>;

/**
 * The time of a group of messages and, below the newest own message, its delivery state. kept: a message that
 * waits for the connection survives a reload.
 */
function Foot({ line, kept }: { line: Line; kept: boolean }) {
  const { progress, newest, last } = line;
  const onItsWay = progress === 'offline';
  if (!last && !newest && !onItsWay) return null;
  const [word, icon] = progress && (newest || onItsWay) ? WORDS[progress] : [];
  return (
    <div class={`ft ${progress ?? ''}`}>
      {progress !== 'offline' && <Time at={line.at} />}
      {word && icon && (
        <>
          <Icon of={icon} />
          {onItsWay && !kept ? conversationText('keepOpen') : t(word)}
        </>
      )}
    </div>
  );
}

function Failed({ line, session }: { line: Line; session: Session }) {
  return (
    <div class="ft bad">
      <Icon of={oct} />
      <span>{line.fault ? t('notSentBecause', { reason: line.fault }) : t('notSent')}</span>
      <button type="button" class="link" onClick={() => session.outbox.retry(line.key)}>
        {t('tryAgain')}
      </button>
      <button type="button" class="link" onClick={() => session.outbox.discard(line.key)}>
        {t('discard')}
      </button>
    </div>
  );
}

function Time({ at }: { at: number }) {
  return (
    <time dateTime={new Date(at).toISOString()} title={stamp(at)}>
      {when(at, at)}
    </time>
  );
}

function Skeleton() {
  return (
    <div class="skel" aria-hidden="true">
      <i />
      <i />
      <i />
    </div>
  );
}

/**
 * Shows only the plain text of a row that fails to render, so that the chat keeps working. It is a class because
 * useErrorBoundary would add to the first load.
 */
class RowBoundary extends Component<{ item: Line | Note }, { failed?: boolean }> {
  override componentDidCatch(error: unknown) {
    console.error(error);
    this.setState({ failed: true });
  }

  override render() {
    return this.state.failed ? <p dir="auto">{this.props.item.text}</p> : this.props.children;
  }
}

/** Loads the previous page of events. An error is not reported, because the strip shows the state of the connection. */
function loadOlder(session: Session): void {
  const { thread } = session;
  const done = () => session.changed();
  if (thread?.more && !thread.loading) void thread.older().then(done, done);
}
