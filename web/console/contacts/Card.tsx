import { ended, type Row } from '@parley/client';
import { memo, type ReactNode, Suspense, useEffect, useMemo, useState } from 'react';
import { Link, useNavigate } from 'react-router';
import { InboxTag } from '../conversation/InboxTag';
import { people } from '../conversation/people';
import { Chips } from '../conversation/properties/Labels';
import { PropertyList } from '../conversation/properties/PropertyList';
import { nameOf, onlineGlyph, rated } from '../conversation/rows';
import { SendNow } from '../conversation/SendNow';
import { StatusMark } from '../conversation/StatusMark';
import { Timeline } from '../conversation/timeline/Timeline';
import { moment, time } from '../format/clock';
import { oneLine } from '../format/text';
import { usePrefs } from '../keyboard/KeyListener';
import { t } from '../lists/locales';
import { DuplicateNotice } from '../merging/DuplicateNotice';
import { languageName } from '../offers/Offers';
import { useLive, useLiveState } from '../session/context';
import { allows, allowsSupervisor, hidesQueues, masksContacts } from '../session/role';
import { useCurrentRow } from '../session/useCurrentRow';
import { useInboxName } from '../session/useInboxes';
import { Why } from '../skills/lazySkills';
import { Avatar } from '../ui/Avatar';
import { Copy } from '../ui/Copy';
import { Icon } from '../ui/Icon';
import { lazyComponent } from '../ui/lazyComponent';
import { When } from '../ui/When';
import { keepCard } from './keepCard';
import { useCard } from './useCard';

export const MergeButton = lazyComponent(
  'lists',
  () => import('./MergeButton'),
  (m) => m.MergeButton,
);

const Panel = lazyComponent(
  'panels',
  () => import('../panels/Panel'),
  (m) => m.Panel,
);

/** Number of earlier conversations shown in the card; the customer's page lists more. */
const FEW = 6;

/** The customer's details, attributes and earlier conversations. */
export const Card = memo(function Card({
  row,
  open,
  close,
}: {
  row: Row;
  open: (conv: string) => void;
  close?: () => void;
}) {
  const deleted = Boolean(row.deleted_at);
  const { card, problem, missing, again } = useCard(row.contact);
  const live = useLive();
  useEffect(() => keepCard(live, row.conv, row.contact), [live, row]);
  const name = nameOf(row);
  const email = row.email ?? card?.contact.email;
  const earlier = (card?.conversations ?? []).filter(
    (r) => r.conv !== row.conv && !row.linked?.some((l) => l.conv === r.conv),
  );
  const same = (card?.maybe_same ?? []).filter((r) => r.conv !== row.conv);
  const team = useTeam(row);
  const inbox = useInboxName(row.inbox);
  const visits = useLiveState((s) => s.visits.get(row.conv));
  const titles = new Set(visits?.map((v) => v.title));
  const alike = titles.size < (visits?.length ?? 0); // then the addresses tell the pages apart
  const [explained, setExplained] = useState(''); // the conversation whose routing is shown
  const panels = useLiveState((s) => s.properties?.panels) ?? [];
  const parts: Part[] = [
    {
      id: 'visits',
      name: t('lastPages'),
      there: Boolean(visits) && !masksContacts(),
      body: (
        <ul>
          {visits?.map((v) => (
            <li key={v.page} className="pp">
              <span className="cut grow">
                <Page page={v.page} title={alike ? '' : v.title} />
              </span>
              <When at={v.at} className="meta" />
            </li>
          ))}
        </ul>
      ),
    },
    {
      id: 'properties',
      name: t('thisConversation'),
      there: !deleted,
      body: (
        <PropertyList
          key={row.conv}
          of={{ conv: row.conv }}
          row={row}
          labels={row.labels}
          values={row.attributes}
          queue={row.queue.id}
        />
      ),
    },
    ...panels.map(({ id, name: heading, inboxes }) => ({
      id,
      name: heading,
      there: allows('panel.use') && !deleted && (inboxes?.includes(row.inbox) ?? true),
      body: (
        <Suspense>
          <Panel
            key={[row.conv, row.contact, row.email, row.verified].join()}
            id={id}
            name={heading}
            conv={row.conv}
            number={row.number}
          />
        </Suspense>
      ),
    })),
    {
      id: 'why',
      name: t('whyHere'),
      there: allowsSupervisor('report.read') && !deleted,
      onDemand: { open: explained === row.conv, set: (on) => setExplained(on ? row.conv : '') },
      body: (
        <Suspense>
          <Why key={row.conv} row={row} />
        </Suspense>
      ),
    },
    { id: 'rating', name: t('rating'), there: Boolean(row.score), body: <Rating row={row} /> },
    { id: 'team', name: t('inThisConv'), there: team.length > 0, body: <Team team={team} /> },
    {
      id: 'linked',
      name: t('linkedConvs'),
      there: Boolean(row.linked),
      body: row.linked?.map((l) => <Linked key={l.conv} to={l} />),
    },
    {
      id: 'earlier',
      name: t('earlier'),
      there: !(deleted && missing) && (earlier.length > 0 || !hidesQueues()),
      count: earlier.length,
      more: earlier.length > 0 && <Link to={`/contacts/${row.contact}`}>{t('all')}</Link>,
      body: (
        <>
          {problem && <p className="meta t-bad">{t('notLoadedWhy', { why: problem })}</p>}
          {card && earlier.length === 0 && <p className="meta">{t('noOtherVisible')}</p>}
          {earlier.slice(0, FEW).map((r) => (
            <Past key={r.conv} row={r} open={open} />
          ))}
        </>
      ),
    },
    {
      id: 'same',
      name: t('sameEmail'),
      there: same.length > 0,
      body: (
        <>
          <p className="same">
            <Icon name="warn" className="sm" /> {t('maybeSame')}
          </p>
          {same.map((r) => (
            <Past key={r.conv} row={r} open={open} />
          ))}
          {card && allows('contact.edit') && <MergeButton card={card} among={same} done={again} />}
        </>
      ),
    },
  ];
  return (
    <div className="cust" role="region" aria-label={t('customerCard')} tabIndex={0}>
      <section>
        <div className="idn">
          <Avatar id={row.contact} name={row.name} size={40} glyph={onlineGlyph(row)} />
          <div className="row">
            <div className="grow">
              <h2 dir="auto" style={{ overflowWrap: 'anywhere' }}>
                {name}
              </h2>
              <Proof
                proven={row.verified === true}
                byCode={row.entered_code}
                told={row.name !== '' || email !== undefined}
              />
            </div>
            {close && (
              <button type="button" className="ib sm" aria-label={t('closeCard')} onClick={close}>
                <Icon name="x" />
              </button>
            )}
          </div>
        </div>
        <DuplicateNotice key={row.conv} row={row} card={card} />
        <dl className="kv" style={{ marginTop: 14 }}>
          <dt>{t('email')}</dt>
          <dd>{email ? <Mail address={email} /> : t('noEmail')}</dd>
          {row.email_failed && <dd className="under t-bad">{t('emailCameBack')}</dd>}
          {row.mail_next !== undefined && (
            <dd className="under t-bad">{t('mailNotSentYet', { time: time(row.mail_next) })}</dd>
          )}
          {row.mail_failed_at !== undefined && <dd className="under t-bad">{t('repliesNotMailed')}</dd>}
          {(row.mail_next ?? row.mail_failed_at) !== undefined && (
            <dd className="under">
              <SendNow what={{ conv: row.conv }} />
            </dd>
          )}
          {inbox !== undefined && (
            <>
              <dt>{t('convInbox')}</dt>
              <dd dir="auto">{inbox}</dd>
            </>
          )}
          {row.messaging && (
            <>
              <dt>{t('messagingChannel')}</dt>
              <dd dir="auto">{row.messaging.channel.name}</dd>
              {[row.messaging.external_id, row.messaging.alias].filter(Boolean).map((id) => (
                <dd key={id} className="under">
                  <bdi>{id}</bdi>
                </dd>
              ))}
              {row.messaging.undelivered && (
                <dd className="under t-bad">{t('repliesUndelivered', { n: row.messaging.undelivered })}</dd>
              )}
            </>
          )}
          {row.kind !== 'ticket' && !row.messaging && (
            <>
              <dt>{t('now')}</dt>
              <dd>{row.customer_online ? t('onThePage') : t('awayNow')}</dd>
            </>
          )}
          {row.subject && (
            <>
              <dt>{t('ticketSubject')}</dt>
              <dd dir="auto">{row.subject}</dd>
            </>
          )}
          {row.topic && (
            <>
              <dt>{t('topicChosen')}</dt>
              <dd dir="auto">{row.topic}</dd>
            </>
          )}
          {row.policy && (
            <>
              <dt>{t('policyOfConv')}</dt>
              <dd dir="auto">{row.policy}</dd>
              {row.reply_due && <dd className="under">{t('replyDueAt', { time: moment(row.reply_due) })}</dd>}
              {row.resolve_due && <dd className="under">{t('resolveDueAt', { time: moment(row.resolve_due) })}</dd>}
            </>
          )}
          {row.language && (
            <>
              <dt>{t('language')}</dt>
              <dd>{languageName(row.language)}</dd>
            </>
          )}
          {card ? (
            <Often rows={card.conversations} visits={Boolean(visits)} />
          ) : (
            !visits &&
            row.page && (
              <>
                <dt>{t('lastPages')}</dt>
                <dd>
                  <Page page={row.page} />
                </dd>
              </>
            )
          )}
          {card?.contact.since ? (
            <>
              <dt>{t('knownSince')}</dt>
              <dd>
                <When at={card.contact.since} />
              </dd>
            </>
          ) : null}
        </dl>
        {deleted && (
          <p style={{ marginTop: 12 }}>
            <Link to={`/contacts/${row.contact}`}>{t('toCustomerPage')}</Link>
          </p>
        )}
        {card && (
          <PropertyList
            key={row.contact}
            of={{ contact: row.contact }}
            labels={card.contact.labels}
            values={card.contact.attributes}
            changed={again}
          />
        )}
      </section>
      <Parts all={parts} />
    </div>
  );
});

function Linked({ to }: { to: NonNullable<Row['linked']>[number] }) {
  return (
    <Link className="row" style={{ gap: 6, minHeight: 28 }} to={`/c/${to.number}?id=${to.conv}`}>
      <span className="num">{t(to.kind === 'ticket' ? 'ticketNumber' : 'chatNumber', { number: to.number })}</span>
      <span className="meta">
        <StatusMark row={{ ...to, route: 'idle' }} />
      </span>
    </Link>
  );
}

/** One section of the card, below the customer's name. */
interface Part {
  id: string;
  name: string;
  there: boolean;
  count?: number;
  more?: ReactNode;
  /** The state of a section that is expensive to load, and therefore does not stay open for other conversations. */
  onDemand?: { open: boolean; set: (open: boolean) => void };
  body: ReactNode;
}

/** The sections in the order that this person chose, some of them collapsed. */
function Parts({ all }: { all: readonly Part[] }) {
  const { prefs } = useLive();
  const { card } = usePrefs();
  const place = (id: string) => (card.order.includes(id) ? card.order.indexOf(id) : card.order.length);
  const sorted = all.toSorted((a, b) => place(a.id) - place(b.id));
  const shown = sorted.filter((p) => p.there);
  const fold = (id: string) =>
    prefs.set({
      card: { ...card, folded: card.folded.includes(id) ? card.folded.filter((f) => f !== id) : [...card.folded, id] },
    });
  /** Moves a section above the visible one before it; hidden sections keep their place. */
  const up = (i: number) => {
    const { id } = shown[i]!;
    const order = sorted.map((p) => p.id).filter((other) => other !== id);
    order.splice(order.indexOf(shown[i - 1]!.id), 0, id);
    prefs.set({ card: { ...card, order } });
  };
  return shown.map(({ id, name, count, more, onDemand, body }, i) => {
    const open = onDemand?.open ?? !card.folded.includes(id);
    return (
      <section key={id}>
        <h2>
          <button
            type="button"
            className="fold"
            aria-expanded={open}
            onClick={() => (onDemand ? onDemand.set(!open) : fold(id))}
          >
            <Icon name={open ? 'cdown' : 'cright'} className="sm" />
            {name}
            {count ? <span className="count">{count}</span> : null}
          </button>
          {more}
          {i > 0 && (
            <button
              type="button"
              className="ib mv"
              aria-label={t('moveNameUp', { name })}
              title={t('moveUp')}
              onClick={() => up(i)}
            >
              <Icon name="up" className="sm" />
            </button>
          )}
        </h2>
        {open && body}
      </section>
    );
  });
}

export function Proof({ proven, byCode, told }: { proven: boolean; byCode?: boolean; told: boolean }) {
  return (
    <span className="meta row" style={{ gap: 5, marginTop: 2 }}>
      {proven || byCode ? (
        <>
          <Icon name="shield" className="sm t-ok" />
          {t(proven ? 'customerVerified' : 'customerEnteredCode')}
        </>
      ) : told ? (
        t('notVerified')
      ) : (
        t('noNameGiven')
      )}
    </span>
  );
}

/** Returns the team members who took part in the conversation. */
function useTeam(row: Row): ReturnType<typeof people> {
  const live = useLive();
  useLiveState((s) => s.lines.get(row.conv));
  const { events } = live.thread(row.conv);
  return useMemo(() => people(events, row), [events, row]);
}

const PART = { has: 'partHas', had: 'partHad', wrote: 'partWrote', noted: 'partNoted' } as const;

function Team({ team }: { team: ReturnType<typeof people> }) {
  const live = useLive();
  return (
    <ul>
      {team.map((p) => (
        <li key={p.id} className="pp">
          <Avatar id={p.id} name={p.name} size={24} />
          <span className="cut grow" dir="auto" title={p.name}>
            {p.id === live.session.agent.id ? t('you') : p.name}
          </span>
          <span className="meta">{t(PART[p.part])}</span>
        </li>
      ))}
    </ul>
  );
}

function Rating({ row }: { row: Row }) {
  const icon = row.score === 'bad' ? 'sad' : row.score === 'fine' ? 'meh' : 'smile';
  return (
    <>
      <div className={`row ${row.score === 'bad' ? 't-bad' : ''}`}>
        <Icon name={icon} />
        <span>{rated(row.score!)}</span>
      </div>
      {row.comment && (
        <p dir="auto" style={{ marginTop: 4 }}>
          “{row.comment}”
        </p>
      )}
    </>
  );
}

/** An e-mail address, never truncated: agents read it out, and the domain matters most. It may wrap before the @. */
export function Mail({ address }: { address: string }) {
  if (masksContacts()) return address;
  const at = Math.max(0, address.lastIndexOf('@'));
  return (
    <>
      <span className="mail">
        {address.slice(0, at)}
        <wbr />
        {address.slice(at)}
      </span>
      <Copy text={address} what={t('theEmail')} />
    </>
  );
}

/**
 * What the customer's newest conversations have in common, and the pages on which they began unless the visited ones
 * are shown.
 */
export function Often({ rows, visits }: { rows: readonly Row[]; visits?: boolean }) {
  const topics = most(rows.flatMap((r) => r.topic ?? []));
  const labels = most(rows.flatMap((r) => r.labels ?? []));
  const pages = [...new Set(rows.flatMap((r) => r.page ?? []))].slice(0, MOST_PAGES);
  return (
    <>
      {!visits && pages.length > 0 && (
        <>
          <dt>{t('lastPages')}</dt>
          <dd className="several">
            {pages.map((page) => (
              <Page key={page} page={page} />
            ))}
          </dd>
        </>
      )}
      {topics.length > 0 && (
        <>
          <dt>{t('oftenTopics')}</dt>
          <dd className="several">
            {topics.map(([topic, n]) => (
              <span key={topic}>
                <bdi>{topic}</bdi>
                {n > 1 && <span className="count"> {n}</span>}
              </span>
            ))}
          </dd>
        </>
      )}
      {labels.length > 0 && (
        <>
          <dt>{t('oftenLabels')}</dt>
          <dd className="lbs">
            <Chips ids={labels.map(([label]) => label)} />
          </dd>
        </>
      )}
    </>
  );
}

const MOST_PAGES = 5;
const MOST_OFTEN = 3;

/** The most frequent of several names, with how often they occur. */
function most(all: readonly string[]): [string, number][] {
  const n = new Map<string, number>();
  for (const word of all) n.set(word, (n.get(word) ?? 0) + 1);
  return [...n].sort((a, b) => b[1] - a[1]).slice(0, MOST_OFTEN);
}

/** A link to a page of the site, with its title or else its path. */
export function Page({ page, title }: { page: string; title?: string }) {
  let short = page;
  try {
    const url = new URL(page);
    short = title || url.pathname + url.search;
    if (!/^https?:$/.test(url.protocol))
      return (
        <span className="cut" title={page}>
          {page}
        </span>
      );
  } catch {
    return (
      <span className="cut" title={page}>
        {page}
      </span>
    );
  }
  return (
    <a className="cut" dir="auto" href={page} target="_blank" rel="noreferrer noopener" title={page}>
      {short}
    </a>
  );
}

/**
 * One of the customer's conversations in two lines: its subject and its outcome. One that has not ended stays up to
 * date.
 */
export function Past({ row: read, open }: { row: Row; open: (conv: string) => void }) {
  const live = useLive();
  const followed = useLiveState((s) => s.rows.get(read.conv));
  const row = followed && followed.seq >= read.seq ? followed : read;
  const goesOn = !ended(read);
  // The audit log would say that a supervisor who follows it has opened it.
  const follows = goesOn && live.session.agent.role === 'agent';
  useEffect(() => (follows ? live.conversations.follow(read.conv) : undefined), [follows, live, read.conv]);
  useCurrentRow(goesOn && !follows ? read.conv : null);
  const wrote = useSubject(read);
  const about = row.subject || wrote;
  // An ended conversation has no owner, and its row does not contain the previous one.
  const holder = row.owner
    ? row.owner.id === live.session.agent.id
      ? t('withYou')
      : row.owner.name
    : row.ended_at
      ? ''
      : t('notAssigned');
  return (
    <button type="button" className="ev" onClick={() => open(row.conv)}>
      <StatusMark row={row} bare />
      <span className="cut" dir="auto" style={{ textAlign: 'left' }}>
        {oneLine(about ?? '') || (about === undefined ? '\u00a0' : `#${row.number}`)}
      </span>
      <span className="meta" style={{ gridColumn: 'auto' }}>
        <When at={row.ended_at ?? row.started_at} />
      </span>
      <span className="meta cut">
        #{row.number}
        {row.topic && (
          <>
            {' '}
            · <bdi>{row.topic}</bdi>
          </>
        )}
        {holder && ` · ${holder}`}
        {row.score && (
          <>
            {' '}
            · <span className={row.score === 'bad' ? 't-bad' : ''}>{rated(row.score)}</span>
          </>
        )}
      </span>
      <InboxTag id={row.inbox} />
    </button>
  );
}

/** Returns the subject of a conversation; undefined until it is loaded. */
function useSubject({ conv, seq }: Row): string | undefined {
  const { subjects } = useLive();
  const [about, set] = useState<string>();
  useEffect(() => {
    let gone = false;
    void subjects.of(conv, seq).then((text) => gone || set(text));
    return () => {
      gone = true;
    };
  }, [conv, seq, subjects]);
  return about;
}

/** An earlier conversation, read-only, shown in place of the card. */
export function Beside({ conv, close }: { conv: string; close: () => void }) {
  const live = useLive();
  const navigate = useNavigate();
  const row = useLiveState((s) => s.rows.get(conv));
  useEffect(() => {
    if (!row) void live.view(conv).catch(() => {});
  }, [row, conv, live]);
  return (
    <div className="pane beside">
      <div className="thead">
        <button type="button" className="ib" aria-label={t('backToCard')} title={t('backToCardEsc')} onClick={close}>
          <Icon name="cleft" />
        </button>
        <div className="ttl">
          <h2 className="cut" style={{ fontSize: 'var(--fs-ui)' }}>
            #{row?.number ?? ''}
          </h2>
          <div className="sub">
            {row && (
              <>
                <StatusMark row={row} />
                <span aria-hidden="true">·</span>
                <When at={row.started_at} />
              </>
            )}
          </div>
        </div>
        {row && (
          <button
            type="button"
            className="ib"
            aria-label={t('openConv')}
            title={t('openConv')}
            onClick={() => void navigate(`/c/${row.number}?id=${conv}`)}
          >
            <Icon name="arrow" />
          </button>
        )}
      </div>
      <Timeline conv={conv} row={row} watch />
      <div className="bar info ro" style={{ marginTop: 8 }}>
        <Icon name="lock" className="sm" />
        {t('readOnly')}
      </div>
    </div>
  );
}
