import { useEffect, useEffectEvent, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { clock } from '../format/clock';
import { tag } from '../i18n';
import { CommandKeys, useTip } from '../keyboard/KeyListener';
import { lateness } from '../lists/ListRow';
import type { Metric } from '../reports/report';
import { useLive, useLiveState, useNow } from '../session/context';
import { unattendable, type WallSummary } from '../session/me';
import { Strips } from '../shell/Strips';
import { Icon } from '../ui/Icon';
import { Skeleton, UNKNOWN } from '../ui/Placeholders';
import { Agents, STATES } from './Agents';
import { AlertList } from './AlertList';
import { isLate, oldTicket, type Ratings, satisfaction, serviceLevel, type Totals, totals } from './alerts';
import { count, t } from './locales';
import { MARK, Queues, type Tone, WORD } from './Queues';
import { BadRatings, useRatings } from './Ratings';
import { ScopeButton } from './ScopeButton';
import { lastHour, percentOrNone, saveTables, Tables } from './Tables';
import { type Breach, findBreaches, type ThresholdFigure } from './thresholds';
import { useFullScreen } from './useFullScreen';
import { useLateSound } from './useLateSound';
import { type Scope, useAcceptingLink, useDefaultTeam, useScope } from './useScope';
import { type ServiceLevel, useServiceLevel } from './useServiceLevel';
import { statesOf, useWallAgents } from './useWallAgents';

/**
 * The current state of the centre: figures that link to their lists, queues, conversations that need action, and
 * agents.
 */
export function Wall() {
  const live = useLive();
  const [search, setSearch] = useSearchParams();
  useEffect(() => live.watch('queues'), [live]);
  const scope = useScope(search);
  const team = scope?.team;
  const defaultTeam = useDefaultTeam();
  const all = useLiveState((s) => s.queues);
  const told = all && scope ? all.filter((q) => scope.queues.has(q.id)) : all;
  const queues = told ?? [];
  const online = useLiveState((s) => s.net.kind === 'online');
  const now = useNow(1_000);
  const table = search.get('view') === 'table';
  const full = search.has('full');
  const state = STATES.find((p) => p === search.get('state'));
  const [text, setText] = useState('');
  const [saving, setSaving] = useState(false);
  const { summary, pager } = useWallAgents(scope, table ? { saving } : { presence: state, text: text.trim(), saving });
  // Until the data is loaded, no figures are shown, because zeros would be wrong.
  const known = told !== null && summary !== null;
  const change = (values: Record<string, string | null>) => {
    const next = new URLSearchParams(location.search); // as in useChange, which removes empty values
    for (const [name, value] of Object.entries(values)) {
      if (value === null) next.delete(name);
      else next.set(name, value);
    }
    setSearch(next, { replace: true });
  };
  const set = (name: string, value: string | null) => change({ [name]: value });
  useFullScreen(full, (on) => set('full', on ? '1' : null));
  const tip = useTip();
  const ratings = useRatings(scope);
  const sound = search.has('sound');
  const service = useServiceLevel(scope);
  const breaches = findBreaches(queues, service?.queues, now);
  const save = useEffectEvent(() => {
    saveTables(live, queues, statesOf(summary?.export, live.store.state.agents), service, now);
    setSaving(false);
  });
  const exportLoaded = saving && known && (summary.query.export || summary.export !== undefined);
  useEffect(() => {
    if (exportLoaded) save();
  }, [exportLoaded]);
  useLateSound(
    live.bell,
    sound,
    (known ? told : undefined)
      ?.filter(isLate(now))
      .map((q) => q.id)
      .concat(breaches.map((b) => b.key)),
  );
  return (
    <>
      <div className="top walltop">
        <h1>{t('wall')}</h1>
        <ScopeButton scope={scope} show={(id) => change({ team: id ?? (defaultTeam ? '' : null), queues: null })} />
        <span className="grow" />
        <AsOf known={known} />
        <div className="seg" role="group" aria-label={t('showAs')}>
          <button type="button" aria-pressed={!table} onClick={() => set('view', null)}>
            <Icon name="wall" className="sm" />
            {t('wall')}
          </button>
          <button type="button" aria-pressed={table} onClick={() => set('view', 'table')}>
            <Icon name="list" className="sm" />
            {t('table')}
          </button>
        </div>
        <button
          type="button"
          className="ib"
          aria-pressed={sound}
          aria-label={t('lateSound')}
          title={t('lateSound')}
          onClick={() => set('sound', sound ? null : '1')}
        >
          <Icon name="bell" />
        </button>
        {table && (
          <button type="button" className="btn sm fullb" aria-busy={saving} onClick={() => setSaving(true)}>
            <Icon name="down" className="sm" />
            {t('saveCsv')}
          </button>
        )}
        <button
          type="button"
          className="btn sm fullb"
          title={tip('full', full ? t('leaveFull') : t('fullScreen'))}
          onClick={() => set('full', full ? null : '1')}
        >
          {full ? t('leaveFull') : t('fullScreen')} <CommandKeys id="full" />
        </button>
      </div>
      {!full && <Strips />}
      {known && team && queues.length < scope.queues.size && (
        <div className="strips">
          <p className="bar info">
            <Icon name="lock" className="sm" />
            {t('queuesHidden')}
          </p>
        </div>
      )}
      <div
        className={`board ${online ? '' : 'stale'} ${table ? 'as-table' : ''}`}
        role="region"
        aria-label={t('centreNow')}
        tabIndex={0}
      >
        {!known ? (
          <Skeleton rows={6} height={60} />
        ) : table ? (
          <Tables
            queues={queues}
            summary={summary}
            pager={pager}
            sums={totals(queues, summary, now)}
            ratings={ratings}
            service={service}
            breaches={breaches}
            now={now}
          />
        ) : (
          <>
            <Figures
              sums={totals(queues, summary, now)}
              ratings={ratings}
              service={service}
              breaches={breaches}
              counts={summary.counts}
              scope={scope}
              now={now}
            />
            <Queues queues={queues} today={service?.queues} breaches={breaches} now={now} />
            <div className="feeds">
              <AlertList queues={queues} summary={summary} scope={scope} breaches={breaches} now={now} />
              <BadRatings ratings={ratings} now={now} />
            </div>
            <Agents
              summary={summary}
              pager={pager}
              text={text}
              find={setText}
              only={state}
              show={(p) => set('state', p ?? null)}
            />
          </>
        )}
      </div>
    </>
  );
}

/** Says that the figures are live, or gives the time of the last ones while there is no connection. */
function AsOf({ known }: { known: boolean }) {
  const at = useLiveState((s) => s.figuresAt);
  const online = useLiveState((s) => s.net.kind === 'online');
  const now = useNow(1_000);
  const time = (ms: number) => new Intl.DateTimeFormat(tag(), { timeStyle: 'medium' }).format(ms);
  return (
    <span className="meta row num asof" style={{ gap: 6 }}>
      <span className={`pz ${online && known ? 'on' : 'off'}`} />
      {online && known ? t('liveAt', { time: time(now) }) : at ? t('asOf', { time: time(at) }) : t('noFigures')}
    </span>
  );
}

function Figures({
  sums,
  ratings,
  service,
  breaches,
  counts,
  scope,
  now,
}: {
  sums: Totals;
  ratings: Ratings | null;
  service: ServiceLevel | null;
  breaches: readonly Breach[];
  counts: WallSummary['counts'];
  scope: Scope | undefined;
  now: number;
}) {
  const acceptingLink = useAcceptingLink();
  const { waiting, attendable, late, oldest, tickets, oldestTicket, accepting, here, free, limit } = sums;
  const wait = oldest ? now - oldest.oldest_since! : 0;
  const others = (
    [
      ['break', 'nBreak'],
      ['call', 'nCall'],
      ['not_accepting', 'nNot'],
      ['offline', 'nOffline'],
    ] as const
  )
    .map(([p, w]) => [counts[p] ?? 0, w] as const)
    .filter(([n]) => n > 0);
  // The link includes the figure and its time, so that the list can state both.
  const then = `n=${waiting}&at=${Math.floor(now / 1000) * 1000}`;
  const none = waiting === 0 ? t('nobodyWaiting') : t('waitForOpening');
  const old = oldestTicket && !unattendable(oldestTicket) && oldTicket(oldestTicket.oldest_ticket, now);
  // Lists and reports are of one queue or of all. The sums of several queues open nothing: the rows of the queues do.
  const [only, ...more] = scope?.queues ?? [];
  const inScope = (all: string, one = `${all}&queue=${only}`) =>
    !scope ? all : only && more.length === 0 ? one : undefined;
  const reportOfToday = (figure: Metric) => inScope(`/reports?figure=${figure}&period=today&by=queue`);
  const alert = (figure: ThresholdFigure) =>
    breaches
      .filter((b) => b.figure === figure)
      .map((b) => b.about)
      .join(', ');
  const inOrder = alert('waiting') ? '' : t('allWithin');
  const waitingList = inScope(`/queues/all?${then}`, `/queues/${only}?${then}`);
  return (
    <ul className={`card kpis ${tickets > 0 ? 'nine' : ''}`}>
      <Figure
        to={waitingList}
        alert={alert('waiting')}
        name={t('statusWaiting')}
        value={String(waiting)}
        tone={late > 0 ? 'bad' : ''}
        words={attendable === 0 ? none : late > 0 ? count('queuesBeyond', late) : inOrder}
      />
      <Figure
        to={
          oldest
            ? `/queues/${oldest.id}?n=${oldest.waiting}&at=${Math.floor(now / 1000) * 1000}`
            : inScope('/queues/all', `/queues/${only}`)
        }
        name={t('waitLongest')}
        alert={alert('wait_ms')}
        value={oldest ? clock(wait) : t('noneNow')}
        tone={oldest ? lateness(wait, oldest.reply_ms) : ''}
        words={oldest?.name ?? none}
      />
      {tickets > 0 && (
        <Figure
          to={inScope('/all?kind=ticket&status=new')}
          name={t('waitingTickets')}
          value={String(tickets)}
          tone={old ? 'warn' : ''}
          words={oldestTicket ? t('oldestTicket', { time: clock(now - oldestTicket.oldest_ticket!) }) : ''}
        />
      )}
      <Figure
        to={reportOfToday('service_level')}
        name={t('serviceLevel')}
        alert={alert('service_level')}
        value={percentOrNone(serviceLevel(service?.today))}
        tone=""
        words={
          service?.today.all
            ? t('lastHalfHour', { share: percentOrNone(serviceLevel(service.lately)) })
            : t('noChatsYet')
        }
        caveat={late > 0 && service?.today.all ? t('lateNotCounted') : undefined}
      />
      <Figure
        to={acceptingLink}
        name={t('accepting')}
        alert={alert('accepting')}
        value={String(accepting)}
        of={t('ofHere', { here })}
        tone={attendable > 0 && accepting === 0 ? 'bad' : ''}
        words={others.map(([n, w]) => t(w, { n })).join(', ') || t(here > 0 ? 'everybody' : 'nobodyAccepts')}
      />
      <Figure
        to={acceptingLink}
        name={t('freeSlots')}
        value={String(free)}
        of={t('ofN', { n: limit })}
        tone={attendable > 0 && free === 0 ? 'warn' : ''}
        words={free === 0 ? (limit === 0 ? t('nobodyAccepts') : t('allInUse')) : t('ofAccepting')}
      />
      <Figure
        to={scope ? scope.team && `/all?status=open&team=${scope.team}` : '/all?status=open'}
        name={t('inHand')}
        value={String(sums.inHand)}
        tone=""
        words={t('openNow')}
      />
      <Figure
        to={reportOfToday('abandoned')}
        name={t('abandoned')}
        alert={alert('abandoned')}
        value={service ? String(service.today.abandoned) : UNKNOWN}
        of={service ? t('ofN', { n: service.today.all }) : undefined}
        tone=""
        words={t('chatsOfToday')}
      />
      <Figure
        to={
          scope?.team
            ? `/reports?figure=satisfaction&period=today&by=agent&team=${scope.team}`
            : reportOfToday('satisfaction')
        }
        name={t('satisfaction')}
        value={percentOrNone(satisfaction(ratings))}
        tone=""
        words={ratings?.all ? count('ratingsToday', ratings.all) : t('noRatings')}
        more={lastHour(ratings)}
      />
    </ul>
  );
}

interface FigureProps {
  /** undefined: no list has just what is counted. */
  to: string | undefined;
  name: string;
  value: string;
  of?: string;
  tone: Tone;
  words: string;
  /** A second line of words. */
  more?: string;
  /** Why the figure looks better than things are. */
  caveat?: string;
  /** The names of the queues in which the figure is beyond its threshold. */
  alert?: string;
}

function Figure({ to, name, value, of, tone, words, more, caveat, alert }: FigureProps) {
  const className = `kpi ${alert ? 'is-bad' : tone ? `is-${tone}` : ''}`;
  const shown = (
    <>
      <span className="k">{name}</span>
      <span className="v">
        {value}
        {of && (
          <>
            {' '}
            <small>{of}</small>
          </>
        )}
      </span>
      <span className={`w ${tone ? `t-${tone}` : 'q'}`}>
        {tone && (
          <>
            <Icon name={MARK[tone]} />
            <span className="vh">{t(WORD[tone])}: </span>
          </>
        )}
        <span className="cut">{words}</span>
      </span>
      {alert && (
        <span className="w t-bad" title={alert}>
          <Icon name="bell" />
          <span className="vh">{t('beyondThreshold')}: </span>
          <bdi className="cut">{alert}</bdi>
        </span>
      )}
      {more && <span className="w q">{more}</span>}
      {caveat && <span className="w t-warn">{caveat}</span>}
    </>
  );
  return (
    <li>
      {to ? (
        <Link to={to} className={className}>
          {shown}
        </Link>
      ) : (
        <div className={className}>{shown}</div>
      )}
    </li>
  );
}
