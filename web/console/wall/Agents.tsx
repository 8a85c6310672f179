import type { Presence } from '@parley/client';
import { memo, type ReactNode, useRef, useState } from 'react';
import { Link } from 'react-router';
import { t as main } from '../i18n';
import { useStableRows } from '../lists/useStableRows';
import { useLiveState, useNow } from '../session/context';
import { type AgentView, effectivePresence, presenceGlyph, presenceWord, type WallSummary } from '../session/me';
import { allows } from '../session/role';
import { SetState } from '../supervise/lazyState';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { Slots } from '../ui/Slots';
import { headcount, inHand } from './alerts';
import { useScrollIntoView } from '../ui/useScrollIntoView';
import { RowBoundary } from '../ui/RowBoundary';
import { t } from './locales';
import { AGENTS_OF_PAGE } from './summary';
import { stateOf } from './Tables';
import { statesOf, useAlsoWatched } from './useWallAgents';

/** Presences in the order of the filter. */
export const STATES: readonly Presence[] = ['accepting', 'break', 'call', 'not_accepting', 'offline'];

interface Props {
  summary: WallSummary;
  pager: ReactNode;
  only: Presence | undefined;
  show: (p: Presence | undefined) => void;
  text: string;
  find: (text: string) => void;
}

/** The agents of the wall, with a filter by presence and a search. */
export function Agents({ summary, pager, only, show, text, find }: Props) {
  const heading = useScrollIntoView<HTMLDivElement>(only);
  return (
    <section className="card agents" aria-labelledby="wa">
      <div className="hd2" ref={heading}>
        <h2 id="wa" className="grow">
          {t('agents')}
        </h2>
        <div className="seg" role="group" aria-label={t('showAgents')}>
          <button type="button" aria-pressed={only === undefined} onClick={() => show(undefined)}>
            {t('allN', { n: headcount(summary) })}
          </button>
          {STATES.map((p) => {
            const n = summary.counts[p] ?? 0;
            return (
              <button
                key={p}
                type="button"
                aria-pressed={only === p}
                aria-label={`${presenceWord(p)}, ${n}`}
                title={presenceWord(p)}
                onClick={() => show(only === p ? undefined : p)}
              >
                <span className={`pz ${presenceGlyph(p)}`} />
                {n}
              </button>
            );
          })}
        </div>
      </div>
      {(headcount(summary) > AGENTS_OF_PAGE || text !== '') && (
        <div className="row ag-tools">
          <input
            type="search"
            className="in grow"
            aria-label={main('findAgent')}
            placeholder={main('findAgent')}
            maxLength={100}
            value={text}
            onChange={(e) => find(e.target.value)}
          />
          {pager}
        </div>
      )}
      <Cards key={JSON.stringify(summary.query)} summary={summary} />
    </section>
  );
}

/** The cards of the agents. They stay in place while somebody points at one or has a dialog of it open. */
function Cards({ summary }: { summary: WallSummary }) {
  const [held, hold] = useState(false);
  const known = useLiveState((s) => s.agents);
  const last = useRef<AgentView[]>([]);
  const shown = held ? last.current.map((a) => known?.get(a.id) ?? a) : statesOf(summary.page, known);
  last.current = shown;
  const ids = shown.map((a) => a.id);
  useAlsoWatched(held ? ids : []);
  const hands = useStableRows(hold, ids.join());
  return (
    <ul className="ag" aria-labelledby="wa" tabIndex={0} {...hands}>
      {shown.map((a) => (
        <RowBoundary as="li" key={a.id}>
          <Agent a={a} />
        </RowBoundary>
      ))}
      {shown.length === 0 && (
        <li className="meta" style={{ padding: 12 }}>
          {headcount(summary) === 0 ? t('noAgents') : summary.query.text ? main('noAgentFound') : t('nobodyInState')}
        </li>
      )}
    </ul>
  );
}

const Agent = memo(function AgentCard({ a }: { a: AgentView }) {
  const now = useNow(1_000);
  const late = (a.presence === 'break' && a.reason === 'missed_offers') || (!a.connected && a.presence !== 'offline');
  return (
    <li className={`agc ${late ? 'late' : ''}`} data-conv={a.id}>
      <Avatar id={a.id} name={a.name} glyph={presenceGlyph(effectivePresence(a))} />
      <Link className="nm" to={`/all?status=open&owner=${a.id}`} title={t('openOfAgent', { name: a.name })}>
        <bdi>{a.name}</bdi>
      </Link>
      <span className="st">
        {late && <Icon name="warn" className="sm" />} {stateOf(a, now)}
        {a.tickets ? (
          <span className="num" title={t('waitingTickets')}>
            {' '}
            · <Icon name="note" className="sm" />
            <span className="vh">{t('waitingTickets')}</span> {a.tickets}
          </span>
        ) : null}
      </span>
      <Slots used={inHand(a)} offered={a.offered ?? 0} limit={a.limit} wrapUps={a.wrap_ups} />
      {a.presence !== 'offline' && allows('agent.supervise') && <SetState of={a} small />}
    </li>
  );
});
