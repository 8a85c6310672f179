import type { Presence } from '@parley/client';
import { useRef, useState } from 'react';
import { Link } from 'react-router';
import { agentsFor } from '../conversation/mentions';
import { t as main } from '../i18n';
import { useStableRows } from '../lists/useStableRows';
import { useLiveState, useNow } from '../session/context';
import { type AgentView, effectivePresence, presenceGlyph, presenceWord } from '../session/me';
import { SetState } from '../supervise/lazyState';
import { Avatar } from '../ui/Avatar';
import { Icon } from '../ui/Icon';
import { usePaged } from '../ui/Pager';
import { Slots } from '../ui/Slots';
import { inHand } from './alerts';
import { t } from './locales';
import { AGENTS_OF_PAGE, stateOf } from './Tables';

/** Presences in the order of the filter. */
export const STATES: readonly Presence[] = ['accepting', 'break', 'call', 'not_accepting', 'offline'];

/** The agents of the wall, with a filter by presence. */
export function Agents({
  agents,
  only,
  show,
}: {
  agents: AgentView[];
  only: Presence | undefined;
  show: (p: Presence | undefined) => void;
}) {
  return (
    <section className="card agents" aria-labelledby="wa">
      <div className="hd2">
        <h2 id="wa" className="grow">
          {t('agents')}
        </h2>
        <div className="seg" role="group" aria-label={t('showAgents')}>
          <button type="button" aria-pressed={only === undefined} onClick={() => show(undefined)}>
            {t('allN', { n: agents.length })}
          </button>
          {STATES.map((p) => {
            const n = agents.filter((a) => effectivePresence(a) === p).length;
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
      <Cards key={only} agents={agents} only={only} />
    </section>
  );
}

/** The cards of the agents. They stay in place while somebody points at one or has a dialog of it open. */
function Cards({ agents, only }: { agents: AgentView[]; only: Presence | undefined }) {
  const [held, hold] = useState(false);
  const order = useRef<string[]>([]);
  const [text, setText] = useState('');
  if (!held)
    order.current = (text === '' ? agents : agentsFor(agents, text.trim()))
      .filter((a) => only === undefined || effectivePresence(a) === only)
      .map((a) => a.id);
  const page = usePaged(order.current, AGENTS_OF_PAGE, t('agents'), { reset: text });
  const known = useLiveState((s) => s.agents);
  const shown = page.shown.flatMap((id) => known?.get(id) ?? []);
  const hands = useStableRows(hold, page.shown.join());
  return (
    <>
      {agents.length > AGENTS_OF_PAGE && (
        <div className="row ag-tools">
          <input
            type="search"
            className="in grow"
            aria-label={main('findAgent')}
            placeholder={main('findAgent')}
            value={text}
            onChange={(e) => (hold(false), setText(e.target.value))}
          />
          {page.pager}
        </div>
      )}
      <ul className="ag" aria-labelledby="wa" tabIndex={0} {...hands}>
        {shown.map((a) => (
          <Agent key={a.id} a={a} />
        ))}
        {shown.length === 0 && (
          <li className="meta" style={{ padding: 12 }}>
            {agents.length === 0 ? t('noAgents') : text === '' ? t('nobodyInState') : main('noAgentFound')}
          </li>
        )}
      </ul>
    </>
  );
}

function Agent({ a }: { a: AgentView }) {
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
      {a.presence !== 'offline' && <SetState of={a} small />}
    </li>
  );
}
