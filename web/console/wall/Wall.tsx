import { useEffect, useEffectEvent, useState } from 'react';
import { useSearchParams } from 'react-router';
import { tag } from '../i18n';
import { CommandKeys, useTip } from '../keyboard/KeyListener';
import { useLive, useLiveState, useNow } from '../session/context';
import { useInboxes } from '../session/useInboxes';
import { Strips } from '../shell/Strips';
import { Icon } from '../ui/Icon';
import { Empty, Skeleton } from '../ui/Placeholders';
import { Agents, STATES } from './Agents';
import { AlertList } from './AlertList';
import { isLate } from './alerts';
import { Inboxes, inboxRows } from './Inboxes';
import { t } from './locales';
import { Queues } from './Queues';
import { BadRatings } from './Ratings';
import { saveWall } from './saveWall';
import { ScopeButton } from './ScopeButton';
import { Tables } from './Tables';
import { TileList } from './TileList';
import { tilesOf } from './tiles';
import { useBacklog } from './useBacklog';
import { useFullScreen } from './useFullScreen';
import { useLateSound } from './useLateSound';
import { useAcceptingLink, useDefaultTeam, useScope } from './useScope';
import { useTodaysFigures } from './useServiceLevel';
import { statesOf, useWallAgents } from './useWallAgents';
import { useWallState } from './useWallState';

/**
 * The live dashboard: metrics that link to their lists, queues or inboxes, conversations that need action, and agents.
 */
export function Wall() {
  const live = useLive();
  const [search, setSearch] = useSearchParams();
  useEffect(() => live.watch('queues'), [live]);
  const scope = useScope(search);
  const defaultTeam = useDefaultTeam();
  const inboxes = useInboxes();
  const inbox = search.get('inbox') || undefined;
  const chosen = inboxes.find(({ id }) => id === inbox);
  const online = useLiveState((s) => s.net.kind === 'online');
  const now = useNow(1_000);
  const table = search.get('view') === 'table';
  const full = search.has('full');
  const presence = STATES.find((p) => p === search.get('state'));
  const [text, setText] = useState('');
  const [saving, setSaving] = useState(false);
  const { summary, pager } = useWallAgents(scope, table ? { saving } : { presence, text: text.trim(), saving });
  const open = useBacklog(inbox);
  const ofQueues = useWallState(scope, inbox, open, now);
  // Until the data is loaded, no metrics are shown, because zeros would be wrong.
  const state = ofQueues && summary && { ...ofQueues, summary };
  // A report cannot be limited to the several queues of a team, so their inboxes have no numbers of today.
  const groups = inboxes.length > 1 && !scope && !inbox && state?.access !== 'none';
  const byInbox = groups && search.get('by') === 'inbox';
  const todayByInbox = useTodaysFigures(byInbox, { by: 'inbox' });
  const rows = byInbox && state ? inboxRows(inboxes, state, todayByInbox) : undefined;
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
  const agentsLink = useAcceptingLink();
  const sound = search.has('sound');
  useEffect(() => (sound ? live.background.hold('everything') : undefined), [live, sound]);
  const save = useEffectEvent(() => {
    const agents = statesOf(summary?.export, live.store.state.agents);
    saveWall(live, state!, { inbox: chosen?.name, inboxes: rows, agents });
    setSaving(false);
  });
  const exportLoaded = saving && state !== null && (state.summary.query.export || state.summary.export !== undefined);
  useEffect(() => {
    if (exportLoaded) save();
  }, [exportLoaded]);
  useLateSound(
    live.bell,
    sound,
    state && (state.backlog || state.backlogFailed)
      ? [
          ...state.queues.filter(isLate(now)).map((q) => q.id),
          ...state.queues.filter((q) => q.breached).map((q) => `breached-${q.id}`),
          ...state.exceeded.map((e) => e.key),
        ]
      : undefined,
  );
  const grouping = groups && (
    <div className="seg" role="group" aria-label={t('wallGroupBy')}>
      <button type="button" aria-pressed={!byInbox} onClick={() => set('by', null)}>
        {t('byQueue')}
      </button>
      <button type="button" aria-pressed={byInbox} onClick={() => set('by', 'inbox')}>
        {t('byInbox')}
      </button>
    </div>
  );
  const breakdown =
    state && (byInbox ? <Inboxes {...{ rows, state, grouping }} /> : <Queues state={state} grouping={grouping} />);
  return (
    <>
      <div className="top walltop">
        <h1>{t('wall')}</h1>
        <ScopeButton scope={scope} show={(id) => change({ team: id ?? (defaultTeam ? '' : null), queues: null })} />
        {(inboxes.length > 1 || inbox) && (
          <select
            className="in"
            aria-label={t('wallInbox')}
            value={inbox ?? ''}
            onChange={(e) => set('inbox', e.target.value || null)}
          >
            <option value="">{t('wallAllInboxes')}</option>
            {inboxes.map(({ id, name }) => (
              <option key={id} value={id} dir="auto">
                {name}
              </option>
            ))}
            {inbox && !chosen && <option value={inbox}>…</option>}
          </select>
        )}
        <span className="grow" />
        <AsOf known={state !== null} />
        <div className="seg" role="group" aria-label={t('showAs')}>
          <button type="button" aria-pressed={!table} onClick={() => set('view', null)}>
            <Icon name="wall" className="sm" />
            {t('tiles')}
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
      {state && state.access !== 'all' && (
        <div className="strips">
          <p className="bar info">
            <Icon name="lock" className="sm" />
            {t(state.access === 'none' ? 'allQueuesHidden' : scope?.team ? 'queuesHidden' : 'someQueuesHidden')}
          </p>
        </div>
      )}
      <div
        className={`board ${online ? '' : 'stale'} ${table ? 'as-table' : ''}`}
        role="region"
        aria-label={t('centreNow')}
        tabIndex={0}
      >
        {!state ? (
          inbox && open.failed ? (
            <Empty icon="warn" title={t('inboxFailed')} />
          ) : (
            <Skeleton rows={6} height={60} />
          )
        ) : table ? (
          <Tables tiles={tilesOf(state, agentsLink)} summary={state.summary} pager={pager} now={now}>
            {breakdown}
          </Tables>
        ) : (
          <>
            <TileList tiles={tilesOf(state, agentsLink)} />
            {breakdown}
            <div className="feeds">
              <AlertList state={state} due={open.due} />
              <BadRatings ratings={state.ratings} now={now} />
            </div>
            <Agents
              summary={state.summary}
              pager={pager}
              text={text}
              find={setText}
              only={presence}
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
