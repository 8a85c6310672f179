import './conversation.css';
import { type Conv, ended, NEW } from '@parley/client';
import { useEffect, useRef, useState } from 'preact/hooks';
import { save } from '../kit/save';
import { AskPerson } from './askperson';
import { Composer } from './composer';
import { conversationText } from './conversationTexts';
import { when } from './format';
import { Head } from './head';
import { useCalm, useEffectEvent } from './hooks';
import { t } from './i18n';
import { later } from './later';
import { lines } from './lines';
import { Log } from './log';
import { Menu } from './menu';
import { ContinueButton, mergeOf } from './merged';
import type { Session } from './session';
import { Strip } from './strip';
import { useEscape } from './useEscape';
import { waitStatus } from './wait';
import { waitsForAgent } from './waiting';

// Both are one script, because the first message leads from one to the other.
export { Direct } from './direct';
// It reads the marks of messages, whose parser is not in the first script.
export { Spoken } from './spoken';

const Rating = later(() => import('./rating').then((m) => m.Rating));
const Archived = later(() => import('./refused').then((m) => m.Archived));
const Mailing = later(() => import('./mailing').then((m) => m.Mailing));

/** How long after its end a conversation can be rated. */
const RATABLE_MS = 24 * 3_600_000;

/** One conversation: waiting, open, or ended and ready to be rated. */
export function ConversationView({ session, back }: { session: Session; back?: () => void }) {
  const { conv, inbox } = session;
  const title = inbox?.centre || inbox?.name || t('chat');
  const [ending, setEnding] = useState<'' | 'asked' | 'going' | 'failed'>('');
  const over = conv !== null && ended(conv);
  const merge = mergeOf(session);
  /**
   * Whether to show the messages instead of the rating, because the conversation is open or rated, or has an unsent
   * draft or files.
   */
  const writes = () =>
    !over ||
    Boolean(conv.score) ||
    session.drafts.get(conv.conv) !== '' ||
    (session.holding > 0 && session.files.get(conv.conv) !== null);
  const [reading, setReading] = useState(writes);
  const [sound, setSound] = useState(session.tick.on);
  const [mailing, setMailing] = useState(false);
  const mail = over && inbox?.mail ? () => setMailing(true) : undefined;
  const delayed = session.outbox.of(conv?.conv ?? NEW).some((item) => item.delayed && item.state !== 'failed');
  const waiting = waitsForAgent(session);
  const ratable =
    over && conv.survey === true && inbox?.rating !== false && session.connection.now() - endOf(conv) < RATABLE_MS;
  const asks = ratable && !reading;
  const calm = useCalm(asks);
  const reset = useEffectEvent(() => {
    setEnding('');
    setMailing(false);
    setReading(writes());
  });
  useEffect(() => reset(), [conv?.conv, over]);
  // The conversation was rated in another tab, so this one does not ask again.
  const onRated = useEffectEvent(() => {
    if (conv?.score && session.rated !== conv.conv) setReading(true);
  });
  useEffect(() => onRated(), [conv?.score]);
  const below = useRef<HTMLDivElement>(null);
  const stay = useRef<HTMLButtonElement>(null);
  const restoreFocus = useEffectEvent(() => {
    if (ending === 'asked') stay.current?.focus();
    // The element that had the focus is gone; focus the next one, so that key presses are not lost.
    else if (document.activeElement === document.body && session.host.focused)
      below.current?.querySelector<HTMLElement>(asks ? '.wb' : '.tx textarea')?.focus();
  });
  useEffect(() => restoreFocus(), [ending, asks]);
  useEscape(ending !== '', () => setEnding(''));
  useEscape(mailing, closeMailing);

  function focusLog(): void {
    below.current?.querySelector<HTMLElement>('.wb')?.focus();
  }

  /** Removes the report on the e-mail, so that another one can be requested. */
  function closeMailing(): void {
    setMailing(false);
    focusLog();
  }

  async function end(): Promise<void> {
    setEnding('going');
    try {
      if (session.conv) await session.connection.call('end', { conv: session.conv.conv });
      setEnding('');
    } catch {
      setEnding('failed');
    }
  }

  /** Saves the conversation as a text file. If older messages cannot be loaded, it contains the ones that are. */
  async function keep(): Promise<void> {
    const { transcript } = await import('./transcript');
    const events = (await session.thread?.whole().catch(() => session.thread?.events)) ?? [];
    const shown = lines({
      events,
      echoes: [],
      items: [],
      conv,
      online: true,
      centre: inbox?.centre,
      now: session.connection.now(),
    });
    const text = transcript(`${inbox?.centre ?? ''} ${conv?.number ?? ''}`.trim(), shown);
    save(`${title} ${conv?.number ?? ''}.txt`, new Blob([text], { type: 'text/plain;charset=utf-8' }));
  }

  const sub =
    over && !merge
      ? t('endedAt', { when: when(endOf(conv), session.connection.now()) })
      : waiting
        ? waitStatus(session).title
        : (conv && inbox?.centre) || '';
  return (
    <>
      <Head
        title={conv?.bot ? t('botName', { ...conv.bot }) : (conv?.agent?.name ?? title)}
        sub={sub}
        person={conv?.bot ? undefined : conv?.agent}
        picture={inbox?.logo}
        close={session.host.shut}
        back={back}
        unread={session.unread - (conv?.unread ?? 0)}
        menu={
          <Menu>
            {conv && !over && (
              <button type="button" role="menuitem" onClick={() => setEnding('asked')}>
                {conversationText('endChat')}
              </button>
            )}
            {conv && (
              <button type="button" role="menuitem" onClick={() => void keep()}>
                {t('saveChat')}
              </button>
            )}
            {session.hasArticles && (
              <button type="button" role="menuitem" onClick={() => session.showHelp({})}>
                {t('searchArticles')}
              </button>
            )}
            {mail && (
              <button type="button" role="menuitem" onClick={mail}>
                {conversationText('mailChat')}
              </button>
            )}
            <button
              type="button"
              role="menuitem"
              onClick={() => {
                session.tick.on = !sound;
                session.tick.wake();
                setSound(!sound);
              }}
            >
              {sound ? conversationText('soundOff') : conversationText('soundOn')}
            </button>
            {asks && (
              <button type="button" role="menuitem" onClick={() => setReading(true)}>
                {conversationText('readAgain')}
              </button>
            )}
            {ratable && reading && (
              <button type="button" role="menuitem" onClick={() => setReading(false)}>
                {conv.score ? conversationText('changeRating') : conversationText('rateChat')}
              </button>
            )}
            {conv && !asks && session.mayBegin && (
              <button type="button" role="menuitem" onClick={() => session.show(NEW)}>
                {t('newConversation')}
              </button>
            )}
          </Menu>
        }
      />
      <Strip session={session} />
      {delayed && (
        <div class="strip info" role="status">
          {conversationText('delayed')}
        </div>
      )}
      {ending && (
        <div class="strip ask" role="alertdialog" aria-label={conversationText('endThis')}>
          <span>
            {ending === 'failed'
              ? conversationText('notEnded')
              : session.ticket
                ? conversationText('endTicket')
                : session.place?.shown
                  ? conversationText('endWaiting')
                  : conversationText('endThis')}
          </span>
          <button type="button" disabled={ending === 'going'} onClick={() => void end()}>
            {t('end')}
          </button>
          <button ref={stay} type="button" onClick={() => setEnding('')}>
            {conversationText('keepIt')}
          </button>
        </div>
      )}
      {mailing && <Mailing session={session} close={closeMailing} />}
      <div ref={below} class="below">
        <Log key={session.current === NEW ? 'new' : 'log'} session={session} />
        {conv?.bot && conv.status !== 'closed' && (
          <AskPerson key={conv.conv} session={session} conv={conv.conv} pressed={focusLog} />
        )}
        {merge?.body.continues_in && (
          <ContinueButton session={session} from={merge.conv} to={merge.body.continues_in} />
        )}
        {asks ? (
          <Rating
            key={conv.conv}
            session={session}
            conv={conv}
            write={() => setReading(true)}
            keep={() => void keep()}
            mail={mail}
          />
        ) : (
          <>
            {ratable && !conv.score && (
              <div class="foot" style={calm}>
                <button type="button" class="btn" onClick={() => setReading(false)}>
                  {conversationText('rateChat')}
                </button>
              </div>
            )}
            {inbox?.archived && conv?.status === 'closed' && !merge ? (
              <Archived session={session} />
            ) : (
              <Composer
                session={session}
                hint={over && !merge ? t('writeAgain') : waiting ? conversationText('addSomething') : t('writeMessage')}
              />
            )}
          </>
        )}
      </div>
    </>
  );
}

function endOf(conv: Conv): number {
  return conv.ended_at ?? conv.started_at;
}
