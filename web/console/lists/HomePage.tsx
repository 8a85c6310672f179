import type { Named } from '@parley/client';
import { useEffect, useRef, useState } from 'react';
import { Link } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { leftAt, lookedAt } from '../conversation/lastViewed';
import { mentionPath, REASONS } from '../conversation/mentions';
import { nameOf } from '../conversation/rows';
import { useReturned } from '../conversation/useReturning';
import { oneLine } from '../format/text';
import { t as main } from '../i18n';
import { useLive, useLiveState } from '../session/context';
import type { Mention, QueueView } from '../session/me';
import { SLOW_POLL_MS } from '../session/subscriptions';
import { useWatchOfWaiting } from '../session/useQueues';
import { useSubscription } from '../session/useSubscription';
import { Avatar } from '../ui/Avatar';
import { Empty, Skeleton } from '../ui/Placeholders';
import { When } from '../ui/When';
import { EarlierMentions } from './EarlierMentions';
import { owns } from './groups';
import type { ListQuery, ListRow } from './listTypes';
import { t } from './locales';
import { useStableRows } from './useStableRows';
import { isWaiting } from './waitingForAgent';

/** An agent who leaves the empty page within this time causes no subscriptions. */
const PASSING_MS = 500;
/** The most rows that the server gives at once. */
const PAGE = 200;

/** Something that waits for the agent. */
interface Waits {
  conv: string;
  number: number;
  /** The address that opens it. */
  to: string;
  who: Named;
  inbox?: string;
  what: string;
  text?: string;
  at: number;
}

/** What waits for the agent: tickets, customers who returned, and mentions. */
export function HomePage() {
  return (
    <>
      <div className="top">
        <h1 className="grow cut">{main('waitsForYou')}</h1>
      </div>
      <div className="grow" style={{ overflow: 'auto' }} role="region" aria-label={main('waitsForYou')} tabIndex={0}>
        <Lines {...useWaits()} empty />
        <EarlierMentions />
      </div>
    </>
  );
}

/** The same above the hint of an empty page. It is not shown if nothing waits. */
export function Home() {
  const [stays, setStays] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setStays(true), PASSING_MS);
    return () => clearTimeout(timer);
  }, []);
  return stays && <HomeSection />;
}

function HomeSection() {
  const { of: all, more } = useWaits();
  if (!all || all.length === 0) return null;
  return (
    <section
      className="narrow"
      aria-label={main('waitsForYou')}
      style={{ overflow: 'auto', alignSelf: 'stretch', maxHeight: '60%' }}
    >
      <h2 className="over" style={{ padding: '18px 16px 6px' }}>
        {main('waitsForYou')}
      </h2>
      <Lines of={all} more={more} />
    </section>
  );
}

/** What waits; of is null until the lists have arrived, more says that there are further tickets. */
interface All {
  of: Waits[] | null;
  more: boolean;
}

function Lines({ of, more, empty = false }: All & { empty?: boolean }) {
  const [held, hold] = useState(false);
  const shown = useRef(of);
  if (!held) shown.current = of;
  const all = shown.current;
  const hands = useStableRows(hold, (all ?? []).map((w) => w.conv).join());
  if (!all) return <Skeleton rows={4} height={60} />;
  if (all.length === 0)
    return empty ? (
      <Empty icon="check" title={t('nothingWaits')}>
        {t('waitsMean')}
      </Empty>
    ) : null;
  const lines = all.map(({ conv, number, to, who, inbox, what, text, at }) => (
    <Link key={`${conv} ${what}`} data-conv={conv} className="arow" to={to}>
      <Avatar id={who.id} name={who.name} />
      <span className="cut" style={{ gridArea: 'name' }}>
        <b>
          <bdi>{who.name}</bdi>
        </b>{' '}
        <span className="meta num">#{number}</span>
      </span>
      <span className="sub cut" style={{ gridArea: 'last' }}>
        <span>{what}</span>
        {text && (
          <>
            : <bdi>{text}</bdi>
          </>
        )}
      </span>
      <span className="who">
        <InboxTag id={inbox} />
      </span>
      <When at={at} className="sub num at" />
    </Link>
  ));
  return (
    <div {...hands}>
      {lines}
      {more && (
        <p style={{ padding: 16 }}>
          <Link to="/all?kind=ticket&status=new">{t('allTickets')}</Link>
        </p>
      )}
    </div>
  );
}

/** Returns a page of tickets, once it has arrived. */
function useTickets(query: ListQuery | null): { rows: ListRow[]; more: boolean } | undefined {
  const { value } = useSubscription('list', query && { kind: 'ticket', ...query, sort: 'unanswered', limit: PAGE }, {
    fields: ['rows', 'more'],
    pollMs: SLOW_POLL_MS,
  });
  return value;
}

function useWaits(): All {
  const live = useLive();
  const self = live.session.agent.id;
  const me = useLiveState((s) => s.me);
  const queues = useLiveState((s) => s.queues);
  const known = useLiveState((s) => s.rows);
  useWatchOfWaiting();
  const hasTickets = [...known.values()].some((r) => r.kind === 'ticket' && owns(r, self));
  const tickets = [
    useTickets({ status: 'new' }),
    useTickets(hasTickets ? { owner: self, status: 'open' } : null),
    useTickets(hasTickets ? { owner: self, status: 'on_hold' } : null),
  ];
  const returned = useReturned()?.filter((r) => r.kind !== 'ticket');
  if (!tickets[0] || !returned) return { of: null, more: false };
  // A ticket whose status changes can be in two lists for a moment.
  const rows = new Map([...tickets.flatMap((page) => page?.rows ?? []), ...returned].map((r) => [r.conv, r]));
  const all = waits([...rows.values()], me?.mentions ?? [], self, queues, lookedAt(live), leftAt(live));
  return {
    of: all.map((one) => ({ ...one, text: one.text ?? known.get(one.conv)?.name })),
    more: tickets.some((page) => page?.more),
  };
}

/**
 * Returns the conversations that wait for the agent, and unread mentions. What came since the agent
 * left is first, the oldest of it before the others.
 */
export function waits(
  rows: readonly ListRow[],
  mentions: readonly Mention[],
  self: string,
  queues: readonly QueueView[] | null,
  looked: ReadonlyMap<string, number>,
  left: number,
): Waits[] {
  return [
    ...rows
      .filter((r) => isWaiting(r, self, queues, (conv) => looked.get(conv)))
      .map((r) => ({
        conv: r.conv,
        number: r.number,
        to: `/c/${r.number}?id=${r.conv}`,
        who: { id: r.contact, name: nameOf(r) },
        inbox: r.inbox,
        what: t(r.kind === 'ticket' ? 'aTicket' : 'cameBack'),
        text: r.subject ?? (r.last && oneLine(r.last.text)),
        at: r.unanswered_since ?? r.snooze_ended_at ?? r.queued_at ?? r.started_at,
      })),
    ...mentions
      .filter((m) => m.unread)
      .map((m) => ({
        conv: m.conv,
        number: m.number,
        to: mentionPath(m),
        who: m.reason && !m.by.name ? { id: m.conv, name: t('email') } : m.by,
        what: t((m.reason && REASONS[m.reason]) ?? 'mentionsYou'),
        at: m.at,
      })),
  ].toSorted((a, b) => Number(a.at <= left) - Number(b.at <= left) || a.at - b.at);
}
