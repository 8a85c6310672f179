import type { Named } from '@parley/client';
import { Suspense, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { Chips } from '../conversation/properties/lazyProperties';
import { nameOf, online } from '../conversation/rows';
import { clock } from '../format/clock';
import { oneLine } from '../format/text';
import { count, t, tag } from '../i18n';
import { CommandKeys, useCommand, useTip } from '../keyboard/KeyListener';
import { asked, questionWords } from '../lists/groups';
import { useLive, useLiveState, useNow } from '../session/context';
import { activeRequirements, skillsText } from '../skills/skills';
import { FileName } from '../ui/FileName';
import { Icon } from '../ui/Icon';
import { BotSummary } from './BotSummary';
import { announcement } from './announcement';
import { keepHeight } from './keepHeight';
import { type OfferCard as Card, ring } from './offerCards';
import { question } from './subjects';
import { WrapUps } from './WrapUps';

/** The offers above a list. They do not shift its rows while the pointer moves in it. */
export function Offers({ pane }: { pane: React.RefObject<HTMLElement | null> }) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => keepHeight(box.current!), []);
  return (
    <div className="offers" ref={box}>
      <div>
        <Cards pane={pane} />
      </div>
    </div>
  );
}

/**
 * The open offers, oldest first: the first one and those of colleagues in full, the others in one line each. An offer
 * never takes the focus. Wrap-ups follow them.
 */
function Cards({ pane }: { pane: React.RefObject<HTMLElement | null> }) {
  const cards = useLiveState((s) => s.offers);
  const rows = useLiveState((s) => s.rows);
  const live = useLive();
  const first = cards.find((c) => c.state !== 'ended');
  const settled = useSettled(first?.offer);
  const answer: Answer = (card, what) => void (settled && live.answer(card, what));
  useOfferKeys(first, answer, pane);
  const invites = (conv: string) => rows.has(conv) && asked(rows.get(conv)!, live.session.agent.id) !== undefined;
  return (
    <>
      <Announce cards={cards} />
      {cards.map((card) =>
        card.state === 'ended' ? (
          <Ended key={card.offer} card={card} />
        ) : card === first || invites(card.conv) ? (
          <Whole key={card.offer} card={card} settled={settled} answer={answer} keys={card === first} />
        ) : (
          <Short key={card.offer} card={card} settled={settled} answer={answer} />
        ),
      )}
      <WrapUps />
    </>
  );
}

/** How long an offer that replaced another one ignores keys and clicks, which were meant for the previous one. */
const SETTLES_MS = 600;

/**
 * Reports whether the first offer can be answered. An offer that replaced another one has to be shown for a moment
 * first.
 */
function useSettled(offer: string | undefined): boolean {
  const gone = useRef(-Infinity);
  const [settling, set] = useState<string>();
  useLayoutEffect(() => {
    if (offer === undefined) return;
    const replaced = performance.now() - gone.current < SETTLES_MS;
    if (replaced) set(offer);
    const timer = replaced ? setTimeout(() => set(undefined), SETTLES_MS) : undefined;
    return () => {
      gone.current = performance.now();
      clearTimeout(timer);
    };
  }, [offer]);
  return offer === undefined || settling !== offer;
}

/** The offers on pages without a list, at the bottom left. */
export function FloatingOffers() {
  const pane = useRef<HTMLDivElement>(null);
  return (
    <div className="float" role="region" aria-label={t('offers')} ref={pane}>
      <Cards pane={pane} />
    </div>
  );
}

type Answer = (card: Card, what: 'accept' | 'decline') => void;

interface OfferProps {
  card: Card;
  /** The first offer has been shown long enough to be answered. */
  settled: boolean;
  answer: Answer;
}

function useOfferKeys(first: Card | undefined, answer: Answer, pane: React.RefObject<HTMLElement | null>) {
  const open = first?.state === 'open';
  const here = (what: 'accept' | 'decline') => () => {
    const near = pane.current?.contains(document.activeElement) ?? false;
    return first && near ? answer(first, what) : false;
  };
  useCommand('accept', open ? () => answer(first, 'accept') : null);
  useCommand('decline', open ? () => answer(first, 'decline') : null);
  useCommand('accept1', open ? here('accept') : null);
  useCommand('decline1', open ? here('decline') : null);
  useCommand('offer', open ? () => pane.current?.querySelector<HTMLElement>('section.offer')?.focus() : null);
}

/**
 * Announces an offer to screen readers when it arrives and when 10 seconds are left; the countdown ring is not
 * announced.
 */
function Announce({ cards }: { cards: readonly Card[] }) {
  const live = useLive();
  const now = useNow();
  const open = cards.filter((c) => c.state === 'open');
  const newest = open.at(-1);
  const row = newest && live.store.state.rows.get(newest.conv);
  const late = newest && newest.until - now <= 10_000;
  const text = newest ? (late ? t('offerTenSeconds') : announcement(live.store.state, row, live.session.agent.id)) : '';
  const ended = cards.filter((c) => c.state === 'ended').at(-1);
  return (
    <div className="vh" role="status">
      {text || [ended?.end?.words, ended?.end?.means].filter(Boolean).join('. ')}
    </div>
  );
}

function useFacts(card: Card) {
  const row = useLiveState((s) => s.rows.get(card.conv));
  const live = useLive();
  const lines = useLiveState((s) => s.lines.get(card.conv));
  const events = live.thread(card.conv).events;
  void lines;
  // The agent who had this conversation, if the customer returns to it.
  const had = events.findLast((e) => e.ev === 'assigned')?.body.agent;
  return { row, had, asks: events.length > 0 ? question(events) : { text: row?.last?.text ?? '' } };
}

interface Earlier {
  count: number;
  last?: Named;
  /** The last conversation was with this agent. */
  you: boolean;
}

function before({ count: n, last, you }: Earlier): string {
  const earlier = count('earlierConvs', n);
  if (!last) return earlier;
  return you ? t('earlierLastYou', { earlier }) : t('earlierLastWith', { earlier, name: last.name });
}

/** Returns how many earlier conversations the customer had, and with whom the last one was. */
function useEarlier(contact: string | undefined, conv: string): Earlier | null {
  const live = useLive();
  const [earlier, set] = useState<Earlier | null>(null);
  useEffect(() => {
    if (!contact) return;
    let gone = false;
    live.connection.request('card', { contact }).then(
      ({ conversations }) => {
        const others = conversations.filter((c) => c.conv !== conv);
        const owner = others[0]?.owner;
        if (!gone) set({ count: others.length, last: owner, you: owner?.id === live.session.agent.id });
      },
      () => {},
    );
    return () => {
      gone = true;
    };
  }, [contact, conv, live]);
  return earlier;
}

function Ring({ card }: { card: Card }) {
  const now = useNow(1_000);
  const { percent, seconds } = ring(card, now);
  return (
    <span
      className="ring"
      role="timer"
      aria-live="off"
      aria-label={count('secondsLeft', seconds)}
      style={{ '--p': percent } as React.CSSProperties}
    >
      {seconds}
    </span>
  );
}

function Whole({ card, settled, answer, keys }: OfferProps & { keys: boolean }) {
  const { row, had, asks } = useFacts(card);
  const now = useNow(1_000);
  const earlier = useEarlier(row?.contact, card.conv);
  const silenced = useLiveState((s) => s.silenced);
  const self = useLive().session.agent.id;
  const invitation = row && asked(row, self);
  const since = invitation ? row.unanswered_since : (row?.queued_at ?? row?.started_at); // since when the customer waits
  const skills = activeRequirements(row?.skills, now);
  const tip = useTip();
  // When the time is up, the server decides; an answer from here would be too late.
  const busy = !settled || card.state !== 'open' || now >= card.until;
  return (
    <section className="offer" tabIndex={-1} aria-label={t('offerFrom', { name: nameOf(row) })}>
      <div className="head">
        <Ring card={card} />
        <div className="grow">
          <div className="cut" style={invitation && { whiteSpace: 'normal' }}>
            {invitation ? t(questionWords(invitation), { name: invitation.by.name }) : t('newOffer')}
          </div>
          <div className="meta cut">
            {!row ? (
              ' '
            ) : since === undefined ? (
              <bdi>{row.queue.name}</bdi>
            ) : (
              t('queueWaited', { queue: row.queue.name, time: clock(now - since) })
            )}
          </div>
        </div>
      </div>
      <div className="who cut" dir="auto" title={row?.name}>
        {invitation ? <Link to={`/c/${row.number}?id=${row.conv}`}>{nameOf(row)}</Link> : row ? nameOf(row) : ' '}
      </div>
      {invitation?.note && (
        <p className="t-note" dir="auto">
          {invitation.note}
        </p>
      )}
      {row?.summary && !invitation && <BotSummary summary={row.summary} />}
      {asks.text !== '' && <q dir="auto">{oneLine(asks.text)}</q>}
      <div className="facts">
        <InboxTag id={row?.inbox} />
        {row?.priority && (
          <Suspense>
            <Chips priority={row.priority} />
          </Suspense>
        )}
        {row?.topic && (
          <span className="cut" dir="auto" title={row.topic}>
            {row.topic}
          </span>
        )}
        {asks.file && (
          <span>
            <Icon name="clip" className="sm" />
            <FileName name={asks.file} />
          </span>
        )}
        {row?.kind === 'ticket' ? (
          <span className="cut" dir="auto" title={row.subject}>
            <Icon name="note" className="sm" />
            {row.subject ? t('ticketNamed', { subject: row.subject }) : t('ticket')}
          </span>
        ) : row?.messaging ? (
          <span className="cut" dir="auto">
            <Icon name="chat" className="sm" />
            {row.messaging.channel.name}
          </span>
        ) : (
          online(row) === false && (
            <span className="t-warn">
              <span className="pz off" />
              {t('away')}
            </span>
          )
        )}
        {had && !invitation ? (
          <span>
            <Icon name="hist" className="sm" />
            {had.id === self ? t('wasYours') : t('wasWith', { name: had.name })}
          </span>
        ) : (
          earlier && (
            <span>
              <Icon name="hist" className="sm" />
              {earlier.count === 0 ? t('firstConversation') : before(earlier)}
            </span>
          )
        )}
        {invitation?.unattended && <Replies conv={card.conv} owner={invitation.by} />}
        {skills.length > 0 && (
          <span title={skillsText(skills)}>
            <Icon name="tag" className="sm" />
            <bdi className="cut">{skillsText(skills)}</bdi>
          </span>
        )}
        {row?.language && (
          <span>
            <Icon name="globe" className="sm" />
            {languageName(row.language)}
          </span>
        )}
      </div>
      <div className="acts">
        <button type="button" className="btn pri" disabled={busy} onClick={() => answer(card, 'accept')}>
          {card.state === 'accepting' ? (
            t('acceptingNow')
          ) : (
            <>
              {t('accept')} {keys && <CommandKeys id="accept" />}
            </>
          )}
        </button>
        <button
          type="button"
          className="btn"
          disabled={busy}
          title={keys ? tip('decline', t('decline')) : undefined}
          onClick={() => answer(card, 'decline')}
        >
          {t('decline')}
        </button>
      </div>
      {silenced && (
        <p className="meta" style={{ marginTop: 8 }}>
          {t('noSoundYet')}
        </p>
      )}
    </section>
  );
}

/** Shows that the owner, who did not reply in time, is writing a reply at the moment. */
function Replies({ conv, owner }: { conv: string; owner: Named }) {
  const writes = useLiveState((s) => s.viewers.get(conv)?.some((v) => v.id === owner.id && v.does === 'writesReply'));
  return writes ? (
    <span className="t-warn">
      <Icon name="note" className="sm" />
      {t('writesReply', { name: owner.name })}
    </span>
  ) : null;
}

/**
 * Returns the name of a language, such as German for `de-DE`. Codes that the browser does not know are returned
 * unchanged.
 */
export function languageName(language: string): string {
  try {
    return new Intl.DisplayNames(tag(), { type: 'language' }).of(language) ?? language;
  } catch {
    return language;
  }
}

function Short({ card, settled, answer }: OfferProps) {
  const { row, asks } = useFacts(card);
  return (
    <section className="offer line" aria-label={t('offerFrom', { name: nameOf(row) })}>
      <Ring card={card} />
      <span className="grow cut" dir="auto">
        {row?.priority && (
          <Suspense>
            <Chips priority={row.priority} />
          </Suspense>
        )}
        <b>{nameOf(row)}</b>{' '}
        <span className="meta">
          {[
            row?.topic,
            row?.kind === 'ticket' ? t('ticket') : online(row) === false ? t('away') : row?.messaging?.channel.name,
            oneLine(asks.text) || asks.file,
          ]
            .filter(Boolean)
            .join(', ')}
        </span>
        <InboxTag id={row?.inbox} />
      </span>
      <button
        type="button"
        className="btn sm pri"
        disabled={!settled || card.state !== 'open'}
        onClick={() => answer(card, 'accept')}
      >
        {t('accept')}
      </button>
    </section>
  );
}

function Ended({ card }: { card: Card }) {
  const row = useLiveState((s) => s.rows.get(card.conv));
  const now = useNow(1_000);
  const icon = card.end?.why === 'lapsed' ? 'clock' : 'x';
  const { words: what = '', means } = card.end ?? {};
  return (
    <div className="offer ended">
      <Icon name={icon} />
      <b className="cut who" title={row?.name}>
        <bdi>{nameOf(row)}</bdi>
      </b>{' '}
      {means ? (
        <span className="grow">
          {what}. {means}
        </span>
      ) : (
        <>
          <span className="grow">{what}</span>
          <span className="meta num">
            {now - (card.end?.at ?? now) < 2_000 ? t('justNow') : clock(now - (card.end?.at ?? now))}
          </span>
        </>
      )}
    </div>
  );
}
